using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using static Blockchain.Tests.Format.Vectors;

namespace Blockchain.Tests.Format;

/// <summary>Continues the ledger of <see cref="Vectors"/> with every block and terms of formats 4 and 5.</summary>
internal sealed class Format4Vectors
{
    private const long Booked = 1_767_268_807_000;
    private static readonly TestKey Bank = TestKey.Of("bank");
    private readonly List<Block> _chain;
    private readonly Dictionary<string, Dictionary<string, string>> _vectors;
    private readonly Func<string, TestKey, Hash, Signature> _sign;
    private ushort _ids = 9;
    private byte _format = 4;

    /// <param name="vectors">Receives the fields of each block.</param>
    /// <param name="sign">Signs a digest for the vector of this name.</param>
    public Format4Vectors(
        Block[] earlier, Dictionary<string, Dictionary<string, string>> vectors,
        Func<string, TestKey, Hash, Signature> sign)
    {
        (_chain, _vectors, _sign) = ([.. earlier], vectors, sign);
        TransferId deposit = IdOf(Booked, _ids++);
        AddOpening(new(1, new Money(10_00), deposit, "cash", "slip-2") { ValueDate = new DateOnly(2025, 12, 31) });
        AddRequest(
            new Token(16, 1), TestKey.Of("carol"), Row(3, 1, 1_00, new TransferTerms.Collection()),
            Row(1, 0, 0, new Setting.Allow(3, new Money(2_00))), Row(1, 0, 0, new Setting.Guardians(1, [3])),
            Row(1, 0, 0, new Setting.DisplayName("The club")));
        AddRequest(
            new Token(19, 3), Dave, Row(3, 0, 0, new Setting.ApproveCorrection(1, deposit, new Money(1_00))),
            Row(1, 0, 9_00, new TransferTerms.Correction(deposit, 3)),
            Row(3, 0, 0, new Setting.ApproveKey(1, Erin.Public)));
        Add(new Block.KeyChange(4, KeyAt(20, 0), Booked, 1, Erin.Public, default) { Format = 4 });
        Add(new Block.View(5, KeyAt(20, 1), Booked, [3], Bank.Public) { Format = 4 });
        AddClaims();
        Blocks = _chain[earlier.Length..];
    }

    public static TestKey Dave { get; } = TestKey.Of("dave");

    public static TestKey Erin { get; } = TestKey.Of("erin");

    public IReadOnlyList<Block> Blocks { get; }

    private Hash LedgerId => _chain[0].HashAfter(Hash.Empty);

    private string NextName => $"format {_format} block {_chain.Count}";

    private static BlockKey KeyAt(long clock, int seq) => new(new Token(clock, 0), seq);

    private Transfer Row(int from, int to, long minor, TransferTerms terms) =>
        new(IdOf(Booked, _ids++), from, to, new Money(minor), "", Booked - 1) { Terms = terms };

    private void AddOpening(OperatorOrder.Deposit deposit)
    {
        OperatorBlock order = new OperatorBlock(3, KeyAt(15, 0), Booked, deposit, default)
            .Signed(LedgerId, digest => _sign(NextName, Bank, digest));
        Add(order, order.Signature);
        Add(new Block.Open(3, KeyAt(15, 1), Booked, 3, "maria", Money.Zero, Dave.Public) { Format = 4 });
        OpeningTerms terms = new(3, new(2_00), new(5_00), "María García", new(1, [1]), new(1, new Money(3_00)));
        Signature signature = _sign(NextName, Dave, terms.Digest(LedgerId));
        Add(new ImportBlock(3, KeyAt(15, 2), Booked, terms, signature), signature);
        Add(new Block.View(4, KeyAt(15, 3), Booked, [1, 3], Bank.Public) { Format = 4 });
    }

    private void AddClaims()
    {
        _format = 5;
        Add(new Block.View(6, KeyAt(21, 0), Booked, [1, 3], Bank.Public) { Format = 5 });
        TransferTerms.Collection collection = new();
        AddRequest(
            new Token(22, 1), Erin,
            [Outcome.AllowanceExceeded, Outcome.PayerSuspended, Outcome.PayerSuspended, default, default],
            Row(3, 1, 3_00, collection) with { PaymentKey = "a" }, Row(3, 1, 50, collection) with { PaymentKey = "b" },
            Row(3, 1, 25, collection) with { PaymentKey = "c" },
            Row(1, 0, 0, new Setting.EndClaim(3, new Money(50), IsPaid: false)) with { PaymentKey = "b" },
            Row(1, 0, 0, new Setting.EndClaim(3, new Money(25), IsPaid: true)) with { PaymentKey = "c" });
        AddRequest(
            new Token(25, 3), Dave, [Outcome.AllowanceExceeded], Row(1, 3, 9_00, collection) with { PaymentKey = "d" });
        AddRequest(new Token(28, 1), Erin, Row(1, 3, 9_00, new TransferTerms.ClaimPayment("d")));
    }

    private void AddRequest(Token token, TestKey key, params Transfer[] rows) =>
        AddRequest(token, key, new Outcome[rows.Length], rows);

    private void AddRequest(Token token, TestKey key, Outcome[] outcomes, params Transfer[] rows)
    {
        int epoch = _chain[^1].Epoch;
        Signature signature = _sign(NextName, key, SignedRequest.Digest(LedgerId, epoch, token, rows));
        foreach (Block block in Block.Payment.OfRequest(epoch, token, rows, outcomes, signature, Booked, _format))
        {
            Add(block, block.Key.Seq == 0 ? signature : null);
        }
    }

    private void Add(Block block, Signature? signature = null)
    {
        Dictionary<string, string> fields = _vectors[NextName] = [];
        _chain.Add(block);
        fields["operation"] = block is Block.Payment ? block.Operation : block.Kind;
        fields["bytes"] = Convert.ToHexStringLower(block.Canonical.Span);
        fields["hash"] = _chain.Aggregate(Hash.Empty, (hash, each) => each.HashAfter(hash)).ToString();
        if (signature is not null)
        {
            fields["signature"] = signature.Value.ToString();
        }
    }
}
