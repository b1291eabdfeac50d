using System.Text.Json;
using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Client.Hosting;
using Blockchain.Client.Links;
using Blockchain.Client.Prompt;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;
using Blockchain.Tests.Client;
using Microsoft.Extensions.DependencyInjection;

namespace Blockchain.Tests.Scenarios.Operations;

/// <summary><c>why</c> and <c>admin status</c> name a member that is being ignored, and say why.</summary>
public sealed class IgnoredPeerTests : IAsyncLifetime
{
    private const string Reason = "its clock says 4611686018427387904, impossibly far ahead of *";
    private const string Json = $$"""*"ignored":[{"id":2,"name":"bob","reason":"{{Reason}}"}]*""";

    private Site _site = null!;
    private ClientHost _alice = null!;
    private ClientHost _bob = null!;

    public async ValueTask InitializeAsync()
    {
        _site = await Site.StartAsync();
        _alice = await _site.MemberAsync("alice");
        _bob = await _site.MemberAsync("bob");
        await SmallNetwork.UntilAsync(_alice, process => process is { IsReady: true, View.Members.Count: 2 });
        int epoch = await _alice.Service.ReadAsync(process => process.View!.Epoch);
        ClientInput fault = new ClientInput.FromPeer(new Frame(epoch, 2, 1, 0, 0, 1L << 62, PeerMessage.Ack.Instance));
        await PostAsync(fault);
        await PostAsync(fault);
    }

    public ValueTask DisposeAsync() => _site.DisposeAsync();

    [Fact]
    public async Task Why_names_the_ignored_member_until_a_restart_makes_a_new_view()
    {
        Reply idle = await WhyAsync();
        await _alice.Service.SubmitAsync(2, new Blockchain.Core.Ledger.Money(1), "");
        await SmallNetwork.UntilAsync(_alice, process => process.Unheard.Contains(2));
        Reply waiting = await WhyAsync();

        foreach (Reply reply in (Reply[])[idle, waiting])
        {
            reply.Lines.Should().ContainSingle(line => line.Contains("ignoring", StringComparison.Ordinal))
                .Which.Should().Match($"ignoring bob until the next view, because {Reason}");
            JsonSerializer.Serialize((WhyAnswer)reply.Json, WireJson.Default.WhyAnswer).Should().Match(Json);
        }

        await Site.QuitAsync(_bob);
        await _site.MemberAsync("bob");
        await SmallNetwork.UntilAsync(_alice, process => process.Pending.Count == 0);
        JsonSerializer.Serialize((WhyAnswer)(await WhyAsync()).Json, WireJson.Default.WhyAnswer)
            .Should().NotContain("ignored");
    }

    [Fact]
    public async Task Status_says_who_ignores_whom()
    {
        await _site.StatusAsync(status => status.Accounts[0].Ignored is not null);

        AdminReply reply = await _site.AdminAsync("status");

        reply.Lines.Should().ContainMatch($"warning    alice is ignoring bob until the next view, because {Reason}");
        string[] accounts =
        [
            .. ((BankStatusDto)reply.Json).Accounts.Select(
                account => JsonSerializer.Serialize(account, JsonSerializerOptions.Web)),
        ];
        accounts[0].Should().Match(Json);
        accounts[1].Should().NotContain("ignored");
    }

    private Task PostAsync(ClientInput input) =>
        _alice.Running.Services.GetRequiredService<Inbox>().PostAsync(input, default).AsTask();

    private Task<Reply> WhyAsync() =>
        new CommandRunner(_alice.Session, TimeProvider.System)
            .RunAsync(CommandParser.Parse("why")[0].Command!, default);
}
