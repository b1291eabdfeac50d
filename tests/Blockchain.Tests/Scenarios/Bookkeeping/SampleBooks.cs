using System.Security.Cryptography;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Audit;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Scenarios.Bookkeeping;

/// <summary>Continues <see cref="SampleLedger"/> in format 3 or 4. It starts with balances of 19.00, 6.00 and
/// 5.00, and block 5 is a format 2 transfer of 5.00 from account 2 to account 3.</summary>
internal sealed class SampleBooks
{
    private readonly SampleLedger _start = SampleLedger.Create();
    private readonly List<ECDsa> _keys;
    private uint _ids;

    public SampleBooks(bool upgrade = true)
    {
        (Blocks, _keys) = ([.. _start.Blocks], [.. _start.ClientKeys]);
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

    /// <summary>The same ledger in format 4.</summary>
    public static SampleBooks InFormat4() => InFormat(Block.MandateFormat);

    public static SampleBooks InFormat(byte format)
    {
        SampleBooks books = new(upgrade: false);
        books.Bank.Upgrade(format);
        books.Order(null);
        return books;
    }

    public static Transfer[] Atomic(params Transfer[] rows) =>
        [.. rows.Select(row => row with { Terms = new TransferTerms.Atomic(rows[0].Id, rows.Length) })];

    public Transfer Plain(int from, int to, long minor, string key = "") =>
        new(new TransferId(++_ids), from, to, new Money(minor), "März", 1, key);

    public Transfer Withdrawal(int from, long minor, string key = "") =>
        Plain(from, 0, minor, key) with { Terms = new TransferTerms.Withdrawal() };

    public Transfer Refund(TransferId original, int from, int to, long minor, string key = "") =>
        Plain(from, to, minor, key) with { Terms = new TransferTerms.Refund(original) };

    public Transfer Set(int from, Setting setting, string key = "") => Plain(from, 0, 0, key) with { Terms = setting };

    public Transfer Collection(int from, int to, long minor, string key = "") =>
        Plain(from, to, minor, key) with { Terms = new TransferTerms.Collection() };

    public Transfer PayClaim(Transfer claim, string key = "") =>
        Plain(claim.From, claim.To, claim.Amount.Minor, key) with
        {
            Terms = new TransferTerms.ClaimPayment(claim.PaymentKey),
        };

    public Transfer EndClaim(Transfer claim, bool isPaid = false) =>
        Set(claim.To, new Setting.EndClaim(claim.From, claim.Amount, isPaid), claim.PaymentKey);

    public Transfer Again(Transfer transfer) => transfer with { Id = new TransferId(++_ids) };

    public Transfer Correction(TransferId deposit, int from, int signer, long minor, string key = "") =>
        Plain(from, 0, minor, key) with { Terms = new TransferTerms.Correction(deposit, signer) };

    /// <summary>A key that signs for whichever account gets it.</summary>
    public PublicKey NewKey()
    {
        _keys.Add(SampleLedger.NewKey());
        return SampleLedger.Public(_keys[^1]);
    }

    public Signature Sign(PublicKey key, Hash digest) =>
        SampleLedger.Sign(_keys.Append(_start.BankKey).First(each => SampleLedger.Public(each) == key), digest);

    public NewKey Rotation(int account, PublicKey key) =>
        new(account, key, Sign(State.Find(account)!.PublicKey, Block.KeyChange.Digest(State.LedgerId, account, key)));

    public ImportedAccount Imported(OpeningTerms terms, long deposit = 0)
    {
        NewAccount account = new($"member-{terms.Account}", NewKey(), new Money(deposit));
        return new(account, terms, Sign(account.PublicKey, terms.Digest(State.LedgerId)));
    }

    /// <summary>A view in which every account is a member.</summary>
    public void ChangeView(NewKey[] keys, params ImportedAccount[] imports) => Blocks.AddRange(Bank.ChangeView(
        [.. Enumerable.Range(1, State.Accounts.Count + imports.Length)], keys, [], State.BankKey, Bank.UnixMs, null,
        imports).Blocks);

    public OperatorOrder.Deposit Deposit(int account, long minor, string key = "") =>
        new(account, new Money(minor), new TransferId(++_ids), "cash", key);

    public OperatorBlock Sign(OperatorOrder order, ECDsa? key = null) =>
        Bank.Sign(order, digest => SampleLedger.Sign(key ?? _start.BankKey, digest));

    public SignedRequest Sign(params Transfer[] transfers)
    {
        Token token = new(State.LastKey.Token.Clock + 1, transfers[0].Signer);
        Hash digest = SignedRequest.Digest(State.LedgerId, State.Epoch, token, transfers);
        return new(State.Epoch, token, transfers, Sign(State.Find(token.Client)!.PublicKey, digest));
    }

    public void Order(OperatorOrder? order)
    {
        Bank.Upgrade(Block.BookkeepingFormat);
        OperatorBlock? signed = order is null ? null : Sign(order);
        Blocks.AddRange(Bank.ChangeView([.. State.Members], [], [], State.BankKey, Bank.UnixMs, signed).Blocks);
    }

    public IReadOnlyList<Outcome> Pay(params Transfer[] transfers)
    {
        ApplyResult.Applied applied = (ApplyResult.Applied)Bank.Apply(transfers[0].Signer, Sign(transfers), true);
        Blocks.AddRange(applied.Blocks);
        return applied.Outcomes;
    }

    /// <summary>The blocks of a properly signed request, with outcomes that a dishonest bank chose.</summary>
    public Block[] Forge(Transfer[] transfers, params Outcome[] outcomes)
    {
        SignedRequest signed = Sign(transfers);
        return Block.Payment.OfRequest(
            signed.Epoch, signed.Token, transfers, outcomes, signed.Signature, Bank.UnixMs, State.Format);
    }
}
