using System.Net;
using Blockchain.Client.Application;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Client.Hosting.Prompt;
using Blockchain.Client.Prompt;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Client.Copies;

/// <summary>What <see cref="CopyModelTests"/> leaves out: the real event loop, files and sockets. The club has failed
/// to collect ann's and bob's dues, and is cut off when they pay by hand.</summary>
public sealed class CutOffClubTests : IAsyncLifetime
{
    private SmallNetwork _network = null!;
    private CutProxy _proxy = null!;
    private ClientHost _club = null!;
    private ClientHost _bob = null!;

    private string Folder => ClientFolder.PathOf(_network.DataDirectory, "club");

    public async ValueTask InitializeAsync()
    {
        _network = await SmallNetwork.StartAsync();
        _proxy = new(new(IPAddress.Loopback, 0), new(IPAddress.Loopback, _network.Bank.Address.Port), seed: 1);
        _club = await _network.ClientAsync(_network.Options("club") with { Bank = new($"http://{_proxy.EndPoint}") });
        await _club.ScriptAsync("balance");
        ClientHost ann = await _network.MemberAsync("ann");
        _bob = await _network.MemberAsync("bob");
        foreach (ClientHost payer in new[] { ann, _bob })
        {
            await payer.ScriptAsync("allow club 1");
            await _club.ScriptAsync($"owed; collect {payer.Name} 3 --key {payer.Name}-may", exit: 1);
            await payer.ScriptAsync("allow club 9");
        }

        await _club.ScriptAsync("owed");
        _proxy.Refuse(true);
        _proxy.Cut();
        await SmallNetwork.UntilAsync(_bob, process => process.View!.Members.Count == 2);
        await ann.ScriptAsync("t club 1");
        await _bob.ScriptAsync("t club 3");
    }

    public async ValueTask DisposeAsync()
    {
        await _network.DisposeAsync();
        await _proxy.DisposeAsync();
    }

    [Fact]
    public async Task A_queued_list_loses_only_the_row_that_was_paid_by_hand_which_can_still_be_collected()
    {
        using HttpClient http = Connect();
        Task<HttpResponseMessage> job = http.PostAsJsonAsync("/owed/collect", new { strict = false });
        await ReconnectAsync(pending: 2);

        (await (await job).Content.ReadAsStringAsync()).Should()
            .Match("*SUCCESS*ann has sent you 1.00*HELD*3.00 in all*").And.NotContain("local");
        (await _bob.ScriptAsync("balance")).Should().Contain("7.00");
        (await _club.ScriptAsync("collect --owed bob-may")).Should().Contain("1 SUCCESS");
    }

    [Fact]
    public async Task A_withdrawn_retry_is_explained_to_every_caller_and_is_gone_after_a_restart()
    {
        using HttpClient http = Connect();
        http.DefaultRequestHeaders.Add("Prefer", "wait=0");
        (await http.GetAsync("/owed")).Headers.GetValues("Local-Copy").Should().Equal("stale");
        HttpResponseMessage queued = await http.PostAsJsonAsync(
            "/collections", new { payer = "bob", amount = "3", key = "bob-may", strict = false });
        Task<string> repeated = _club.ScriptAsync("collect bob 3 --key bob-may", exit: 1);
        await ReconnectAsync(pending: 1);

        (await repeated).Should().Contain("bob-may is held");
        (await (await http.GetAsync(queued.Headers.Location)).Content.ReadAsStringAsync()).Should()
            .Match("*404*bob-may is held*");
        await _club.DisposeAsync();
        (await _network.MemberAsync("club")).Session.Unfinished.Should().BeEmpty();
        (await _bob.ScriptAsync("balance")).Should().Contain("7.00");
    }

    [Fact]
    public async Task A_strict_retry_needs_no_bank_if_nothing_is_owed()
    {
        _proxy.Refuse(false);
        await _club.ScriptAsync("owed forgive ann-may; owed paid bob-may");
        _proxy.Refuse(true);
        _proxy.Cut();

        (await _club.ScriptAsync("collect --owed")).Should().ContainAll(OwedText.Nothing, "local copy");
    }

    [Fact]
    public async Task A_strict_retry_chooses_its_rows_after_it_has_waited()
    {
        await _bob.ScriptAsync("owed pay club bob-may --allow-similar");
        (BatchOrder? order, CopyState copy) =
            await _club.Application.RunAsync(Requirement.Retry, default, PlanAsync, _ => null);

        order!.Rows.Select(row => row.Order!.Key).Should().Equal("ann-may");
        copy.Should().Be(CopyState.Current);

        async Task<BatchOrder?> PlanAsync(Operation op)
        {
            Task<BatchOrder?> planning = op.PlanRetryAsync(key: null, dryRun: false, isStrict: true);
            _proxy.Refuse(false);
            return await planning;
        }
    }

    [Fact]
    public async Task Quitting_with_a_queued_retry_warns_that_it_will_not_be_checked_again()
    {
        List<string> lines = [];
        ClientApplication app = _club.Application;
        Order retry = MoneyOrder.Collection("bob", "3") with { Key = "bob-may", IsStrict = false };
        await app.PlaceAsync(retry, app.Wait(null, TimeSpan.Zero));

        await new Farewell(_club.Session, TimeProvider.System, lines.Add).TellAsync();

        string.Concat(lines).Should().Match("*when you restart club*even if it was paid by hand*");
    }

    [Fact]
    public async Task Catching_up_without_a_join_clears_a_mark_whose_target_the_bank_will_not_reach()
    {
        await _club.DisposeAsync();
        new DownloadMark(0, 9_000).Write(Folder);
        ClientHost reader = await _network.ClientAsync(_network.Options("club") with { JoinOnDemand = true });

        (await reader.ScriptAsync("statement")).Should().Contain("14.00").And.NotContain("incomplete");

        reader.Service.HasSentJoin.Should().BeFalse();
        DownloadMark.Read(Folder).Should().BeNull();
    }

    private HttpClient Connect()
    {
        HttpClient http = new() { BaseAddress = _club.Address };
        http.DefaultRequestHeaders.Authorization = new("Bearer", File.ReadAllLines(Path.Combine(Folder, "token"))[0]);
        return http;
    }

    private async Task ReconnectAsync(int pending)
    {
        await SmallNetwork.UntilAsync(_club, process => process.Pending.Count == pending);
        _proxy.Refuse(false);
    }
}
