using Blockchain.Open.Applications.Wallet;
using Blockchain.Tests;

namespace Blockchain.Open.Tests.Applications.Wallet;

public sealed class RewardWalletTests
{
    [Fact]
    public async Task Commands_started_together_share_one_default_wallet()
    {
        const int Commands = 4;
        for (int round = 0; round < 10; round++)
        {
            using TemporaryFolder folder = new();
            using Barrier start = new(Commands);

            RewardWallet[] found = await Task.WhenAll(Enumerable.Range(0, Commands).Select(_ => Task.Factory.StartNew(
                () =>
                {
                    start.SignalAndWait();
                    return RewardWallet.Find(new KeyFolder(folder.Path, "wallet"), new(null, null));
                },
                TaskCreationOptions.LongRunning)));

            found.Distinct().Should().ContainSingle();
            Directory.GetFiles(folder.Path).Should().Equal(found[0].Path);
        }
    }
}
