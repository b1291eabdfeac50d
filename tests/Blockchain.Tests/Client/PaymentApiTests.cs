using System.Net;
using System.Net.Sockets;
using System.Text;
using Blockchain.Client.Hosting;
using Blockchain.Core.Protocol.Client;
using Blockchain.Payments;

namespace Blockchain.Tests.Client;

/// <summary>Payments by programs, through a client that is open.</summary>
public sealed class PaymentApiTests
{
    // These lines stand in the package's README, but for names that are another's here.
    private const string Example = """
        using IPaymentApi alice = PaymentApi.Connect("http://127.0.0.1:8101", "clients/alice");

        Payment rent = await alice.PayAsync(new PaymentRequest("bob", "5.00", "rent"), key: "rent-2026-05");
        Console.WriteLine($"{rent.Status} in block {rent.Block}");

        Payment again = await alice.PayAsync(new PaymentRequest("bob", "5.00", "rent"), key: "rent-2026-05");
        """;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_example_of_the_readme_pays_once(bool tls)
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync(tls);
        ClientHost client = await TwoAsync(network);
        string folder = Path.Combine(network.DataDirectory, "clients", "alice");

        using IPaymentApi alice = PaymentApi.Connect(client.Address.ToString(), folder);

        Payment rent = await alice.PayAsync(new PaymentRequest("bob", "5.00", "rent"), key: "rent-2026-05");
        string written = $"{rent.Status} in block {rent.Block}";

        Payment again = await alice.PayAsync(new PaymentRequest("bob", "5.00", "rent"), key: "rent-2026-05");

        written.Should().MatchRegex("^SUCCESS in block [0-9]+$");
        again.Should().Be(rent).And.Be(await alice.GetAsync(rent.Id));
        (rent.From, rent.To, rent.Amount, rent.Memo, rent.Key).Should().Be((1, 2, "5.00", "rent", "rent-2026-05"));
        string readme = await File.ReadAllTextAsync(
            Repository.PathOf("src", "Blockchain.Payments", "README.md"));
        readme.ReplaceLineEndings("\n").Should().Contain(Example.ReplaceLineEndings("\n"));
        if (!OperatingSystem.IsWindows())
        {
            File.GetUnixFileMode(Path.Combine(folder, "token"))
                .Should().Be(UnixFileMode.UserRead | UnixFileMode.UserWrite);
        }
    }

    [Fact]
    public async Task What_cannot_be_paid_is_refused_with_the_reason_and_nobody_pays_without_the_token()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        ClientHost client = await TwoAsync(network);
        string token = (await File.ReadAllTextAsync(
            Path.Combine(network.DataDirectory, "clients", "alice", "token"))).Trim();

        await AnswersAsync("wrong", """{"to":"bob","amount":"1"}""", 401, "file 'token'");
        await AnswersAsync(token, """{"to":"bob","amount":1}""", 400, "must be a string");
        await AnswersAsync(token, """{"to":"bob"}""", 400, "are required");
        await AnswersAsync(token, string.Empty, 400, "not a valid JSON");
        await AnswersAsync(token, """{"to":"bob","amount":"-1"}""", 400, "must be positive, not -1");
        await AnswersAsync(token, """{"to":"nobody","amount":"1"}""", 422, "there is no account named nobody");
        await AnswersAsync(token, """{"to":"2","amount":"1"}""", 200, "\"status\":\"SUCCESS\"");
        await AnswersAsync(token, """{"to":"2","amount":"2"}""", 422, "payment-key-used");
        await AnswersAsync(token, """{"to":"2","amount":"2"}""", 422, "payment-key-used", key: "\"key\"");
        await AnswersAsync(token, """{"to":"2","amount":"99"}""", 200, "INSUFFICIENT_FUNDS", key: "other");

        async Task AnswersAsync(string bearer, string body, int status, string words, string key = "key")
        {
            using HttpClient http = new() { BaseAddress = client.Address };
            using HttpRequestMessage request = new(HttpMethod.Post, "/transfers")
            {
                Content = new StringContent(body, Encoding.UTF8, "application/json"),
                Headers = { { "Authorization", $"Bearer {bearer}" }, { "Idempotency-Key", key } },
            };
            using HttpResponseMessage answer = await http.SendAsync(request);
            string text = WebUtility.HtmlDecode(await answer.Content.ReadAsStringAsync()).Replace("\\u0027", "'");
            text.Should().Contain(words);
            ((int)answer.StatusCode).Should().Be(status, text);
        }
    }

    [Fact]
    public async Task An_answer_without_an_end_is_given_up()
    {
        using TemporaryFolder folder = new();
        await File.WriteAllTextAsync(Path.Combine(folder.Path, "token"), "token");
        using TcpListener endless = new(IPAddress.Loopback, 0);
        endless.Start();
        Task answering = AnswerAsync(endless);
        using IPaymentApi api = PaymentApi.Connect($"http://{endless.LocalEndpoint}", folder.Path);

        Func<Task> ask = () => api.GetAsync("1").WaitAsync(SmallNetwork.Patience);

        (await ask.Should().ThrowAsync<Exception>()).Which.ToString().Should().Contain("maximum buffer size");
        await answering.WaitAsync(SmallNetwork.Patience);
    }

    /// <summary>Answers until nobody listens.</summary>
    private static async Task AnswerAsync(TcpListener listener)
    {
        using TcpClient caller = await listener.AcceptTcpClientAsync();
        NetworkStream stream = caller.GetStream();
        try
        {
            await stream.WriteAsync("HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n\r\n"u8.ToArray());
            while (true)
            {
                await stream.WriteAsync(new byte[1 << 16]);
            }
        }
        catch (IOException)
        {
            // The caller has had enough.
        }
    }

    private static async Task<ClientHost> TwoAsync(SmallNetwork network)
    {
        ClientHost alice = await network.MemberAsync("alice");
        await network.MemberAsync("bob");
        await SmallNetwork.UntilAsync(
            alice, process => process.Phase == ClientPhase.Member && process.Ledger.Accounts.Count == 2);
        return alice;
    }
}
