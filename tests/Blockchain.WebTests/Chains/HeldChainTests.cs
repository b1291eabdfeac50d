using Blockchain.Core.Ledger;
using Blockchain.Tests.Audit;
using Blockchain.WebUi.Chains;

namespace Blockchain.WebTests.Chains;

/// <summary>Which client's copy the pages show while the bank is down.</summary>
public sealed class HeldChainTests
{
    private readonly SampleLedger _real = SampleLedger.Create();

    private Block[] Extended =>
    [
        .. _real.Blocks,
        new Block.Open(
            2, new BlockKey(new Token(9, 0), 0), 1_000, 4, "extra", new Money(1_000_000_00),
            SampleLedger.Public(SampleLedger.NewKey())),
    ];

    [Fact]
    public void Blocks_after_the_checkpoint_are_left_out()
    {
        HeldChain shown = HeldChain.MostAuthentic([new(1, Extended, _real.CheckpointAt(10))], null)!;

        shown.Blocks.Should().Equal(_real.Blocks);
        shown.Caveat.Should().Be("block 11 is unconfirmed and not counted");
    }

    [Fact]
    public void The_copy_in_which_the_bank_has_signed_the_most_wins_over_longer_ones()
    {
        HeldChain[] copies =
        [
            new(1, Extended, null),
            new(2, Extended, _real.CheckpointAt(5)),
            new(3, Extended, _real.CheckpointAt(10) with { Index = 11 }),
            new(4, [.. _real.Blocks.Take(8)], _real.CheckpointAt(7)),
        ];

        HeldChain.MostAuthentic(copies, null)!.Holder.Should().Be(4);
    }

    [Fact]
    public void The_ledger_of_another_bank_is_not_shown()
    {
        HeldChain.MostAuthentic([new(1, _real.Blocks, _real.CheckpointAt(10))], new string('A', 43)).Should().BeNull();
    }
}
