using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>Splits recovered blocks into requests and view changes, and checks each as a whole before any of it is
/// appended, because the ledger cannot undo a block. A check returns the reason for a refusal, or null.</summary>
internal sealed class RecoveredGroups(LedgerState ledger, ISignatureScheme signatures)
{
    private const long MaxClockSkewMs = 24 * 60 * 60 * 1000;

    /// <summary>Whether the ledger was put in place by an explicit restore.</summary>
    public bool AcceptsViews { get; init; }

    public int MaxMembers { get; init; } = Limits.Members;

    /// <summary>The request or view change that begins at an offset; null if it is incomplete.</summary>
    /// <param name="isEnd">Whether no more blocks will follow.</param>
    public static List<Block>? Take(List<Block> blocks, int start, bool isEnd)
    {
        Block first = blocks[start];
        int end = first switch
        {
            Block.Payment { Format: 1 } => EndOfFormat1(),
            Block.Payment payment => start + (payment.Owner?.Transfers ?? 1),
            _ => blocks.FindIndex(start, block => block is Block.View) + 1,
        };
        return end > start && end <= blocks.Count ? blocks.GetRange(start, end - start) : null;

        int EndOfFormat1()
        {
            int next = blocks.FindIndex(start, block => !BlockGroup.Continues(first, block));
            return next < 0 && isEnd ? blocks.Count : next;
        }
    }

    /// <summary>Whether a checkpoint for this many of its blocks proves a group. A request's first block has the
    /// owner's signature, which determines the others.</summary>
    public static bool IsCovered(List<Block> group, long blocks) =>
        blocks >= (group[0] is Block.Payment ? 1 : group.Count);

    /// <summary>Checks the rules of the ledger.</summary>
    public string? Check(List<Block> group, bool isCovered)
    {
        if (group.Exists(block => block.Key.Token.Clock > ClockRange.Max))
        {
            return Wording.Of(Refusal.ClockTooFar);
        }

        if (group[0] is Block.Payment first)
        {
            return CheckRequest(first, group, isCovered);
        }

        return (isCovered ? null : CheckUnsignedView(group)) ?? CheckViewChange(group);
    }

    /// <summary>Checks a valid group that no checkpoint covers, which its supplier could have made just now, against
    /// what the operator can change: the bank's clock and the suspensions.</summary>
    public string? CheckPolicy(List<Block> group, int supplier, BankPolicy policy, long unixMs)
    {
        // No signature covers the booking time, and one far in the future would date every later block.
        if (group[0].BookedMs > Math.Max(unixMs + MaxClockSkewMs, ledger.Bookings.LatestMs))
        {
            return "it is dated more than a day ahead of the bank's clock";
        }

        int signer = group[0].Key.Token.Client;
        if (IsSuspended(supplier) && (signer == Limits.Bank || IsSuspended(signer)))
        {
            return "it comes from a suspended account";
        }

        // Another member's copy shows that a request is older than the suspension.
        return (supplier == signer || IsSuspended(supplier)) && group.Exists(block =>
            block.Movement is ({ Terms: TransferTerms.Collection } paid, Outcome.Success) && IsSuspended(paid.From))
            ? "it collects from a suspended account"
            : null;

        bool IsSuspended(int client) => ledger.Find(client) is { } account && policy.IsSuspended(account);
    }

    private static string? Explain(LedgerFault fault) => fault == LedgerFault.None ? null : fault.Describe();

    private static bool IsUniform(List<Block> group, Token token, byte format) => group.Index().All(each =>
        each.Item.Key == new BlockKey(token, each.Index)
        && (each.Item.Format, each.Item.BookedMs) == (format, group[0].BookedMs));

    private string? CheckRequest(Block.Payment first, List<Block> group, bool isCovered)
    {
        if (group.Count > Limits.RequestTransfers || !IsUniform(group, first.Key.Token, ledger.Format)
            || !group.TrueForAll(block => block is Block.Payment && block.Epoch == first.Epoch))
        {
            return "the blocks do not form one request in the ledger's format";
        }

        SignedRequest request = SignedRequest.Of([.. group.Cast<Block.Payment>()]);
        bool isSigned = BlockGroup.Check(group, ledger, signatures) == LedgerFault.None;

        // Ledgers of earlier releases may have larger clock steps, which no audit objects to.
        if (RequestAdmission.Check(ledger, request.Token.Client, request, isSigned, first.Format) is { } refusal
            && !(isCovered && refusal == Refusal.ClockTooFar))
        {
            return Wording.Of(refusal);
        }

        return Explain(Evaluator.Confirms(group, ledger) ? ledger.Check(first) : LedgerFault.WrongOutcome);
    }

    // After an explicit restore, later transfers depend on such a view change. It must not create money.
    private string? CheckUnsignedView(List<Block> group)
    {
        if (!AcceptsViews || group.Exists(block => block is Block.Open or ImportBlock))
        {
            return "no checkpoint covers this view change";
        }

        return IsUniform(group, new Token(ledger.LastKey.Token.Clock + 1, Limits.Bank), group[0].Format)
            ? null
            : "the blocks do not form the next view change";
    }

    private string? CheckViewChange(List<Block> group)
    {
        if (((Block.View)group[^1]).Members.Count > MaxMembers)
        {
            return "the view has too many members";
        }

        if (group is [var view])
        {
            return Explain(ledger.Check(view));
        }

        LedgerState trial = ledger.CopyAccounts();
        return Explain(group.Select(block => TryAppend(trial, block)).FirstOrDefault(each => each != LedgerFault.None));
    }

    private LedgerFault TryAppend(LedgerState trial, Block block)
    {
        LedgerFault fault = block switch
        {
            Block.Payment => LedgerFault.WrongMaker,
            OperatorBlock { Order: OperatorOrder.Deposit deposit } when ledger.TryFind(deposit.Id, out _, out _) =>
                LedgerFault.DuplicateTransfer,
            OperatorBlock { Order: OperatorOrder.Deposit deposit }
                when ledger.FindPaid(Limits.Bank, deposit.Key) is not null => LedgerFault.DuplicateKey,
            _ => BlockGroup.Check([block], trial, signatures),
        };
        return fault == LedgerFault.None ? trial.TryAppend(block) : fault;
    }
}
