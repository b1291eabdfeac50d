using System.Runtime.CompilerServices;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Application;

/// <summary>Knows the idempotency keys of an account's paid and pending transfers. Query it only on the event loop,
/// after <see cref="Refresh"/>.</summary>
public sealed class IdempotencyResolver
{
    private static readonly ConditionalWeakTable<IClientSession, IdempotencyResolver> BySession = [];
    private readonly Dictionary<string, Entry> _paid = [];
    private readonly Dictionary<string, Transfer> _aborted = [];
    private readonly IClientSession _session;
    private ILookup<string, HeldTransfer>? _held;
    private PendingKeys? _pending;
    private int _indexed;

    private IdempotencyResolver(IClientSession session) => _session = session;

    /// <summary>Hold a key from resolving it until its transfer is submitted, or two retries both find it new.
    /// </summary>
    public KeyLocks Locks { get; } = new();

    /// <summary>The session's only resolver, which its prompt, scripts and HTTP API share.</summary>
    public static IdempotencyResolver Of(IClientSession session) =>
        BySession.GetValue(session, static owner => new(owner));

    /// <summary>Adds the transfers that were accepted, held or settled since the last call.</summary>
    public void Refresh(ClientProcess process)
    {
        AddSettled(process);
        _held = HeldTransfer.All(process, _session) is [_, ..] held
            ? held.Where(each => each.Transfer.PaymentKey.Length > 0).ToLookup(each => each.Transfer.PaymentKey)
            : null;
        _pending = _pending?.Process == process ? _pending : new PendingKeys(process);
        _pending.Refresh();
    }

    /// <summary>Whether an order is new, pending, paid or in conflict with another.</summary>
    public KeyUse Resolve(Transfer order, LedgerState ledger) => KeyUse.Of(order, ledger, FindFirst(order.PaymentKey));

    /// <summary>The transfer that was paid under exactly this key, else the earliest pending one.</summary>
    public Transfer? FindFirst(string key) => Matching(key).FirstOrDefault(each => each.PaymentKey == key);

    /// <summary>The same, or else a held transfer with this key, or the latest that aborted.</summary>
    public Transfer? FindLatest(string key) =>
        FindFirst(key) ?? FindHeld(key)?.Transfer ?? _aborted.GetValueOrDefault(key);

    /// <summary>A held transfer with this key. One of another history cannot be compared with an order.</summary>
    public HeldTransfer? FindHeld(string key) => _held?[key].FirstOrDefault();

    /// <summary>Paid transfers, then pending ones, whose key is or resembles this one.</summary>
    public IEnumerable<Transfer> Matching(string key)
    {
        if (_pending is not null)
        {
            // A transfer that has settled since the refresh is no longer found among the pending ones.
            AddSettled(_pending.Process);
        }

        string form = KeyForms.Similar(key);
        for (Entry? entry = _paid.GetValueOrDefault(form); entry is not null; entry = entry.Next)
        {
            yield return entry.Transfer;
        }

        foreach (Transfer transfer in _pending?.Find(form) ?? [])
        {
            yield return transfer;
        }
    }

    private void AddSettled(ClientProcess process)
    {
        IReadOnlyList<Transfer> keyed = process.Ledger.Find(process.Id)?.KeyedTransfers ?? [];
        for (; _indexed < keyed.Count; _indexed++)
        {
            Transfer transfer = keyed[_indexed];
            if (process.Ledger.FindPaid(process.Id, transfer.PaymentKey)?.Id == transfer.Id)
            {
                Add(KeyForms.Similar(transfer.PaymentKey), transfer);
                if (KeyForms.Truncated(transfer.PaymentKey) is { } truncated)
                {
                    Add(truncated, transfer);
                }
            }
            else
            {
                _aborted[transfer.PaymentKey] = transfer;
            }
        }
    }

    private void Add(string form, Transfer transfer) =>
        _paid[form] = new Entry(transfer, _paid.GetValueOrDefault(form));

    private sealed record Entry(Transfer Transfer, Entry? Next);
}
