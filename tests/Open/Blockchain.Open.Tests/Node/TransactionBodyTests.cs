using System.Text.Json;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Keys;
using Blockchain.Open.Node.Web;

namespace Blockchain.Open.Tests.Node;

/// <summary>Transactions that are handed in as JSON.</summary>
public sealed class TransactionBodyTests
{
    private const string Input = "{\"txid\":\"KEY\",\"output\":0,\"key\":\"KEY\",\"signature\":\"SIGN\"}";
    private static readonly byte[] Seed = Sample.Seed(1);
    private static readonly Ed25519Key Key = Ed25519.Platform.DeriveKey(Seed);

    [Fact]
    public void What_a_node_shows_can_be_handed_in()
    {
        Ed25519Signature signature = Ed25519.Platform.Sign(Seed, [1]);
        Transaction[] all =
        [
            new Transaction.Payment(
                [new TransactionInput(new OutPoint(new TransactionId(Key.Value), 3), Key, signature)],
                [new TransactionOutput(Address.Of(Key), new Coins(123_456_789))], new Coins(0)),
            new Transaction.Ballot("board", "17", "red", Key, signature),
            new Transaction.Record(9_007_199_254_740_993, "größer", Key, signature),
        ];

        foreach (Transaction transaction in all)
        {
            string json = JsonSerializer.Serialize(
                NodeConvert.ToDto(transaction), NodeJson.Default.TransactionDto);
            Read(json).Should().Be(transaction);
            Read($"{{\"hex\":\"{Convert.ToHexString(transaction.Canonical.Span)}\"}}").Should().Be(transaction);
        }
    }

    // Python's json.dumps writes 0.0000201 as 2.01e-05.
    [Theory]
    [InlineData("2.01e-05", 2_010)]
    [InlineData("1e-08", 1)]
    [InlineData("1.5E+3", 150_000_000_000)]
    [InlineData("12.50e0", 1_250_000_000)]
    [InlineData("0e5", 0)]
    [InlineData("100e-2", 100_000_000)]
    public void An_amount_may_have_an_exponent_and_is_never_rounded(string fee, long units)
    {
        ((Transaction.Payment)Read(PaymentOf(fee))).Fee.Units.Should().Be(units);
        FaultOf(PaymentOf("1.5e-08")).Should().Be("'fee' cannot be: an amount has at most eight decimals.");
        FaultOf(PaymentOf("-1e-08")).Should().Be("'fee' cannot be: an amount must be more than 0.");
        FaultOf(PaymentOf("1e999999999999")).Should().Contain("'fee' cannot be: ");
    }

    [Fact]
    public void Who_leaves_the_signature_of_a_payment_out_is_told_which()
    {
        string json = PaymentOf("0").Replace(
            $"\"signature\":\"{new string('0', 128)}\"", "\"signature\":null", StringComparison.Ordinal);

        FaultOf(json).Should().StartWith("'inputs[0].signature' is missing. What the owner signs");
    }

    private static string PaymentOf(string fee)
    {
        string input = Input.Replace("KEY", Key.ToString(), StringComparison.Ordinal)
            .Replace("SIGN", new string('0', 128), StringComparison.Ordinal);
        return $"{{\"kind\":\"payment\",\"inputs\":[{input}],\"outputs\":[{{\"address\":\"{Address.Of(Key)}\","
            + $"\"value\":1}}],\"fee\":{fee}}}";
    }

    [Fact]
    public void Who_leaves_the_signature_out_is_told_what_to_sign()
    {
        Transaction.Record record = new(7, "x", Key, default);
        string json = $"{{\"kind\":\"record\",\"number\":7,\"text\":\"x\",\"sender\":\"{Key}\"}}";

        FaultOf(json).Should().Be(
            "'signature' is missing. What the owner signs, in hexadecimal digits: "
                + Convert.ToHexStringLower(record.SignedBytes(BlockHash.Zero)));
    }

    [Theory]
    [InlineData("[]", "the body is not an object.")]
    [InlineData("{}", "'kind' is missing.")]
    [InlineData("{\"hex\":\"0g\"}", "'hex' is not pairs of hexadecimal digits.")]
    [InlineData(
        "{\"hex\":\"09\"}",
        "'hex' is not a valid transaction: 9 is not a known kind of transaction. If a newer version wrote it, upgrade "
            + "this program.")]
    [InlineData("{\"kind\":\"coinbase\"}", "'kind' must be payment, ballot or record; submit other kinds as 'hex'.")]
    [InlineData("{\"kind\":\"payment\"}", "'inputs' is missing.")]
    [InlineData("{\"kind\":\"payment\",\"inputs\":7}", "'inputs' is not an array of at most 512 items.")]
    [InlineData(
        "{\"kind\":\"payment\",\"inputs\":[{\"txid\":\"00\"}]}", "'inputs[0].txid' is not 64 hexadecimal digits.")]
    [InlineData(
        "{\"kind\":\"payment\",\"inputs\":[INPUT],\"outputs\":[{\"address\":\"0x00\"}]}",
        "'outputs[0].address' is not a valid address: an address has 50 characters*")]
    [InlineData(
        "{\"kind\":\"payment\",\"inputs\":[INPUT],\"outputs\":[],\"fee\":-1}",
        "'fee' cannot be: an amount must be more than 0.")]
    [InlineData(
        "{\"kind\":\"payment\",\"inputs\":[INPUT],\"outputs\":[],\"fee\":\"1\"}", "'fee' is not a number.")]
    public void An_error_names_the_member(string json, string expected)
    {
        string input = Input.Replace("KEY", Key.ToString(), StringComparison.Ordinal)
            .Replace("SIGN", new string('0', 128), StringComparison.Ordinal);

        FaultOf(json.Replace("INPUT", input, StringComparison.Ordinal)).Should().Match(expected);
    }

    private static string FaultOf(string json)
    {
        Action read = () => Read(json);
        return read.Should().Throw<NodeRequestException>().Which.Message;
    }

    private static Transaction Read(string json)
    {
        using JsonDocument document = JsonDocument.Parse(json);
        return new TransactionBody(BlockHash.Zero).Read(document.RootElement);
    }
}
