using Blockchain.Client.Application;
using Blockchain.Client.Hosting.Prompt;
using Blockchain.Core.Protocol;
using Blockchain.Tests.Client.Terminal;
using Blockchain.Tests.Core.Network;
using Microsoft.Extensions.Time.Testing;

namespace Blockchain.Tests.Client;

/// <summary>Time stands still here unless a test moves it, so only an event can end a wait.</summary>
public sealed class LookoutTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);
    private readonly FakeTimeProvider _time = new();
    private readonly TestNetwork _network = new();

    [Fact]
    public async Task A_command_goes_ahead_as_soon_as_its_client_has_joined()
    {
        _network.Kill(1);
        _network.Restart(1);
        FakeSession session = new(_network, 1);
        Task<Rejection?> ready = new BankWait(session, _time, null).ReadyAsync(Needs.Membership, default);
        ready.IsCompleted.Should().BeFalse();

        session.Release();

        (await ready.WaitAsync(Patience)).Should().BeNull();
    }

    [Fact]
    public async Task A_client_leaves_as_soon_as_its_last_transfer_has_settled()
    {
        FakeSession session = new(_network, 1) { Holds = true };
        _network.Pay(1, 2, "1");
        Task farewell = new Farewell(session, _time, _ => { }).WaitAsync();
        farewell.IsCompleted.Should().BeFalse();

        session.Release();

        await farewell.WaitAsync(Patience);
    }

    [Fact]
    public async Task News_ends_one_pause_and_a_stopped_client_ends_none()
    {
        FakeSession session = new(_network, 1);
        using Lookout lookout = new(session, _time, Lookout.IsJoin);
        session.Happen(new ClientEvent.Following(1));
        await lookout.PauseAsync(Patience, default).WaitAsync(Patience);

        session.Stop();
        Task pause = lookout.PauseAsync(Patience, default);
        pause.IsCompleted.Should().BeFalse();

        _time.Advance(Patience);
        await pause.WaitAsync(Patience);
    }
}
