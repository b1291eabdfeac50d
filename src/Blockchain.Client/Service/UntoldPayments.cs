using System.Collections.Concurrent;
using Blockchain.Client.Files;
using Blockchain.Core.Ledger;

namespace Blockchain.Client.Service;

/// <summary>The payments of which the user has not been told what came of them. Each stays in the client's folder until
/// then, so that the next start can tell it. Any thread may call any member.</summary>
/// <param name="earlier">What earlier runs have left.</param>
public sealed class UntoldPayments(IntentWriter intents, IEnumerable<Transfer> earlier, UnreportedFile shown)
{
    private readonly ConcurrentDictionary<TransferId, Transfer> _untold = new(
        earlier.Select(transfer => KeyValuePair.Create(transfer.Id, transfer)));

    // The orders of scripts, and without a call those of earlier runs. A script has not heard what a prompt was told.
    private readonly ConcurrentDictionary<TransferId, (Transfer Transfer, ScriptCall? Call)> _unreported = new(
        earlier.Select(transfer => KeyValuePair.Create(transfer.Id, (transfer, default(ScriptCall)))));

    /// <summary>Whether somebody tells a user what comes of payments. A service has nobody: programs that pay through
    /// it ask by themselves.</summary>
    public bool HasUser { get; set; }

    /// <summary>All, in the order in which they were asked for: the id begins with the time.</summary>
    public IReadOnlyList<Transfer> All => [.. _untold.Values.OrderBy(transfer => transfer.Id.Value)];

    /// <summary>Those whose caller has gone without the result, and may therefore enter them again.</summary>
    public IEnumerable<Transfer> Unreported => _unreported.Where(each => each.Value.Call?.HasEnded != false)
        .Select(each => each.Value.Transfer).Concat(shown.Orders);

    /// <summary>Whether a payment of this caller is kept until its result has been told.</summary>
    public bool Keeps(ScriptCall? call) => call is not null || HasUser;

    /// <summary>The client has taken a payment from its user.</summary>
    public void Accept(Transfer transfer, ScriptCall? call = null)
    {
        if (call is not null)
        {
            _unreported[transfer.Id] = (transfer, call);
        }

        if (HasUser)
        {
            _untold[transfer.Id] = transfer;
        }
    }

    /// <summary>A payment has settled: it is forgotten unless somebody still has to hear of it.</summary>
    public void Settle(TransferId id)
    {
        if (!_untold.ContainsKey(id) && !_unreported.ContainsKey(id))
        {
            intents.Settle(id, mayWait: true);
        }
    }

    /// <summary>The user has been told what came of a payment.</summary>
    public void Tell(TransferId id)
    {
        if (_unreported.GetValueOrDefault(id).Call is null)
        {
            Report(id);
        }
        else
        {
            _untold.TryRemove(id, out _);
        }
    }

    /// <summary>Keeps a payment of an earlier run among the <see cref="Unreported"/> until <see cref="Report"/>.
    /// </summary>
    public void Keep(TransferId id)
    {
        if (_unreported.TryGetValue(id, out var entry))
        {
            _unreported.TryUpdate(id, (entry.Transfer, ScriptCall.Ended), entry);
        }
    }

    /// <summary>A script has printed the result of an earlier run's payment, and succeeded. No script prints it again,
    /// but only a key would make it safe to repeat.</summary>
    public void Shown(Block.Payment block)
    {
        Transfer order = block.Transfer;
        if (block.Outcome == Outcome.Success && order.PaymentKey is "" && _unreported.ContainsKey(order.Id))
        {
            shown.Add(order);
        }

        Forget(order.Id);
    }

    /// <summary>Whoever asked for a payment knows what came of it.</summary>
    public void Report(TransferId id)
    {
        shown.Remove(id);
        Forget(id);
    }

    private void Forget(TransferId id)
    {
        if (_untold.TryRemove(id, out _) | _unreported.TryRemove(id, out _))
        {
            intents.Settle(id);
        }
    }
}
