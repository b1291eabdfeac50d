using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Audit;

/// <summary>A signature, with the bytes that it signs and the key that has probably made it.</summary>
/// <param name="Digest">The hash of <paramref name="Bytes"/>.</param>
public sealed record SignedMessage(PublicKey Key, byte[] Bytes, Hash Digest, Signature Signature);

/// <summary>Lists the signatures of downloaded blocks, so that a host can verify them in a batch. It only predicts
/// what settling them will check: whatever it misses or gets wrong is then checked one by one.</summary>
public static class PageSignatures
{
    /// <summary>The signatures of the page's whole requests and of the operator's orders.</summary>
    /// <param name="unsettled">The blocks between the ledger and the page.</param>
    public static List<SignedMessage> Collect(
        LedgerState ledger, IReadOnlyList<Block> unsettled, IReadOnlyList<Block> page)
    {
        List<SignedMessage> messages = [];
        (Hash ledgerId, PublicKey bankKey) = (ledger.LedgerId, ledger.BankKey);
        if (ledger.Count == 0 && unsettled.Concat(page).FirstOrDefault() is Block.View first)
        {
            (ledgerId, bankKey) = (first.HashAfter(Hash.Empty), first.BankKey);
        }

        Dictionary<int, PublicKey> newKeys = [];
        foreach (Block block in unsettled)
        {
            NoteKey(block, newKeys);
        }

        for (int place = 0; place < page.Count; place++)
        {
            Block block = page[place];
            NoteKey(block, newKeys);
            if (block is OperatorBlock order)
            {
                (byte[] bytes, Hash digest) = order.PrepareSigned(ledgerId);
                messages.Add(new SignedMessage(bankKey, bytes, digest, order.Signature));
            }
            else if (block is Block.Payment { Owner: { } owner } payment && IsWholeRequest(page, place)
                && FindKey(payment.Key.Token.Client) is { } key)
            {
                Block[] request = new Block[owner.Transfers];
                for (int i = 0; i < request.Length; i++)
                {
                    request[i] = page[place + i];
                }

                (byte[] bytes, Hash digest) = payment.PrepareSigned(ledgerId, request);
                messages.Add(new SignedMessage(key, bytes, digest, owner.Signature));
                place += owner.Transfers - 1;
            }
        }

        return messages;

        PublicKey? FindKey(int account) =>
            newKeys.TryGetValue(account, out PublicKey key) ? key : ledger.Find(account)?.PublicKey;
    }

    private static void NoteKey(Block block, Dictionary<int, PublicKey> keys)
    {
        if (block is Block.Open open)
        {
            keys[open.Account] = open.PublicKey;
        }
        else if (block is Block.KeyChange change)
        {
            keys[change.Account] = change.PublicKey;
        }
    }

    private static bool IsWholeRequest(IReadOnlyList<Block> page, int start)
    {
        int count = 1;
        while (start + count < page.Count && page[start + count] is Block.Payment { Owner: null })
        {
            count++;
        }

        return BlockGroup.IsFull(page[start], count);
    }
}
