using System.Net;
using Blockchain.Client.Application;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;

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

        Task<SubmitResult?> SubmitAsync(Func<ClientProcess, Transfer?> decide) =>
            alice.Session.TrySubmitAsync(decide).WaitAsync(SmallNetwork.Patience);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_client_that_is_leaving_answers_503(bool holdsLock)
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        await network.MemberAsync("bob");
        ClientHost alice = await network.ClientAsync(network.Options("alice") with { Hold = TimeSpan.FromMinutes(1) });
        await SmallNetwork.UntilAsync(alice, own => own.Phase == ClientPhase.Member);
        if (holdsLock)
        {
            await alice.Session.SubmitAsync(1, new Money(1), "");
            await SmallNetwork.UntilAsync(alice, own => own.InCriticalSection);
        }

        // Without an answer, the request would hold up the stop until the server cut it off.
        await alice.Service.LeaveAsync();
        using HttpClient http = new() { BaseAddress = alice.Address, Timeout = BankWait.Patience / 2 };
        http.DefaultRequestHeaders.Authorization =
            new("Bearer", File.ReadAllText(Path.Combine(network.DataDirectory, "clients", "alice", "token")).Trim());

        (await http.PostAsJsonAsync("/transfers", new { to = "bob", amount = "1.00", key = "k" }))
            .StatusCode.Should().Be(HttpStatusCode.ServiceUnavailable);
    }
}
