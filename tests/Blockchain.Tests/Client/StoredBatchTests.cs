using Blockchain.Benchmarks.Joining;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Tests.Client;

public sealed class StoredBatchTests
{
    [Fact]
    public void A_stored_batch_is_dropped_whole_if_another_account_has_used_the_id_of_one_row()
    {
        using RealisticLedger generator = new(blocks: 10, accounts: 2);
        IReadOnlyList<Block> blocks = generator.Generate().Single().Blocks;
        LedgerState ledger = new();
        blocks.ToList().ForEach(block => ledger.TryAppend(block));
        Transfer copy = blocks.OfType<Block.Payment>().Single().Transfer;
        Transfer first = new(new TransferId(1), copy.To, copy.From, new Money(1), "", 0)
        {
            Terms = new TransferTerms.Atomic(new TransferId(1), 2),
        };
        ClientState state = new()
        {
            Name = $"member-{copy.To}",
            PublicKey = generator.Keys[copy.To].PublicKey,
            Incarnation = 1,
            Endpoint = string.Empty,
            Ledger = ledger,
            Intents = [first, first with { Id = copy.Id }],
        };
        ClientProcess client = new(state, new EcdsaP256());

        client.Step(new ClientInput.Tick(0)).OfType<ClientOutput.ForgetIntent>().Should().HaveCount(2);

        client.Pending.Should().BeEmpty();
    }
}
