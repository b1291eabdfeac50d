using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Bank.Store;

/// <summary>Turns what is stored into a ledger, and refuses what is none. It judges as `verify` does, but skips the
/// signatures that would take most of a start: those of requests, and those of the operator's orders and imports as far
/// as the bank's checkpoint vouches for them.</summary>
public sealed class LedgerReplay
{
    private const int PageLength = 1024;
    private readonly LedgerAudit _audit;
    private readonly ISignatureScheme _signatures;
    private readonly Action<long, Block>? _visit;
    private long _signedThrough;

    // Whether signatures were skipped for a checkpoint that is still to be checked.
    private bool _awaitsCheckpoint;

    /// <param name="visit">Called with every good block and its index; null for nobody.</param>
    public LedgerReplay(Action<long, Block>? visit = null, ISignatureScheme? signatures = null)
    {
        (_visit, _signatures) = (visit, signatures ?? SharedKeyCache.Scheme);
        _audit = new LedgerAudit(_signatures, Check);
    }

    /// <summary>What the blocks give so far.</summary>
    public LedgerState Ledger => _audit.Ledger;

    /// <summary>Replays a store.</summary>
    /// <exception cref="IntegrityException">Something contradicts something else.</exception>
    public static LedgerState Run(ILedgerStore store, Action<long, Block>? visit = null) =>
        new LedgerReplay(visit).Complete(store);

    /// <summary>Replays the blocks that have come since the last time.</summary>
    /// <param name="read">Reads a page: <see cref="ILedgerStore.Read"/>.</param>
    /// <param name="checkpoint">One that was stored before this call; null to verify every order.</param>
    /// <exception cref="IntegrityException">One of them is not good.</exception>
    public void Follow(Func<long, int, IReadOnlyList<StoredRow>> read, Checkpoint? checkpoint = null)
    {
        Invariant.Holds(!_awaitsCheckpoint, "a replay goes on only if it fits");
        _signedThrough = checkpoint?.Index ?? -1;
        foreach (RawBlock record in Records(read, _audit.Hashes.Count))
        {
            Block? block = _audit.Add(record);
            ThrowIfBad(_audit.Fault);
            _visit?.Invoke(record.Index, block!);
        }

        if (_awaitsCheckpoint)
        {
            _audit.CheckCheckpoint(checkpoint!);
            ThrowIfBad(_audit.Fault);
            _awaitsCheckpoint = false;
        }
    }

    /// <summary>Whether the blocks so far are the store's, and none of them rests on an unchecked checkpoint.</summary>
    public bool Fits(ILedgerStore store) => Fits(store.Read);

    internal bool Fits(Func<long, int, IReadOnlyList<StoredRow>> read) => _audit.Hashes.Count == 0
        || (!_awaitsCheckpoint && read(_audit.Hashes.Count - 1, 1) is [var last] && last.Hash == _audit.Hashes[^1]);

    /// <summary>Replays the rest of a store that nobody else writes to, and compares what is stored beside the
    /// blocks.</summary>
    /// <exception cref="IntegrityException">Something contradicts something else.</exception>
    public LedgerState Complete(ILedgerStore store)
    {
        Follow(store.Read, store.Checkpoint);
        Compare(store.ReadAccounts(), store.Checkpoint);
        return _audit.Ledger;
    }

    /// <summary>The same before the store is opened. <see cref="Complete"/> then has no block left to replay.</summary>
    internal void Verify(ILedgerReader ledger)
    {
        Checkpoint? checkpoint = ledger.ReadCheckpoint();
        Follow(ledger.Read, checkpoint);
        Compare(ledger.ReadAccounts(), checkpoint);
    }

    /// <summary>All blocks as they are stored, a page in memory at a time.</summary>
    /// <param name="read">Reads a page: <see cref="ILedgerStore.Read"/>.</param>
    /// <exception cref="IntegrityException">A row cannot be read; those before it were given.</exception>
    /// <param name="next">Index of the first.</param>
    public static IEnumerable<RawBlock> Records(Func<long, int, IReadOnlyList<StoredRow>> read, long next = 0)
    {
        while (read(next, PageLength) is { Count: > 0 } page)
        {
            foreach (StoredRow row in page)
            {
                yield return new RawBlock(row.Index, row.Bytes, row.Hash);
            }

            next = page[^1].Index + 1;
        }
    }

    /// <summary>Compares the stored accounts with those that the audited blocks give.</summary>
    public static void CheckAccounts(LedgerAudit audit, IReadOnlyList<StoredAccount> stored)
    {
        foreach (StoredAccount account in stored)
        {
            audit.CheckAccount(account.Id, account.Name, account.PublicKey, account.Balance);
        }

        int opened = audit.Ledger.Accounts.Count;
        if (stored.Count != opened)
        {
            audit.Fail(
                audit.Ledger.Count - 1, AuditFaultKind.WrongCopy,
                $"{stored.Count} accounts are stored and the blocks open {opened}");
        }
    }

    // Whoever can sign a checkpoint can also sign an order or an import, but not a member's new key.
    private void Check(SignatureClaim claim)
    {
        if (claim.Blocks[0] is OperatorBlock or ImportBlock && claim.Start <= _signedThrough)
        {
            _awaitsCheckpoint = true;
        }
        else if (claim.Blocks[0] is not Block.Payment && !claim.Holds(_signatures))
        {
            _audit.Reject(claim);
        }
    }

    private void Compare(IReadOnlyList<StoredAccount> accounts, Checkpoint? checkpoint)
    {
        CheckAccounts(_audit, accounts);
        ThrowIfBad(_audit.Finish(checkpoint).Fault);
    }

    private static void ThrowIfBad(AuditFault? fault)
    {
        if (fault is not null)
        {
            throw fault.Kind == AuditFaultKind.NewerFormat
                ? new StoreFaultException(fault.Explanation)
                : new IntegrityException(fault.Index, fault.Explanation);
        }
    }
}
