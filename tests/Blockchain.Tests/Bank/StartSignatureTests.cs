using Blockchain.Bank.Store;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Audit;
using Blockchain.Tests.Bank.Failover;
using Blockchain.Tests.Format;

namespace Blockchain.Tests.Bank;

/// <summary>A start skips an order's signature only if the bank's checkpoint vouches for the block.</summary>
public sealed class StartSignatureTests
{
    private static readonly IReadOnlyList<Block> Good = EveryKind.Blocks;
    private static readonly int Last = Good.Count - 1;
    private static readonly int[] Orders = [.. EveryKind.Signed.Where(i => Good[i] is OperatorBlock or ImportBlock)];
    private static readonly int[] Keys = [.. EveryKind.Signed.Where(i => Good[i] is Block.KeyChange)];

    [Fact]
    public void Only_the_orders_behind_the_checkpoint_are_verified()
    {
        for (int index = Orders[0]; index <= Last; index++)
        {
            CountingScheme signatures = new();

            new LedgerReplay(null, signatures).Follow(Stored(Good).Read, EveryKind.CheckpointOf(Good, index));

            signatures.Checks.Should().Be(Keys.Length + 1 + Orders.Count(each => each > index));
        }
    }

    [Fact]
    public void A_start_takes_the_checkpoint_from_its_store()
    {
        SampleLedger sample = SampleLedger.Create();
        sample.Overdraw();
        MemoryLedgerStore store = Stored(sample.Blocks, sample.CheckpointAt(sample.Blocks.Count - 1));
        CountingScheme signatures = new();

        new LedgerReplay(null, signatures).Complete(store);

        signatures.Checks.Should().Be(2, "the checkpoint is checked after the blocks and at the end, and no order is");
    }

    [Theory]
    [InlineData("removed", "the signature of this * block is invalid")]
    [InlineData("older", "the signature of this * block is invalid")]
    [InlineData("kept", "the bank signed hash *")]
    [InlineData("signed by a member", "*does not carry the signature of the bank*")]
    [InlineData("beyond the end", "the ledger ends before it*")]
    public void A_forged_order_is_refused_whatever_is_done_to_the_checkpoint(string done, string message)
    {
        foreach (int index in Orders)
        {
            Block[] forged = EveryKind.Forged(index);
            Checkpoint? checkpoint = done switch
            {
                "removed" => null,
                "older" => EveryKind.CheckpointOf(Good, index - 1),
                "kept" => EveryKind.CheckpointOf(Good, Last),
                "signed by a member" => EveryKind.CheckpointOf(forged, Last, "alice"),
                _ => EveryKind.CheckpointOf(Good, Last) with { Index = Last + 1 },
            };
            MemoryLedgerStore store = Stored(forged, checkpoint);

            store.Invoking(it => LedgerReplay.Run(it)).Should().Throw<IntegrityException>().WithMessage(message);
            store.Invoking(it => new LedgerReplay().Follow(it.Read, checkpoint))
                .Should().Throw<IntegrityException>("a standby only follows").WithMessage(message);
        }
    }

    [Fact]
    public void No_checkpoint_vouches_for_a_members_new_key()
    {
        Block[] forged = EveryKind.Forged(Keys[0]);

        Stored(forged, EveryKind.CheckpointOf(forged, Last)).Invoking(it => LedgerReplay.Run(it))
            .Should().Throw<IntegrityException>().WithMessage("*not signed with the previous key");
    }

    [Fact]
    public void A_replay_that_broke_off_before_it_checked_the_checkpoint_fits_no_store()
    {
        MemoryLedgerStore store = Stored(EveryKind.Forged(Orders[0]));
        LedgerReplay replay = new();

        replay.Invoking(it => it.Follow(FirstPageOnly, EveryKind.CheckpointOf(Good, Last)))
            .Should().Throw<StoreFaultException>();

        replay.Fits(store).Should().BeFalse();

        IReadOnlyList<StoredRow> FirstPageOnly(long from, int count) =>
            from == 0 ? store.Read(from, count) : throw new StoreFaultException("the server has failed");
    }

    [Fact]
    public void A_standby_relies_on_the_databases_checkpoint_too()
    {
        ReplicatedDatabase database = new() { Checkpoint = EveryKind.CheckpointOf(Good, Last) };
        Block[] forged = EveryKind.Forged(Orders[0]);
        database.Take(_ => { }, _ => { }).Append(new LedgerBatch(0, forged, EveryKind.HashesOf(forged), null));
        ModelBank standby = new(database);

        standby.Invoking(it => it.Follow()).Should().Throw<IntegrityException>().WithMessage("the bank signed hash *");
    }

    private static MemoryLedgerStore Stored(IReadOnlyList<Block> blocks, Checkpoint? checkpoint = null)
    {
        MemoryLedgerStore store = new();
        store.Append(new LedgerBatch(0, blocks, EveryKind.HashesOf(blocks), checkpoint));
        return store;
    }
}
