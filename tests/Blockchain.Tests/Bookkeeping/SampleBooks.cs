using System.Security.Cryptography;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Audit;
using Blockchain.Tests.Network;

namespace Blockchain.Tests.Bookkeeping;

/// <summary>Continues <see cref="SampleLedger"/> in format 3. It starts with balances of 19.00, 6.00 and 5.00, and
/// block 5 is a format 2 transfer of 5.00 from account 2 to account 3.</summary>
internal sealed class SampleBooks
{
    private readonly SampleLedger _start = SampleLedger.Create();
    private uint _ids;

    public SampleBooks(bool upgrade = true)
    {
        Blocks = [.. _start.Blocks];
        State = TestNetwork.Replay(Blocks);
        Bank = new BankLedger(State, index => Blocks[(int)index]) { UnixMs = 5_000 };
        if (upgrade)
        {
            Order(null);
        }
    }

    public List<Block> Blocks { get; }

    public LedgerState State { get; }

    public BankLedger Bank { get; }

    public TransferId OldTransfer => ((Block.Payment)Blocks[5]).Transfer.Id;

    public string Balances => string.Join(' ', State.Accounts.Select(account => account.Balance));

    /// <summary>The bank's signature over all blocks, forged ones included.</summary>
    public Checkpoint Checkpoint
    {
        get
        {
            Hash head = Blocks.Aggregate(Hash.Empty, (hash, block) => block.HashAfter(hash));
            Hash digest = Checkpoint.Digest(State.LedgerId, Blocks.Count - 1, head);
            return new Checkpoint(Blocks.Count - 1, head, SampleLedger.Sign(_start.BankKey, digest));
        }
    }

    public static Transfer[] Atomic(params Transfer[] rows) =>
        [.. rows.Select(row => row with { Terms = new TransferTerms.Atomic(rows[0].Id, rows.Length) })];

    public Transfer Plain(int from, int to, long minor, string key = "") =>
        new(new TransferId(++_ids), from, to, new Money(minor), "März", 1, key);

    public Transfer Withdrawal(int from, long minor, string key = "") =>
        Plain(from, 0, minor, key) with { Terms = new TransferTerms.Withdrawal() };

    public Transfer Refund(TransferId original, int from, int to, long minor, string key = "") =>
        Plain(from, to, minor, key) with { Terms = new TransferTerms.Refund(original) };

    public OperatorOrder.Deposit Deposit(int account, long minor, string key = "") =>
        new(account, new Money(minor), new TransferId(++_ids), "cash", key);

    public OperatorBlock Sign(OperatorOrder order, ECDsa? key = null) =>
        Bank.Sign(order, digest => SampleLedger.Sign(key ?? _start.BankKey, digest));

    public SignedRequest Sign(params Transfer[] transfers)
    {
        Token token = new(State.LastKey.Token.Clock + 1, transfers[0].From);
        Hash digest = SignedRequest.Digest(State.LedgerId, State.Epoch, token, transfers);
        return new(State.Epoch, token, transfers, SampleLedger.Sign(_start.ClientKeys[token.Client - 1], digest));
    }

    public void Order(OperatorOrder? order)
    {
        Bank.Upgrade();
        Blocks.AddRange(
            Bank.ChangeView([1, 2, 3], [], [], State.BankKey, Bank.UnixMs, order is null ? null : Sign(order)).Blocks);
    }

    public IReadOnlyList<Outcome> Pay(params Transfer[] transfers)
    {
        ApplyResult.Applied applied = (ApplyResult.Applied)Bank.Apply(transfers[0].From, Sign(transfers), true);
        Blocks.AddRange(applied.Blocks);
        return applied.Outcomes;
    }

    /// <summary>The blocks of a properly signed request, with outcomes that a dishonest bank chose.</summary>
    public Block[] Forge(Transfer[] transfers, params Outcome[] outcomes)
    {
        SignedRequest signed = Sign(transfers);
        return Block.Payment.OfRequest(signed.Epoch, signed.Token, transfers, outcomes, signed.Signature, Bank.UnixMs);
    }
}
