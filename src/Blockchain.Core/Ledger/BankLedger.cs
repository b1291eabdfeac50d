using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>What the bank's rules make of a request. Closed.</summary>
public abstract record ApplyResult
{
    private ApplyResult()
    {
    }

    /// <summary>It has new rows.</summary>
    public sealed record Applied(
        long FirstIndex, IReadOnlyList<Block> Blocks, IReadOnlyList<Hash> Hashes, IReadOnlyList<Outcome> Outcomes)
        : ApplyResult;

    /// <summary>It has rows from before.</summary>
    /// <param name="Head">Hash of the last.</param>
    public sealed record Recorded(Token Token, long FirstIndex, IReadOnlyList<Outcome> Outcomes, Hash Head)
        : ApplyResult;

    /// <summary>It has no row and gets none.</summary>
    public sealed record Refused(Refusal Reason) : ApplyResult;
}

/// <summary>The bank's rules (7 and 9): what a request and a change of members add to the ledger. No time, no
/// disk.</summary>
/// <param name="state">The ledger, with everything ordered so far.</param>
/// <param name="rules">The rules in force; all of them but in a simulation.</param>
public sealed class BankLedger(LedgerState state, Func<long, Block> read, ProtocolRules rules = ProtocolRules.All)
{
    private byte _format;

    /// <summary>The bank's wall clock, from which requests get their booking time.</summary>
    public long UnixMs { get; set; }

    /// <summary>The format of the bank's next block.</summary>
    public byte NextFormat => Math.Max(_format, state.NextFormat);

    /// <summary>The operator's objection to a request that the rules accept. A refused request leaves no block, so
    /// replay never depends on it.</summary>
    internal Func<SignedRequest, Refusal?>? Veto { get; init; }

    /// <summary>Whether a transfer collects from an account that the operator has suspended.</summary>
    internal Predicate<Transfer>? HasSuspendedPayer { get; init; }

    /// <summary>Moves the ledger to at least this format with the next view.</summary>
    public void Upgrade(byte format) => _format = Math.Max(_format, format);

    /// <summary>Rule 7, in its order: known transfers, epoch, membership and signature, fence, then the rows.</summary>
    /// <param name="signatureHolds">Whether the signature over the request is that client's.</param>
    public ApplyResult Apply(int client, SignedRequest request, bool signatureHolds)
    {
        Refusal? refusal = RequestAdmission.Check(state, client, request, signatureHolds, state.NextFormat, rules);
        if (refusal == Refusal.PartlyKnown && IsRetry(request))
        {
            return Receipt(request);
        }

        return (refusal ?? Veto?.Invoke(request)) is { } reason ? new ApplyResult.Refused(reason) : Append(request);
    }

    /// <summary>Rule 9: appends the new keys, the accounts that are new, and then the view with these
    /// members.</summary>
    /// <param name="members">Members of the new view, ascending.</param>
    /// <param name="keys">New keys of accounts, signed by the keys before.</param>
    /// <param name="joiners">New accounts: name, key and opening deposit.</param>
    /// <returns>The blocks, the view last, and their hashes.</returns>
    public (IReadOnlyList<Block> Blocks, IReadOnlyList<Hash> Hashes) ChangeView(
        IReadOnlyList<int> members, IReadOnlyList<NewKey> keys, IReadOnlyList<NewAccount> joiners, PublicKey bankKey,
        long unixMs) => ChangeView(members, keys, joiners, bankKey, unixMs, order: null);

    /// <summary>Signs an order for the first place of the next view change. It cannot go between two requests, because
    /// its token might overtake one that the members have already agreed on.</summary>
    public OperatorBlock Sign(OperatorOrder order, Func<Hash, Signature> sign) => SignAt(order, 0, sign);

    internal OperatorBlock SignAt(OperatorOrder order, int place, Func<Hash, Signature> sign) =>
        new OperatorBlock(state.Epoch, new BlockKey(NextToken, place), BookingTime(UnixMs), order, default)
        { Format = Math.Max(NextFormat, order.Format) }.Signed(state.LedgerId, sign);

    /// <summary>A view change that starts with an order from <see cref="Sign"/>, if there is one.</summary>
    public (IReadOnlyList<Block> Blocks, IReadOnlyList<Hash> Hashes) ChangeView(
        IReadOnlyList<int> members, IReadOnlyList<NewKey> keys, IReadOnlyList<NewAccount> joiners, PublicKey bankKey,
        long unixMs, OperatorBlock? order) => ChangeView(members, keys, joiners, bankKey, unixMs, order, imports: []);

    /// <summary>The same with accounts that <see cref="LedgerState.CanImport"/> accepts. They get their numbers before
    /// the joiners do.</summary>
    public (IReadOnlyList<Block> Blocks, IReadOnlyList<Hash> Hashes) ChangeView(
        IReadOnlyList<int> members, IReadOnlyList<NewKey> keys, IReadOnlyList<NewAccount> joiners, PublicKey bankKey,
        long unixMs, OperatorBlock? order, IReadOnlyList<ImportedAccount> imports) =>
        ChangeView(order is null ? [] : [order], members, keys, joiners, bankKey, unixMs, imports);

