using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.RegularExpressions;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Treasurer;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Time.Testing;

namespace Blockchain.Tests.Bank.Treasurer;

public sealed class TreasurerAccessTests
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private static readonly string OtherKey = new('b', 64);

    private static readonly string[] Routes =
    [
        "GET /page/state", "POST /page/finalize", "POST /page/deposit", "POST /page/download", "GET /page/progress",
        "POST /page/import", "POST /page/link", "POST /page/reinvite", "POST /page/limit", "POST /page/close",
        "POST /page/revoke", "POST /page/statement", "POST /page/payers",
    ];

    [Fact]
    public async Task No_route_answers_without_the_current_key_or_to_another_site()
    {
        await using Desk desk = await Desk.StartAsync(members: null);
        await ExpectAsync(desk, 401, key: "");
        await ExpectAsync(desk, 401, OtherKey);
        await ExpectAsync(desk, 401, desk.Invitation);
        await ExpectAsync(desk, 421, change: request => request.Headers.Host = "bank.test");
        await ExpectAsync(desk, 403, change: request =>
        {
            request.Headers.Remove("Origin");
            request.Headers.Add("Origin", "https://bank.test");
        });
        (await desk.SendAsync("GET /page/state")).Status.Should().Be(HttpStatusCode.OK);

        desk.Access.Revoke(TreasurerAccess.DefaultName);

        await ExpectAsync(desk, 401);
        (await desk.SignInAsync(desk.Invitation, desk.Key)).Should().Be(HttpStatusCode.Unauthorized);
    }

    [Slow]
    [Fact]
    public async Task A_link_signs_in_one_browser_and_a_new_link_ends_that()
    {
        await using Desk desk = await Desk.StartAsync(members: null);
        string used = desk.Invitation;

        (await desk.SignInAsync(used, OtherKey)).Should().Be(HttpStatusCode.Unauthorized);
        (await desk.SignInAsync(used, desk.Key)).Should().Be(HttpStatusCode.NoContent, "the reply may have been lost");
        string next = desk.Invite();

        await ExpectAsync(desk, 401);
        (await desk.SignInAsync(next, "short")).Should().Be(HttpStatusCode.Unauthorized);
        (await desk.SignInAsync(next, OtherKey)).Should().Be(HttpStatusCode.NoContent);
        foreach (string file in Directory.GetFiles(desk.Folder, "*.json"))
        {
            (await File.ReadAllTextAsync(file)).Should().NotContainAny(next, OtherKey);
            (OperatingSystem.IsWindows() || File.GetUnixFileMode(file) == OwnerOnly).Should().BeTrue(file);
        }

        Directory.GetFiles((await desk.Site.BackupAsync()).Path).Select(Path.GetFileName)
            .Should().NotContain(["key.json", "invitation.json"]);
    }

    [Slow]
    [Fact]
    public async Task A_request_whose_body_arrives_after_a_revocation_books_nothing()
    {
        await using Desk desk = await Desk.StartAsync();
        long blocks = desk.Site.Bank.Blocks;
        const string Body = """{"account":"ann","amount":"50","shown":"0.00"}""";
        using StreamReader answer = await StartPostAsync(desk, "limit", desk.Key, Body.Length);
        (await ReadStatusAsync(answer)).Should().Contain(" 100 ", "the key has been accepted");

        desk.Access.Revoke(TreasurerAccess.DefaultName);
        await answer.BaseStream.WriteAsync(Encoding.ASCII.GetBytes(Body));

        (await ReadStatusAsync(answer)).Should().Contain(" 401 ");
        desk.Site.Bank.Blocks.Should().Be(blocks);
    }

    [Fact]
    public async Task Without_a_proxy_only_the_key_of_this_run_is_admitted()
    {
        await using Desk desk = await Desk.StartAsync(members: null);

        await desk.RestartAsync(isBehindProxy: false);

        await ExpectAsync(desk, 401, key: "");
        await ExpectAsync(desk, 401, desk.Key);
        (await desk.SendAsync("POST /page/key", key: OtherKey)).Status.Should().Be(HttpStatusCode.Unauthorized);
        (await desk.SignInAsync(desk.Invitation, desk.Key)).Should().Be(HttpStatusCode.Unauthorized);
        string key = Regex.Match(desk.Server.Address.Fragment, @"\w+$").Value;
        (await desk.SendAsync("GET /page/state", key: key)).Status.Should().Be(HttpStatusCode.OK);
    }

    [Slow]
    [Fact]
    public async Task A_caller_can_fill_neither_the_log_nor_the_remembered_payers()
    {
        await using Desk desk = await Desk.StartAsync();
        const string Download = "Date,IBAN,Amount\n2026-05-03,DE1,30\n";

        await ExpectAsync(desk, 401, OtherKey);
        await desk.RefuseAsync("link", new LinkRequest(new string('x', 1_000)));
        await desk.RefuseAsync("download", Desk.Download(Download, (new string('x', 1_000_001), "ann")));
        await desk.RefuseAsync("download", Desk.Download(Download, ("DE1", "ann\nforged")));
        await desk.RefuseAsync("link", new LinkRequest("ann\nforged"));
        await desk.BookAsync(Desk.Download(Download, ("DE1", "ann")));
        await desk.RestartAsync();

        string[] log = await File.ReadAllLinesAsync(Path.Combine(desk.Folder, "treasurer.log"));
        log.Count(line => line.Contains("no valid key")).Should().BeInRange(1, 2);
        log.Should().OnlyContain(line => line.Length < 900 && !line.Contains("DE1") && !line.StartsWith("forged"))
            .And.ContainMatch("*payers or rows, for ann*").And.ContainMatch("*depositing 30.00 from*");
    }

    [Theory]
    [InlineData("GET", ITreasurerApi.Link)]
    [InlineData("GET", ITreasurerApi.Money)]
    [InlineData("POST", ITreasurerApi.Members)]
    [InlineData("POST", ITreasurerApi.Import)]
    public async Task The_banks_routes_for_the_page_need_the_admin_credential(string method, string route)
    {
        await using Scenarios.Operations.Site site = await Scenarios.Operations.Site.StartAsync();
        using HttpClient http = Rest.Connect(site.Invitation!, self: null);
        using HttpRequestMessage request = new(new HttpMethod(method), route);

        (await http.SendAsync(request)).StatusCode.Should().Be(HttpStatusCode.Forbidden);
    }

    [Fact]
    public async Task Several_treasurers_are_signed_in_and_the_log_says_who_acted()
    {
        await using Desk desk = await Desk.StartAsync();
        string first = desk.Key;
        (await desk.SignInAsync(desk.Access.Invite("jo.b")[^64..], OtherKey)).Should().Be(HttpStatusCode.NoContent);

        await desk.BookAsync(Desk.Download("Date,IBAN,Amount\n2026-05-03,DE1,30\n", ("DE1", "ann")));
        desk.Key = OtherKey;
        await desk.BookAsync(Desk.Download("Date,IBAN,Amount\n2026-05-04,DE2,40\n", ("DE2", "bob")));
        desk.Access.Invite("jo.b");

        await ExpectAsync(desk, 401);
        await File.WriteAllTextAsync(Path.Combine(desk.Folder, "invitation.jo.b.json"), "{");
        (await desk.SendAsync("GET /page/state", key: first)).Status.Should().Be(HttpStatusCode.OK);
        await desk.RestartAsync();
        (await File.ReadAllLinesAsync(Path.Combine(desk.Folder, "treasurer.log"))).Should()
            .ContainMatch("*The treasurer jo.b signed in*").And.ContainMatch("*The treasurer jo.b *depositing 40.00*")
            .And.ContainMatch("*depositing 30.00*").And.NotContainMatch("*jo.b *depositing 30.00*");
    }

    [Fact]
    public async Task While_a_file_is_damaged_wrong_keys_are_refused_as_usual_and_the_log_names_it_once_a_minute()
    {
        await using Desk desk = await Desk.StartAsync(members: null);
        await File.WriteAllTextAsync(Path.Combine(desk.Folder, "invitation.jo.json"), "{");

        await ExpectAsync(desk, 401, OtherKey);
        (await desk.SignInAsync(OtherKey, OtherKey)).Should().Be(HttpStatusCode.Unauthorized);
        (await desk.SignInAsync(desk.Access.Invite("kim")[^64..], OtherKey)).Should().Be(HttpStatusCode.NoContent);

        await desk.RestartAsync();
        (await File.ReadAllLinesAsync(Path.Combine(desk.Folder, "treasurer.log")))
            .Count(line => line.Contains("invitation.jo.json is damaged")).Should().BeInRange(1, 2);
    }

    [Fact]
    public async Task A_key_is_registered_under_one_name()
    {
        await using Desk desk = await Desk.StartAsync(members: null);
        string link = desk.Access.Invite("jo")[^64..];

        (await desk.SignInAsync(link, desk.Key)).Should().Be(HttpStatusCode.Unauthorized);

        desk.Access.FindHolder(desk.Key).Should().Be(TreasurerAccess.DefaultName);
        (await desk.SignInAsync(link, OtherKey)).Should().Be(HttpStatusCode.NoContent, "the link is still unused");
    }

    [Fact]
    public void A_link_expires_after_seven_days_but_a_sign_in_does_not()
    {
        using TemporaryFolder folder = new();
        FakeTimeProvider time = new();
        TreasurerAccess access = new(folder.Path, time);
        access.Publish(new Uri(Desk.Origin));
        string late = access.Invite()[^64..];
        time.Advance(TimeSpan.FromDays(7));

        access.SignIn(late, OtherKey).Should().BeFalse();
        access.SignIn(access.Invite()[^64..], OtherKey).Should().BeTrue();
        time.Advance(TimeSpan.FromDays(700));
        access.FindHolder(OtherKey).Should().Be("treasurer");
    }

    [Slow]
    [Fact]
    public async Task The_key_reaches_no_other_command_and_no_file()
    {
        await using Desk desk = await Desk.StartAsync();
        string secret = desk.Site.Folder.Key;
        long blocks = desk.Site.Bank.Blocks;

        ((IEndpointRouteBuilder)desk.Server.App).DataSources.SelectMany(source => source.Endpoints)
            .Cast<RouteEndpoint>().SelectMany(
                each => each.Metadata.GetMetadata<HttpMethodMetadata>()!.HttpMethods,
                (each, method) => $"{method} {each.RoutePattern.RawText}")
            .Should().BeEquivalentTo([.. Routes, "GET /", "POST /page/sign-in"]);
        foreach (string request in (string[])
            ["GET /admin/snapshot", "POST /admin/release", "GET /index.html", "GET /%2e%2e/bank/bank.key"])
        {
            (await desk.SendAsync(request)).Status.Should().Be(HttpStatusCode.NotFound, request);
        }

        foreach (string name in (string[])[secret, "../bank", "ann&suspended=true", "--yes"])
        {
            string[] answers =
            [
                await desk.RefuseAsync("link", new LinkRequest(name)),
                await desk.RefuseAsync("reinvite", new ReinviteRequest(name, "")),
                await desk.RefuseAsync("close", new CloseRequest(name, [])),
                await desk.RefuseAsync("deposit", new DepositOrder(Guid.NewGuid(), name, "1", "2026-01-01", "", [])),
                await desk.RefuseAsync("import", new { file = name, columns = (string?)null, reviewed = "" }),
                await desk.RefuseAsync("finalize", new FinalizeRequest("2026-01-01", Zone: name)),
            ];
            answers.Should().NotContain(answer => answer.Contains("PRIVATE") || answer.Contains("claim:"));
        }

        desk.Site.Bank.Blocks.Should().Be(blocks);
    }

    [Slow]
    [Fact]
    public async Task Wrong_keys_are_rate_limited_without_locking_the_treasurer_out()
    {
        await using Desk desk = await Desk.StartAsync(members: null);
        List<HttpStatusCode> answers = [];

        while (answers.Count < 20 * StrangerLimits.Requests && !answers.Contains(HttpStatusCode.TooManyRequests))
        {
            answers.Add((await desk.SendAsync("GET /page/progress", key: OtherKey)).Status);
        }

        answers[^1].Should().Be(HttpStatusCode.TooManyRequests);
        (await desk.SendAsync("GET /page/progress")).Status.Should().Be(HttpStatusCode.OK);
    }

    [Slow]
    [Fact]
    public async Task A_file_is_refused_before_it_is_sent_if_it_is_oversized_or_has_no_key()
    {
        await using Desk desk = await Desk.StartAsync(members: null);

        using StreamReader large = await StartPostAsync(desk, "download", desk.Key, ListFile.MaxBytes / 2 * 3);
        using StreamReader foreign = await StartPostAsync(desk, "download", OtherKey, ListFile.MaxBytes);

        (await ReadStatusAsync(large)).Should().Contain(" 413 ");
        (await ReadStatusAsync(foreign)).Should().Contain(" 401 ");
    }

    /// <summary>Sends the headers, and asks whether to send the body.</summary>
    private static async Task<StreamReader> StartPostAsync(Desk desk, string route, string key, int length)
    {
        Socket socket = new(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(IPAddress.Loopback, new Uri(desk.Server.App.Urls.Single()).Port);
        await socket.SendAsync(Encoding.ASCII.GetBytes(
            $"POST /page/{route} HTTP/1.1\r\nHost: treasurer.test\r\nAuthorization: Bearer {key}\r\n"
                + $"Expect: 100-continue\r\nContent-Type: application/json\r\nContent-Length: {length}\r\n\r\n"));
        return new StreamReader(new NetworkStream(socket, ownsSocket: true));
    }

    private static async Task<string?> ReadStatusAsync(StreamReader answer)
    {
        string? line = await answer.ReadLineAsync().WaitAsync(Client.SmallNetwork.Patience);
        return line == "" ? await ReadStatusAsync(answer) : line;
    }

    private static async Task ExpectAsync(
        Desk desk, int status, string? key = null, Action<HttpRequestMessage>? change = null)
    {
        foreach (string route in Routes)
        {
            ((int)(await desk.SendAsync(route, new { }, key, change)).Status).Should().Be(status, route);
        }
    }
}
