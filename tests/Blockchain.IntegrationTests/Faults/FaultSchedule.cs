using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Faults;

/// <summary>Draws faults from a seed, and injects them into a network whose clients are behind proxies.</summary>
internal sealed class FaultSchedule(FaultNetwork network, Random random)
{
    private static readonly TimeSpan Outage = TimeSpan.FromSeconds(1);

    /// <summary>Every kind in turn, in an order of the seed, so that a short run has them all.
    /// BLOCKCHAIN_FAULT_KINDS replaces the kinds.</summary>
    public IEnumerable<FaultKind> Plan(int rounds, params FaultKind[] usual)
    {
        FaultKind[] kinds = Environment.GetEnvironmentVariable("BLOCKCHAIN_FAULT_KINDS") is { Length: > 0 } list
            ? [.. list.Split(',').Select(name => Enum.Parse<FaultKind>(name, ignoreCase: true))]
            : [.. usual];
        for (int i = 0; i < rounds; i++)
        {
            if (i % kinds.Length == 0)
            {
                random.Shuffle(kinds);
            }

            yield return kinds[i % kinds.Length];
        }
    }

    /// <summary>Injects one fault, which strikes the bank or a random client.</summary>
    /// <param name="recovered">Waits until the load goes on. A delay lasts that long.</param>
    public async Task RunAsync(FaultKind kind, Func<Task> recovered)
    {
        Member member = network.Members[random.Next(network.Members.Count)];
        await InjectAsync(kind, member);
        await recovered();
        member.BankProxy!.Delay(TimeSpan.Zero);
        member.PeerProxy?.Delay(TimeSpan.Zero);
    }

    private async Task InjectAsync(FaultKind kind, Member member)
    {
        switch (kind)
        {
            case FaultKind.KillBank:
                await network.KillBankAsync();
                await network.StartBankAsync();
                break;
            case FaultKind.KillClient:
                await member.KillAsync();
                member.Start();
                break;
            case FaultKind.StopClient:
                member.Process.Signal(UnixSignal.Stop);
                await WaitUntilBehindAsync(member);
                member.Process.Signal(UnixSignal.Continue);
                break;
            case FaultKind.CutBankLink:
                member.BankProxy!.Cut();
                break;
            case FaultKind.CutPeerLinks:
                member.PeerProxy?.Cut();
                break;
            case FaultKind.Delay:
                member.BankProxy!.Delay(TimeSpan.FromMilliseconds(random.Next(30)));
                member.PeerProxy?.Delay(TimeSpan.FromMilliseconds(random.Next(30)));
                break;
            case FaultKind.StopBank:
                network.BankProcess.Signal(UnixSignal.Stop);
                await Task.Delay(Outage);
                network.BankProcess.Signal(UnixSignal.Continue);
                break;
            case FaultKind.PartitionClient:
                member.BankProxy!.Refuse(true);
                member.BankProxy.Cut();
                await network.WaitForEvictionAsync(member);
                await Task.Delay(Outage);
                member.BankProxy.Refuse(false);
                break;
        }
    }

    // A follower may be outside the view already.
    private Task WaitUntilBehindAsync(Member member) =>
        Task.WhenAll(network.WaitForEvictionAsync(member), Task.Delay(member.Follows ? Outage : TimeSpan.Zero));
}
