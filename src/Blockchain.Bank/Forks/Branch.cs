using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Bank.Forks;

/// <summary>A client's side of a fork.</summary>
/// <param name="Base">The last block that it shares with the ledger.</param>
/// <param name="Blocks">The blocks after that one, up to the checkpoint.</param>
/// <param name="Uncovered">What the client claims to hold after the checkpoint. Nothing authenticates it.</param>
public sealed record Branch(string Holder, Checkpoint Checkpoint, BlockRef Base, Block[] Blocks, Block[] Uncovered)
{
    public BankInput.ForkReported Report { get; } =
        new(Holder, Checkpoint, Base.Index + 1, HashesAfter(Base.Hash, Blocks));

    /// <summary>The block that identifies the fork.</summary>
    public BlockRef First => new(Report.From, Report.Hashes[0]);

    public static Hash[] HashesAfter(Hash previous, IEnumerable<Block> blocks) =>
        [.. blocks.Select(block => previous = block.HashAfter(previous))];

    public bool DivergesFrom(LedgerState ledger) => ledger.Holds(Base) && !ledger.Holds(First);
}
