using System.Text;
using System.Text.Json.Nodes;
using Blockchain.Client.Receipts;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Format;

namespace Blockchain.Tests.Scenarios.Forgery;

/// <summary>Edits any field of a real receipt, and repairs the hashes and signatures with the one key that it holds.
/// </summary>
internal sealed class ReceiptForger(HonestLedger real, KeyPair key, Random random)
{
    public async Task<(byte[] Receipt, string Changes)> ForgeAsync()
    {
        JsonNode json = JsonNode.Parse(await AnyReceiptAsync())!;
        JsonNode donor = JsonNode.Parse(await AnyReceiptAsync())!;
        List<string> changes = [$"block {json["block"]!["index"]}"];
        changes.AddRange(Enumerable.Range(0, random.Next(3)).Select(_ => JsonEditor.Edit(json, donor, random)));
        byte[] bytes = Encoding.UTF8.GetBytes(json.ToJsonString());
        foreach (Func<Receipt, Receipt> repair in (Func<Receipt, Receipt>[])[SignRequest, EmbedSignature, SignPlace])
        {
            if (random.Next(2) == 0 && TryRead(bytes) is { } receipt)
            {
                bytes = repair(receipt).ToBytes();
                changes.Add(repair.Method.Name);
            }
        }

        return (bytes, string.Join(", ", changes));
    }

    private static Receipt? TryRead(byte[] bytes)
    {
        try
        {
            return Receipt.Read(bytes);
        }
        catch (FormatFaultException)
        {
            return null;
        }
    }

    private static Receipt EmbedSignature(Receipt receipt)
    {
        if (receipt.Payment is Block.Payment { Owner: null })
        {
            return receipt;
        }

        CanonicalWriter writer = new();
        writer.Raw(receipt.Payment.Canonical.Span[..^64]);
        writer.Signature(receipt.Signature);
        return receipt with { Payment = Block.Decode(writer.Written) };
    }

    private async Task<byte[]> AnyReceiptAsync()
    {
        (int index, Block block) =
            random.GetItems(real.Blocks.Index().Where(each => each.Item.Movement is not null).ToArray(), 1)[0];
        Checkpoint checkpoint = real.Checkpoints[random.Next(2) == 0 ? index : random.Next(index, real.Blocks.Length)];
        ExportTests.BlockSource source = new(real.Blocks, checkpoint);
        return (await Receipt.MakeAsync(source, block.Movement!.Value.Transfer.Id, default)).ToBytes();
    }

    private Receipt SignRequest(Receipt receipt)
    {
        Block block = receipt.Payment;
        Hash[] request = [.. receipt.Request.Select((old, i) => i == block.Key.Seq ? receipt.Transfer.Digest() : old)];
        Hash digest = block switch
        {
            OperatorBlock deposit => deposit.Digest(receipt.Ledger),
            { Format: 1 } => new SignedRequest(block.Epoch, block.Key.Token, receipt.Transfers, default) { Format = 1 }
                .Digest(receipt.Ledger),
            _ => SignedRequest.Digest(receipt.Ledger, block.Epoch, block.Key.Token, request),
        };
        return receipt with { PayerKey = key.PublicKey, Request = request, Signature = key.Sign(digest) };
    }

    private Receipt SignPlace(Receipt receipt)
    {
        long index = Math.Max(0, receipt.Index + receipt.Following.Count);
        Hash head = receipt.Following.Aggregate(
            receipt.Payment.HashAfter(receipt.Previous), (hash, block) => Hash.Link(hash, block.Span));
        Checkpoint checkpoint = new(index, head, key.Sign(Checkpoint.Digest(receipt.Ledger, index, head)));
        return receipt with { BankKey = key.PublicKey, Checkpoint = checkpoint };
    }
}
