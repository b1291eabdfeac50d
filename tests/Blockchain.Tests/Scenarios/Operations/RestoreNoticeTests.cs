using Blockchain.Client.Application;
using Blockchain.Client.Hosting;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Scenarios.Operations;

/// <summary>What a command says while it waits for a bank that is being restored.</summary>
[Slow]
public sealed class RestoreNoticeTests
{
    [Theory]
    [InlineData("bob")]
    [InlineData("newcomer")]
    public async Task A_client_with_or_without_a_link_is_told_to_stay_open(string name)
    {
        await using Site site = await RestoreTests.LoseATransferAsync();
        await site.RestoreAsync();
        await site.StartBankAsync();
        ClientHost client = await site.ClientAsync(name);
        TaskCompletionSource<string> notice = new(TaskCreationOptions.RunContinuationsAsynchronously);
        BankWait wait = client.Application.Wait(line => _ = line.Contains("restored") && notice.TrySetResult(line));

        Task<Rejection?> ready = wait.ReadyAsync(Needs.Membership, default);

        (await notice.Task.WaitAsync(SmallNetwork.Patience)).Should().Contain("Keep this program open");
        await site.AdminAsync("release", "--yes");
        (await ready).Should().BeNull();
    }
}
