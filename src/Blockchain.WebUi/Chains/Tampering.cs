using System.Text.Json.Serialization;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Audit;

namespace Blockchain.WebUi.Chains;

/// <summary>How much whoever changes a block can do.</summary>
[JsonConverter(typeof(TamperPowerConverter))]
public enum TamperPower
{
    /// <summary>Change a field in a file.</summary>
    Field,

    /// <summary>Also compute all hashes anew.</summary>
    Hashes,

    /// <summary>Also sign as the bank. Nobody can sign for the owner of the account, so the bank can only leave the
    /// payment out.</summary>
    Bank,
}

/// <summary>A change of one payment in one party's copy of the ledger.</summary>
/// <param name="Holder">The party, 0 for the bank.</param>
/// <param name="Index">Index of the block.</param>
/// <param name="To">The account paid, as changed.</param>
/// <param name="Amount">The amount, as changed, with two decimals.</param>
/// <param name="Memo">The note, as changed.</param>
/// <param name="Power">What else is done to hide it.</param>
public sealed record TamperDto(int Holder, int Index, int To, string Amount, string Memo, TamperPower Power);

/// <summary>What the verifier says about one party's chain.</summary>
/// <param name="Holder">The party, 0 for the bank.</param>
/// <param name="Holds">Whether nothing contradicts anything.</param>
/// <param name="Text">In words.</param>
/// <param name="Hashes">First digits of the hash of each block, computed from its bytes.</param>
public sealed record JudgedChainDto(int Holder, bool Holds, string Text, string[] Hashes)
{
    /// <summary>The name of the first fault's <see cref="AuditFaultKind"/>; null if the chain is valid.</summary>
    public string? Fault { get; init; }
}

/// <summary>What the verifier says about all chains.</summary>
/// <param name="Chains">One by one.</param>
/// <param name="PartsAt">Index of the first block that is not the same everywhere; null when all agree.</param>
public sealed record JudgementDto(JudgedChainDto[] Chains, long? PartsAt);

/// <summary>
/// Changes a copy of a ledger and has the product's own verifier judge it, so that what the page says is what
/// <c>blockchain verify</c> would say. Nothing is written anywhere.
/// </summary>
internal static class Tampering
{
    /// <summary>Judges the chains as they are, or with a change.</summary>
    /// <param name="change">The change; null for none.</param>
    /// <exception cref="FormatFaultException">The change names no payment, or is not well formed.</exception>
    public static JudgementDto Judge(IReadOnlyList<HeldChain> chains, TamperDto? change)
    {
        ParallelAudit[] audits =
            [.. chains.Select(chain => Audit(chain, ChangeOf(chain)))];
        JudgedChainDto[] judged =
            [.. chains.Select((chain, i) => Describe(chain, audits[i].Ledger, ChangeOf(chain)))];
        return new JudgementDto(judged, FindParting([.. audits.Select(audit => audit.Ledger.Hashes)]));

        TamperDto? ChangeOf(HeldChain chain) => change?.Holder == chain.Holder ? change : null;
    }

    private static ParallelAudit Audit(HeldChain chain, TamperDto? change)
    {
        ParallelAudit audit = new();
        IReadOnlyList<Block> blocks = change is null ? chain.Blocks : Change(chain.Blocks, change);
        Hash stored = Hash.Empty;
        for (int i = 0; i < blocks.Count; i++)
        {
            // Whoever changes only a field leaves the hashes in the file as they were.
            Block hashed = change?.Power == TamperPower.Field ? chain.Blocks[i] : blocks[i];
            stored = hashed.HashAfter(stored);
            audit.Ledger.Add(new RawBlock(i, blocks[i].Canonical, stored));
        }

        audit.Complete();
        return audit;
    }

    private static List<Block> Change(IReadOnlyList<Block> blocks, TamperDto change)
    {
        if (change.Index >= blocks.Count)
        {
            throw new FormatFaultException($"this copy does not have block {change.Index} yet");
        }

        if (change.Index < 0 || blocks[change.Index] is not Block.Payment payment)
        {
            throw new FormatFaultException($"block {change.Index} is not a transfer");
        }

        AmountFault fault = Money.Parse(change.Amount, out Money amount);
        if (fault != AmountFault.None)
        {
            throw new FormatFaultException(Money.Describe(fault));
        }

        List<Block> changed = [.. blocks];
        if (change.Power == TamperPower.Bank)
        {
            changed.RemoveAt(change.Index);
            return changed;
        }

        Transfer transfer = payment.Transfer with { To = change.To, Amount = amount, Memo = change.Memo ?? "" };
        changed[change.Index] = new Block.Payment(
            payment.Epoch, payment.Key, transfer, payment.Outcome, payment.Owner, payment.BookedMs)
        { Format = payment.Format };
        return changed;
    }

    private static JudgedChainDto Describe(HeldChain chain, LedgerAudit audit, TamperDto? change)
    {
        // With its key the bank signs whatever it wants, so its signature proves nothing then.
        Checkpoint? checkpoint = change?.Power == TamperPower.Bank ? null : chain.Checkpoint;
        AuditReport report = audit.Finish(checkpoint, mayEndInsideRequest: chain.Holder != 0);
        string signed = change?.Power == TamperPower.Bank
            ? string.Empty
            : $", {Authentication.Of(audit, report, isForeign: false, bankKey: null).Summary}";
        string text = report.Fault is { } fault
            ? $"BAD at block {fault.Index}: {fault.Explanation}"
            : $"good, {report.Count:N0} blocks, head {report.Head.Short}{signed}";
        return new JudgedChainDto(
            chain.Holder, report.Holds, text, [.. audit.Hashes.Select(hash => hash.Short)])
        {
            Fault = report.Fault?.Kind.ToString(),
        };
    }

    private static long? FindParting(IReadOnlyList<List<Hash>> chains)
    {
        // Whoever parts from anyone parts from the longest chain or shares its parting with it.
        List<Hash>? longest = chains.MaxBy(hashes => hashes.Count);
        return chains.Select(hashes => LedgerComparison.Compare(longest!, hashes))
            .Where(comparison => comparison.Relation == LedgerRelation.Parted)
            .Min(comparison => (long?)comparison.Common);
    }
}
