using System.Collections.Concurrent;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Client.Service;

/// <summary>Repeats the check that an order has passed, against the chain as it is now. It runs on the event loop.
/// </summary>
/// <returns>A function that gives the reason to withdraw one of the order's transfers, or null.</returns>
public delegate Func<Transfer, string?> Recheck(ClientProcess process);

/// <summary>A queued transfer that was canceled because it failed its <see cref="Recheck"/>.</summary>
public sealed record Withdrawn(Transfer Transfer, string Cause);

/// <summary>
/// Checks queued transfers again before they go to the bank: when they are put into a request, and when money arrives
/// while that waits for the lock. A client requests only in a view that it has caught up with, so this sees whatever
/// happened while it was out of the lock group. Nothing here survives a restart.
/// </summary>
public sealed class Rechecks
{
    private readonly ConcurrentDictionary<TransferId, Recheck> _checks = new();
    private readonly ConcurrentDictionary<string, Withdrawn> _withdrawn = new();
    private volatile bool _isUsed;
    private IReadOnlyList<Transfer> _requested = [];

    /// <summary>Whether <see cref="TakeCancellations"/> must be called. Ask on the loop, after each step and before
    /// signing a request.</summary>
    public bool IsDue { get; private set; }

    /// <summary>Call it for every order, before that is submitted.</summary>
    public void Add(TransferId id, string key, Recheck? check)
    {
        if (check is not null)
        {
            (_checks[id], _isUsed) = (check, true);
        }

        if (_isUsed)
        {
            _withdrawn.TryRemove(key, out _);
        }
    }

    /// <returns>Null unless the latest transfer with this idempotency key was withdrawn.</returns>
    public Withdrawn? Find(string key) => _withdrawn.GetValueOrDefault(key);

    public Withdrawn? Find(TransferId id) =>
        _withdrawn.Select(each => each.Value).FirstOrDefault(each => each.Transfer.Id == id);

    /// <summary>Call it on the loop for every event.</summary>
    public void Observe(ClientEvent happened)
    {
        if (!_isUsed)
        {
            return;
        }

        _requested = (happened as ClientEvent.Requested)?.Transfers ?? _requested;
        IsDue |= happened is ClientEvent.Requested or ClientEvent.Received;
        if (SubmitResult.EndOf(happened) is { } ended)
        {
            _checks.TryRemove(ended, out _);
        }
    }

    /// <returns>The inputs that the process must get next.</returns>
    public ClientInput.Cancel[] TakeCancellations(ClientProcess process)
    {
        IsDue = false;
        List<Withdrawn> failed =
        [
            .. from order in _requested.GroupBy(transfer => _checks.GetValueOrDefault(transfer.Id))
               where order.Key is not null
               let findCause = order.Key!(process)
               from transfer in order
               let cause = findCause(transfer)
               where cause is not null && process.CanCancel(transfer.Id)
               select new Withdrawn(transfer, cause),
        ];
        failed.ForEach(each => _withdrawn[each.Transfer.PaymentKey] = each);
        return [.. failed.Select(each => new ClientInput.Cancel(each.Transfer.Id))];
    }
}