    internal (IReadOnlyList<Block> Blocks, IReadOnlyList<Hash> Hashes) ChangeView(
        IReadOnlyList<OperatorBlock> orders, IReadOnlyList<int> members, IReadOnlyList<NewKey> keys,
        IReadOnlyList<NewAccount> joiners, PublicKey bankKey, long unixMs, IReadOnlyList<ImportedAccount> imports)
    {
        Token token = NextToken;
        List<Block> blocks = [];
        List<Hash> hashes = [];
        foreach (OperatorBlock order in orders)
        {
            Add(order);
        }

        unixMs = NextFormat >= Block.BookkeepingFormat ? BookingTime(unixMs) : unixMs;
        foreach (NewKey key in keys)
        {
            Add(new Block.KeyChange(
                state.Epoch, new BlockKey(token, blocks.Count), unixMs, key.Account, key.PublicKey, key.Signature)
            { Format = NextFormat });
        }

        foreach (NewAccount joiner in imports.Select(import => import.Account).Concat(joiners))
        {
            Add(new Block.Open(
                state.Epoch, new BlockKey(token, blocks.Count), unixMs, state.Accounts.Count + 1, joiner.Name,
                joiner.Deposit, joiner.PublicKey)
            { Format = NextFormat });
        }

        foreach (ImportedAccount import in imports)
        {
            Add(new ImportBlock(
                state.Epoch, new BlockKey(token, blocks.Count), unixMs, import.Terms, import.Signature)
            { Format = Math.Max(NextFormat, Block.MandateFormat) });
        }

        Add(new Block.View(state.Epoch + 1, new BlockKey(token, blocks.Count), unixMs, members, bankKey)
        {
            Format = NextFormat,
        });
        return (blocks, hashes);

        void Add(Block block)
        {
            LedgerFault fault = state.TryAppend(block);
            Invariant.Holds(fault == LedgerFault.None, $"the bank makes blocks that may stand: {fault}");
            blocks.Add(block);
            hashes.Add(state.Head);
        }
    }

    private Token NextToken => new(state.LastKey.Token.Clock + 1, Limits.Bank);

    private long BookingTime(long unixMs) => Math.Max(unixMs, state.Bookings.LatestMs);

    private bool IsRetry(SignedRequest request) => request.Transfers.Count
        == request.Transfers.Select(transfer => transfer.Id).Distinct().Count(id => state.TryFind(id, out _, out _));

    private ApplyResult Receipt(SignedRequest request)
    {
        state.TryFind(request.Transfers[0].Id, out long firstIndex, out _);
        Outcome[] outcomes = new Outcome[request.Transfers.Count];
        Token token = read(firstIndex).Key.Token;
        bool standTogether = true;
        for (int i = 0; i < outcomes.Length; i++)
        {
            if (!state.TryFind(request.Transfers[i].Id, out long index, out outcomes[i])
                || read(index) is not Block.Payment payment || payment.Transfer != request.Transfers[i])
            {
                return new ApplyResult.Refused(Refusal.Conflict);
            }

            standTogether &= index == firstIndex + i && payment.Key.Token == token;
        }

        if (!standTogether)
        {
            // A copy that comes late: in a later view the same transfers were asked for again, in other requests.
            return new ApplyResult.Refused(Refusal.PartlyKnown);
        }

        return new ApplyResult.Recorded(token, firstIndex, outcomes, state.HashAt(firstIndex + outcomes.Length - 1));
    }

    private ApplyResult.Applied Append(SignedRequest request)
    {
        long firstIndex = state.Count;
        IReadOnlyList<Outcome> outcomes = state.Preview(request.Transfers, HasSuspendedPayer);
        long? bookedMs = state.Format >= Block.BookkeepingFormat ? BookingTime(UnixMs) : null;
        Block[] blocks = Block.Payment.OfRequest(
            request.Epoch, request.Token, request.Transfers, outcomes, request.Signature, bookedMs, state.Format);
        Hash[] hashes = new Hash[blocks.Length];
        for (int seq = 0; seq < blocks.Length; seq++)
        {
            AppendOne(blocks[seq]);
            hashes[seq] = state.Head;
        }

        return new ApplyResult.Applied(firstIndex, blocks, hashes, outcomes);
    }

    private void AppendOne(Block block)
    {
        if (rules != ProtocolRules.All)
        {
            state.AppendUnchecked(block, block.HashAfter(state.Head));
            return;
        }

        LedgerFault fault = state.TryAppend(block);
        Invariant.Holds(fault == LedgerFault.None, $"what the bank's rules allow may stand in the ledger: {fault}");
    }
}

/// <summary>An account to be opened.</summary>
public sealed record NewAccount(string Name, PublicKey PublicKey, Money Deposit);

/// <summary>Another key for an account.</summary>
/// <param name="Signature">By the account's key before, over <see cref="Block.KeyChange.Digest"/>; zeros for a key
/// that guardians have approved.</param>
public sealed record NewKey(int Account, PublicKey PublicKey, Signature Signature);
