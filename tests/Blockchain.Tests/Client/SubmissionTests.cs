using Blockchain.Client;
using Blockchain.Client.Files;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Tests.Network;

namespace Blockchain.Tests.Client;

/// <summary>Submitting in one visit to the event loop, and the record that a transfer has settled.</summary>
public sealed class SubmissionTests
{
    [Fact]
    public async Task A_caller_hears_of_a_declined_order_its_own_exception_and_a_stopped_client()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        ClientHost alice = await network.MemberAsync("alice");

        await FluentActions.Awaiting(() => SubmitAsync(_ => throw new FormatException()))
            .Should().ThrowAsync<FormatException>();
        (await SubmitAsync(_ => null)).Should().BeNull();
        alice.Service.IsKnownMember.Should().BeTrue();

        await alice.DisposeAsync();
        await FluentActions.Awaiting(() => SubmitAsync(_ => null)).Should().ThrowAsync<OperationCanceledException>();
        alice.Service.IsKnownMember.Should().BeFalse();

        Task<SubmitResult?> SubmitAsync(Func<ClientProcess, PaymentOrder?> decide) =>
            alice.Session.TrySubmitAsync(decide).WaitAsync(SmallNetwork.Patience);
    }

    [Fact]
    public async Task A_settled_intent_is_closed_by_the_next_tick_the_next_transfer_or_the_stop()
    {
        PausableTime time = new();
        await using SmallNetwork network = new();
        await network.StartBankAsync(time);
        await (await network.MemberAsync("bob")).LeaveAsync();
        ClientHost alice = await network.ClientAsync(network.Options("alice"), time);
        await SmallNetwork.UntilAsync(alice, own => own is { Phase: ClientPhase.Member, View.Members.Count: 1 });

        await SmallNetwork.PayAsync(alice, 1, 1);
        await SmallNetwork.UntilAsync(alice, _ => alice.Service.Costs.Flushes > 0 && ReadOpen().Count == 0);

        time.IsPaused = true;
        await SmallNetwork.PayAsync(alice, 1, 2);
        await SmallNetwork.PayAsync(alice, 1, 3);
        await alice.DisposeAsync();
        ReadOpen().Should().BeEmpty();

        IReadOnlyList<Transfer> ReadOpen()
        {
            string log = Path.Combine(ClientFolder.PathOf(network.DataDirectory, "alice"), "intents.log");
            File.Copy(log, log + ".copy", overwrite: true);
            IntentLog.Open(log + ".copy", out IReadOnlyList<Transfer> open).Dispose();
            return open;
        }
    }
}
