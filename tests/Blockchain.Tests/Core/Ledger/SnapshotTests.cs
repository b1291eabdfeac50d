using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Scenarios.Forgery;

namespace Blockchain.Tests.Core.Ledger;

public sealed class SnapshotTests
{
    private const int Ledgers = 6;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, Ledgers)];

    [Slow]
    [Theory]
    [MemberData(nameof(Seeds))]
    public void A_snapshot_at_any_index_and_the_remaining_blocks_equal_a_full_replay(int seed)
    {
        Block[] blocks = BlocksOf(seed);
        FieldDump dump = new();
        string whole = dump.Of(Replay(new LedgerState(), blocks));
        LedgerState live = new();
        foreach (int index in CutsOf(blocks))
        {
            Replay(live, blocks[(int)live.Count..(index + 1)]);

            dump.Of(Copy(live)).Should().Be(dump.Of(live), $"the snapshot after block {index} has every field");

            // The second snapshot is of a state that is still partly encoded.
            int middle = Math.Min(index + 4, blocks.Length);
            LedgerState second = Copy(Replay(Copy(live), blocks[(index + 1)..middle]));
            dump.Of(Replay(second, blocks[middle..])).Should().Be(whole, $"the snapshot is after block {index}");
        }
    }

    // Otherwise the test above would overlook a field that the snapshot lacks.
    [Slow]
    [Fact]
    public void The_sample_ledgers_change_every_field_of_the_state()
    {
        FieldDump dump = new();
        foreach (Block[] blocks in Enumerable.Range(0, Ledgers).Select(BlocksOf))
        {
            LedgerState state = new();
            foreach (int index in CutsOf(blocks))
            {
                dump.Of(Replay(state, blocks[(int)state.Count..(index + 1)]));
            }
        }

        // Every batch has two rows.
        dump.Constant.Should().BeSubsetOf(["Atomic.<Size>k__BackingField"]);
    }

    [Fact]
    public void A_list_of_several_pages_is_restored_and_can_grow()
    {
        const int Count = 40_000;
        PagedList<int> saved = [.. Enumerable.Range(0, Count)], loaded = [];

        RoundTrip(saved.Save, loaded.Load);
        Enumerable.Range(Count, Count).ToList().ForEach(loaded.Add);

        Enumerable.Range(0, loaded.Count).Select(i => loaded[i]).Should().Equal(Enumerable.Range(0, 2 * Count));
    }

    // Two pass through the older formats, and one has several segments in its booking index.
    private static Block[] BlocksOf(int seed) => seed switch
    {
        0 or 1 => HonestLedger.Of(3 + (4 * seed)).Blocks,
        2 => new VariedLedger(seed, length: 1_100).Generate(),
        _ => new VariedLedger(seed, length: 100).Generate(),
    };

    // Every index of a short ledger, and a sample of a long one.
    private static IEnumerable<int> CutsOf(Block[] blocks) =>
        Enumerable.Range(0, blocks.Length).Where(index => blocks.Length < 200 || index % 128 == 0);

    private static LedgerState Replay(LedgerState state, Block[] blocks)
    {
        Array.ForEach(blocks, block => state.TryAppend(block).Should().Be(LedgerFault.None));
        return state;
    }

    private static LedgerState Copy(LedgerState state)
    {
        LedgerState copy = new();
        RoundTrip(state.Save, copy.Load);
        return copy;
    }

    private static void RoundTrip(Action<SnapshotWriter> save, Action<SnapshotReader> load)
    {
        using MemoryStream bytes = new();
        save(new SnapshotWriter(bytes.Write));
        bytes.Position = 0;
        load(new SnapshotReader(bytes.ReadExactly));
        bytes.Position.Should().Be(bytes.Length);
    }
}
