using Blockchain.Client.Application;
using Blockchain.Tests.Network;
using Blockchain.Tests.Terminal;

namespace Blockchain.Tests.Client;

public sealed class BankWaitTests
{
    [Theory]
    [InlineData(false, "*Nothing was paid*")]
    [InlineData(true, "*earlier transfers are still pending (1)*")]
    public async Task A_command_that_cannot_reach_the_bank_mentions_what_is_still_pending(bool isPending, string text)
    {
        TestNetwork network = new();
        if (isPending)
        {
            network.Pay(1, 2, "1");
        }

        network.Kill(1);
        network.Restart(1);
        FakeSession session = new(network, 1) { BankReachable = false };

        Rejection? result = await new BankWait(session, new FastClock(), null).ReadyAsync(Needs.Membership, default);

        result!.Message.Should().Match(text);
    }

    private sealed class FastClock : TimeProvider
    {
        public override long TimestampFrequency => base.TimestampFrequency / 1_000;
    }
}
