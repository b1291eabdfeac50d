using System.Net;
using System.Text.Json;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Bank;

namespace Blockchain.Tests.Infrastructure.Links;

/// <summary>Blocks, keys and joins in the forms in which they leave the process.</summary>
public sealed class WireFormTests
{
    private static readonly PublicKey Key = new(Hash.Of([1]).Value, Hash.Of([2]).Value);

    private static readonly Block[] Blocks =
    [
        new Block.View(1, new BlockKey(new Token(1, 0), 0), 1_700_000_000_123, [1, 2], Key),
        new Block.Open(1, new BlockKey(new Token(2, 0), 0), 5, 1, "anna", Money.Zero, Key),
        new Block.Payment(
            1,
            new BlockKey(new Token(3, 1), 0),
            new Transfer(new TransferId(9), 1, 2, new Money(long.MaxValue), "<ü>", long.MaxValue),
            Outcome.InvalidAmount,
            new OwnerSignature(2, new Signature(Key.X, Key.Y))),
        new Block.Payment(
            1,
            new BlockKey(new Token(3, 1), 1),
            new Transfer(new TransferId(10), 1, 2, new Money(1_205), string.Empty, 7, "invoice-17"),
            Outcome.Success,
            null),
        new Block.KeyChange(1, new BlockKey(new Token(4, 0), 0), 6, 1, Key, new Signature(Key.X, Key.Y)),
    ];

    [Theory]
    [InlineData("")]
    [InlineData("[null]")]
    [InlineData("""[{"id":0,"name":"a","balance":"1.00","publicKey":""}]""")]
    [InlineData("""[{"id":1,"name":null,"balance":"1.00","publicKey":""}]""")]
    [InlineData("""[{"id":1,"name":"a","balance":"much","publicKey":""}]""")]
    [InlineData("""[{"id":1,"name":"a","publicKey":""}]""")]
    public async Task An_account_that_is_none_is_refused_by_name(string answer)
    {
        using IBankApi bank = BankThatAnswers(new StringContent(answer), BankWorld.Patience);

        Func<Task> ask = () => bank.GetAccountsAsync(default);

        (await ask.Should().ThrowAsync<ApiException>()).Which.Type.Should().Be(ProblemTypes.InvalidAnswer);
    }

    [Fact]
    public Task A_body_that_stalls_is_given_up() =>
        RefusesAsync(new StalledContent(), TimeSpan.FromMilliseconds(100), "*did not answer in time*");

    [Fact]
    public Task A_body_that_is_too_long_is_not_read() =>
        RefusesAsync(new StringContent(new string(' ', 1_001)), BankWorld.Patience, "*1000*");

    [Fact]
    public void Blocks_come_back_from_JSON_with_the_same_bytes() => Blocks.Should().AllSatisfy(block =>
    {
        BlockDto dto = BlockJson.From(block, 4, Hash.Empty, block.HashAfter(Hash.Empty), true);
        string json = JsonSerializer.Serialize(dto, WireJson.Default.BlockDto);

        Block again = BlockJson.ToBlock(JsonSerializer.Deserialize(json, WireJson.Default.BlockDto)!);

        again.Canonical.ToArray().Should().Equal(block.Canonical.ToArray());
    });

    [Fact]
    public void Blocks_come_back_from_the_stream_and_a_torn_one_is_refused()
    {
        byte[] bytes = BlockStream.Write(Blocks);

        BlockStream.Read(bytes).Select(block => block.HashAfter(Hash.Empty))
            .Should().Equal(Blocks.Select(block => block.HashAfter(Hash.Empty)));
        ((Action)(() => BlockStream.Read(bytes.AsSpan(0, bytes.Length - 1)))).Should().Throw<FormatFaultException>();
    }

    [Fact]
    public void A_key_comes_back_from_its_text_and_signs_as_before()
    {
        using KeyPair made = KeyPair.Create();
        using KeyPair loaded = KeyPair.Load(made.ExportPem());

        loaded.PublicKey.Should().Be(made.PublicKey);
        new EcdsaP256().Verify(made.PublicKey, Hash.Empty, loaded.Sign(Hash.Empty)).Should().BeTrue();
        ((Action)(() => KeyPair.Load("no key"))).Should().Throw<FormatFaultException>()
            .WithMessage("*not a P-256 private key*");
    }

    [Fact]
    public void A_join_comes_back_as_it_was_asked()
    {
        JoinRequest asked =
            new("anna", Key, 3, 12, "http://127.0.0.1:1", new Checkpoint(1, Hash.Empty, new Signature(Key.X, Key.Y)));
        JoinBody body = JoinBody.Signed(Hash.Empty, asked, _ => new Signature(Key.Y, Key.X));
        string json = JsonSerializer.Serialize(body, WireJson.Default.JoinBody);

        JsonSerializer.Deserialize(json, WireJson.Default.JoinBody)!.ToRequest(out Signature signature).Should()
            .Be(asked);
        signature.Should().Be(new Signature(Key.Y, Key.X));
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("[]")]
    [InlineData("""{"name":null,"publicKey":"","incarnation":1,"endpoint":"","settled":0,"signature":""}""")]
    [InlineData("""{"name":"a","publicKey":"","incarnation":"1","endpoint":"","settled":0,"signature":""}""")]
    public void JSON_of_another_shape_is_refused(string json) =>
        ((Action)(() => JsonSerializer.Deserialize(json, WireJson.Default.JoinBody))).Should().Throw<JsonException>();

    private static IBankApi BankThatAnswers(HttpContent body, TimeSpan timeout)
    {
        WholeAnswerHandler whole = new(maxBytes: 1_000) { InnerHandler = new Answering(body) };
        return Rest.Over<IBankApi>(
            new HttpClient(whole) { BaseAddress = new Uri("http://bank"), Timeout = timeout }, WireJson.Default);
    }

    private static async Task RefusesAsync(HttpContent body, TimeSpan timeout, string message)
    {
        using IBankApi bank = BankThatAnswers(body, timeout);

        Func<Task> ask = () => bank.GetAccountsAsync(default).WaitAsync(BankWorld.Patience);

        await ask.Should().ThrowAsync<HttpRequestException>().WithMessage(message);
    }

    private sealed class Answering(HttpContent body) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken) =>
            Task.FromResult(new HttpResponseMessage { Content = body });
    }

    private sealed class StalledContent : HttpContent
    {
        protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
            SerializeToStreamAsync(stream, context, default);

        protected override Task SerializeToStreamAsync(
            Stream stream, TransportContext? context, CancellationToken cancellationToken) =>
            Task.Delay(Timeout.Infinite, cancellationToken);

        protected override bool TryComputeLength(out long length)
        {
            length = 0;
            return false;
        }
    }
}
