using Blockchain.Open.Core;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Node;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Web;
using Blockchain.Open.Tests.Core.Node;

namespace Blockchain.Open.Tests.Node;

public sealed class AddressOutputsTests
{
    private static readonly string[] People = ["alice", "bob", "miner"];
    private readonly TestNode _node = new(1, TestOpenNetwork.StartMs);

    [Fact]
    public void Pages_and_the_spendable_amount_follow_payments_blocks_and_reorganizations()
    {
        RandomTransactions random = new(1);
        for (uint step = 1; step <= 150; step++)
        {
            string person = random.Pick(People);
            if (step % 20 == 0)
            {
                Make.Chain(_node.Node.Tip.Back(2), step, [], [], [])
                    .ForEach(block => _node.Step(new NodeInput.BlockMined(block)));
            }
            else if (step % 4 != 0 && Spendable(person) is [_, ..] coins)
            {
                OutPoint coin = random.Pick(coins);
                _node.Submit(Make.Payment(person, [coin], [(random.Pick(People), ValueOf(coin))], Coins.Zero))
                    .Should().Be(Refusal.None);
            }
            else
            {
                _node.Mine(person);
            }

            Array.ForEach(People, Check);
        }

        _node.Events.OfType<NodeEvent.TransactionsReturned>().Should().NotBeEmpty();
    }

    [Fact]
    public void The_last_page_and_the_spendable_amount_allocate_no_more_on_a_longer_chain()
    {
        long small = AllocatedAt(30);

        AllocatedAt(300).Should().BeLessThan(2 * small);
    }

    private long AllocatedAt(int height)
    {
        while (_node.Node.Chain.Height < height)
        {
            _node.Mine();
        }

        AddressOutputs outputs = new(_node.Node, FakeEd25519.AddressOf("miner"));
        _ = (outputs.Page(0, 10), outputs.Spendable());
        long before = GC.GetAllocatedBytesForCurrentThread();
        _ = (outputs.Page(height - 10, 10), outputs.Spendable());
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }

    private void Check(string person)
    {
        Address owner = FakeEd25519.AddressOf(person);
        AddressOutputs outputs = new(_node.Node, owner);
        List<UnspentDto> listed = [];
        for (int? from = 0; from is not null;)
        {
            UtxoDto page = outputs.Page(from.Value, 3);
            listed.AddRange(page.Outputs);
            from = page.Next;
        }

        OutPoint[] spendable = Spendable(person);
        listed.Select(each => ($"{each.Txid}:{each.Output}", each.IsSpendable)).Should()
            .Equal(_node.Node.Chain.UnspentOf(owner).Select(each => ($"{each}", spendable.Contains(each))));
        outputs.Spendable().Units.Should().Be(spendable.Sum(each => ValueOf(each).Units));
        outputs.Page(int.MaxValue, 3).Next.Should().BeNull();
    }

    private OutPoint[] Spendable(string person) =>
        [.. _node.Node.Chain.UnspentOf(FakeEd25519.AddressOf(person)).Where(coin => CanSpend(person, coin))];

    private bool CanSpend(string person, OutPoint coin)
    {
        Transaction payment = Make.Payment(person, [coin], [(person, ValueOf(coin))], Coins.Zero);
        return LedgerRules.Check(payment, _node.Node.Mempool.Ledger, _node.Node.Chain.Maturity) == Refusal.None;
    }

    private Coins ValueOf(OutPoint coin)
    {
        _node.Node.Chain.Find(coin, out UnspentOutput output);
        return output.Amount;
    }
}
