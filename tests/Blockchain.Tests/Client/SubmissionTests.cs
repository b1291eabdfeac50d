using Blockchain.Client;
using Blockchain.Client.Service;
using Blockchain.Core.Protocol;

namespace Blockchain.Tests.Client;

/// <summary>Submitting in one visit to the event loop.</summary>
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
}
