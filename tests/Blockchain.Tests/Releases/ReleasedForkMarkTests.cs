using System.Text.Json.Nodes;
using Blockchain.Bank.Contracts;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Client;
using Blockchain.Tests.Client.Terminal;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Releases;

/// <summary>A client of 0.8.0 that stopped on a fork, because a restore had lost its payment.</summary>
public sealed class ReleasedForkMarkTests : IAsyncLifetime
{
    private const string Retry = "t bob 2.50 lost --key lost-1";
    private static readonly Release Release = new("0.8.0");
    private readonly JsonNode _expected = Release.Expected("forked.tar.gz");
    private readonly Site _site = new();

    public async ValueTask InitializeAsync()
    {
        Release.Unpack("forked.tar.gz", _site.Data);
        await ReleasedLedgerTests.ShouldMatchAsync(_site.Folder.Path, _expected);
        await _site.StartBankAsync();
    }

    public async ValueTask DisposeAsync() => await _site.DisposeAsync();

    [Fact]
    public async Task The_lost_payment_is_not_reported_as_paid_while_the_bank_is_down()
    {
        await _site.StopBankAsync();
        ClientOptions options = new() { Bank = _site.Invitation, Name = "alice", DataDirectory = _site.Data };
        await using ClientHost alice = await ClientHost.StartAsync(options, null, default, new FastClock());
        using StringReader input = new(Retry);
        using StringWriter output = new();

        int exit = await new ScriptSession(alice.Session, input, output, output, new(false, false), new FastClock())
            .RunAsync(default).WaitAsync(SmallNetwork.Patience);

        $"{exit} {output}".Should().StartWith("3 ").And.NotContain("SUCCESS");
    }

    [Fact]
    public async Task The_lost_payment_is_paid_once_after_resolve_and_rejoin()
    {
        (await _site.StatusAsync()).State.Should().Be(BankStates.Alarm);
        ForkDto fork = await AlarmTests.ResolveAsync(_site, $"{_expected["fork"]}", "--yes");

        // alice has no checkpoint that covers the payment.
        fork.Sides!.Unconfirmed.Should().ContainSingle().Which.Text.Should().Be($"{_expected["onlyClient"]![0]}");

        ClientHost alice = await ReleasedForkTests.RejoinAsync(_site, "alice");
        await alice.ScriptAsync($"{Retry}; {Retry}");

        (await _site.BalancesAsync()).Should().Be("bob 12.75, alice 7.25");
        File.Exists(_site.PathOf("clients/alice/forked")).Should().BeFalse();
    }
}
