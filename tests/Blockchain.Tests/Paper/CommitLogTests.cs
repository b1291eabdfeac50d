using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

public sealed class CommitLogTests
{
    [Theory]
    [InlineData(Limits.Members, true)]
    [InlineData(Limits.Members + 1, false)]
    public void A_view_reaches_the_disk_only_if_the_bank_could_start_on_it(int members, bool isWritten)
    {
        PublicKey key = TestSignatures.KeyOf("bank");
        BankContext context = new(new BankState(new LedgerState(), key, Money.Zero, 3_000, _ => null!));
        CommitLog log = new(context, new Roster(context));
        Block view = new Block.View(
            1, new BlockKey(new Token(1, Limits.Bank), 0), 0, [.. Enumerable.Range(1, members)], key);

        Exception? fault = Record.Exception(() => log.Persist(0, [view], [view.HashAfter(default)]));

        (fault is InvariantException).Should().Be(!isWritten);
        context.Outputs.OfType<BankOutput.Persist>().Any().Should().Be(isWritten);
    }
}
