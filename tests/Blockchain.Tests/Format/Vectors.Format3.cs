using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Tests.Format;

/// <content>The blocks and messages of format 3.</content>
internal sealed partial class Vectors
{
    private const long Booked = 1_767_268_806_000;

    /// <summary>The blocks that follow <see cref="Ledger"/>.</summary>
    public List<Block> Format3 { get; } = [];

    private string NextName => $"format 3 block {Ledger.Count + Format3.Count}";

    private Hash Format3Head => Ledger.Concat(Format3).Aggregate(Hash.Empty, (hash, block) => block.HashAfter(hash));

    private void AddFormat3()
    {
        AddOrder(2, KeyAt(9, 0), new OperatorOrder.Deposit(2, new Money(100), IdOf(Booked, 4), "cash", "slip-1"));
        AddOrder(2, KeyAt(9, 0, 1), new OperatorOrder.Limit(2, new Money(500)));
        AddFormat3(new Block.View(3, KeyAt(9, 0, 2), Booked, [1, 2], _bank.Public) { Format = 3 }, null);

        TransferTerms.Atomic batch = new(IdOf(Booked, 5), 2);
        Token token = new(10, 2);
        Outcome[] paid = [Outcome.Success, Outcome.Success];
        Signature signature = AddRequest(token, Row(5, 1, 25, batch), Row(6, 1, 25, batch));
        Applied applied = new(11, paid, signature, Format3Head) { BookedMs = Booked };
        Add("RELEASE with booking time", new Frame(3, 2, 1, 2, 1, 12, new PeerMessage.Release(token, applied)));
        Applied toppedUp = applied with { Added = [Row(6, 1, 25, null)] };
        Add("RELEASE with added transfers", new Frame(3, 2, 1, 2, 1, 12, new PeerMessage.Release(token, toppedUp)));
        Add("RECEIPT with booking time", new FromBank.Receipt(token, token, 11, paid, Format3Head)
        {
            BookedMs = Booked,
        });

        AddRequest(
            new Token(13, 2), Row(7, 1, 350, new TransferTerms.Refund(Request.Transfers[0].Id)),
            Row(8, 0, 1_049, new TransferTerms.Withdrawal()));
        AddOrder(3, KeyAt(14, 0), new OperatorOrder.Close(2));

        static Transfer Row(ushort number, int to, long minor, TransferTerms? terms) =>
            new(IdOf(Booked, number), 2, to, new Money(minor), "", Booked - 1, $"k{number}") { Terms = terms };
    }

    private void AddOrder(int epoch, BlockKey key, OperatorOrder order)
    {
        OperatorBlock block = new OperatorBlock(epoch, key, Booked, order, default)
            .Signed(LedgerId, digest => SignatureOf(NextName, _bank, digest));
        AddFormat3(block, block.Signature);
    }

    private Signature AddRequest(Token token, params Transfer[] rows)
    {
        Signature signature = SignatureOf(NextName, _bob, SignedRequest.Digest(LedgerId, 3, token, rows));
        foreach (Block block in Block.Payment.OfRequest(3, token, rows, new Outcome[rows.Length], signature, Booked))
        {
            AddFormat3(block, block.Key.Seq == 0 ? signature : null);
        }

        return signature;
    }

    private void AddFormat3(Block block, Signature? signature)
    {
        Dictionary<string, string> fields = All[NextName] = new()
        {
            ["operation"] = block.Operation,
            ["bytes"] = Hex(block.Canonical.Span),
            ["hash"] = block.HashAfter(Format3Head).ToString(),
        };
        Format3.Add(block);
        if (signature is not null)
        {
            fields["signature"] = signature.Value.ToString();
        }
    }
}
