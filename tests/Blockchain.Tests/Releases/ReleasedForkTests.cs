using System.Text.Json.Nodes;
using Blockchain.Bank.Contracts;
using Blockchain.Client;
using Blockchain.Client.Hosting;
using Blockchain.Core.Audit;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Releases;

/// <summary>A fork as 0.6.0 stored it, before and after <c>admin resolve</c>.</summary>
[Slow]
public sealed class ReleasedForkTests
{
    private const string Held = "alice pays dave 3.33: HELD";
    private static readonly Release Release = new("0.6.0");

    [Fact]
    public async Task An_alarm_lasts_until_it_is_resolved_with_its_stored_report()
    {
        await using Site site = await StartAsync("alarm.tar.gz");
        (await site.StatusAsync()).State.Should().Be(BankStates.Alarm);

        ForkDto fork = await AlarmTests.ResolveAsync(site, $"{Release.Expected("alarm.tar.gz")["fork"]}", "--yes");

        fork.Sides!.OnlyClient.Should().Contain(entry => entry.Text.Contains("alice pays carol 2.50"));
        (await (await RejoinAsync(site, "alice")).ScriptAsync("queue; t bob 0.20")).Should().Contain(Held);
        (await site.BalancesAsync()).Should().Be("alice 29.00, bob 10.35, carol 10.00, erin 10.65");
    }

    [Fact]
    public async Task A_resolved_fork_stays_resolved_and_keeps_its_evidence_and_held_transfer()
    {
        await using Site site = await StartAsync("fork.tar.gz");

        await Site.EndOfAsync(await site.ClientAsync("carol"));
        (await (await site.ClientAsync("alice")).ScriptAsync("queue; t bob 0.05")).Should().Contain(Held);
        await (await RejoinAsync(site, "carol")).ScriptAsync("t bob 1");

        (await site.BalancesAsync()).Should().Be("alice 29.00, bob 11.35, carol 9.00, erin 10.65");
        JsonNode evidence = Release.Expected("fork.tar.gz")["evidence"]!;
        AuditReport report = await ReleasedLedgerTests.Source(site.PathOf($"{evidence["path"]}"))
            .AuditAsync(new ParallelAudit(), default);
        (report.Holds, $"{report.Head}").Should().Be((true, $"{evidence["head"]}"));
    }

    private static async Task<Site> StartAsync(string archive)
    {
        Site site = new();
        Release.Unpack(archive, site.Data);
        await ReleasedLedgerTests.ShouldMatchAsync(site.Folder.Path, Release.Expected(archive));
        await site.StartBankAsync();
        return site;
    }

    internal static async Task<ClientHost> RejoinAsync(Site site, string name)
    {
        using (Rejoin rejoin = await Rejoin.InspectAsync(site.Data, name, site.Invitation, default))
        {
            await rejoin.AcceptAsync(default);
        }

        return await site.ClientAsync(name);
    }
}
