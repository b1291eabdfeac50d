using System.Net;
using System.Net.Sockets;
using System.Text;
using Blockchain.Cli.Treasurer;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Time.Testing;

namespace Blockchain.Tests.Treasurer;

public sealed class TreasurerAccessTests
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private static readonly string OtherKey = new('b', 64);

    private static readonly string[] Routes =
    [
        "GET /page/state", "POST /page/finalize", "POST /page/deposit", "POST /page/download", "GET /page/progress",
        "POST /page/import", "POST /page/link", "POST /page/reinvite", "POST /page/limit", "POST /page/close",
        "POST /page/revoke",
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

        desk.Access.Revoke().Should().BeTrue();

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
        access.Admits(OtherKey).Should().BeTrue();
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
    public async Task An_oversized_file_is_refused_before_it_is_sent()
    {
        await using Desk desk = await Desk.StartAsync(members: null);
        using TcpClient socket = new();
        await socket.ConnectAsync(IPAddress.Loopback, new Uri(desk.Server.App.Urls.Single()).Port);

        await socket.GetStream().WriteAsync(Encoding.ASCII.GetBytes(
            $"POST /page/download HTTP/1.1\r\nHost: treasurer.test\r\nAuthorization: Bearer {desk.Key}\r\n"
                + $"Content-Type: application/json\r\nContent-Length: {ListFile.MaxBytes / 2 * 3}\r\n\r\n"));

        (await new StreamReader(socket.GetStream()).ReadLineAsync().WaitAsync(Client.SmallNetwork.Patience))
            .Should().Contain(" 413 ");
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
