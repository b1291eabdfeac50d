using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Releases;

public sealed class ReleasedRecoveryTests
{
    [Theory]
    [MemberData(nameof(Release.Versions), MemberType = typeof(Release))]
    public void A_checkpoint_at_any_index_recovers_the_whole_groups_of_a_released_ledger(string version)
    {
        using TemporaryFolder folder = new();
        new Release(version).Unpack("clean.tar.gz", folder.Path);
        using SqliteLedgerStore store = SqliteLedgerStore.Open(new LedgerFolder(folder.File("bank")));
        List<Block> blocks = [];
        LedgerState real = LedgerReplay.Run(store, (_, block) => blocks.Add(block));
        EcdsaP256 signatures = new();

        for (int index = 1; index < blocks.Count; index++)
        {
            Token token = blocks[index].Key.Token;
            int expected = blocks[index] is Block.Payment or Block.View
                ? blocks.FindLastIndex(block => block.Key.Token == token) + 1
                : blocks.FindIndex(block => block.Key.Token == token);

            Recover(blocks, new Checkpoint(index, real.HashAt(index), default), signatures)
                .Should().Be(expected, $"the checkpoint is at block {index}");
        }
    }

    private static long Recover(List<Block> blocks, Checkpoint checkpoint, ISignatureScheme signatures)
    {
        LedgerState ledger = TestNetwork.Replay(blocks.Take(1));
        HeldCheckpoint held = new("alice", checkpoint);
        Queue<BankOutput> outputs = new();
        LedgerRecovery recovery = new(ledger, new(ledger, signatures), outputs.Enqueue, (_, _, _) => { })
        {
            Policy = () => BankPolicy.Default with { Missing = [held] },
        };
        recovery.Offer(1, default, blocks.Count, held.Block);
        recovery.TryStart(haveClientsReported: false);
        while (outputs.TryDequeue(out BankOutput? output))
        {
            if (output is BankOutput.Fetch { From: var from })
            {
                recovery.Receive(new BankInput.Fetched(from, [.. blocks.Skip((int)from).Take(2)]), nowMs: 0);
            }
        }

        return ledger.Count;
    }
}
