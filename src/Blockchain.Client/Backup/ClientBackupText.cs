using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Client.Receipts;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client.Backup;

/// <summary>Converts between a client's files and a <see cref="RecoveryText"/>.</summary>
internal static class ClientBackupText
{
    /// <returns>One text, or two during a key rotation, while it is unknown which key the bank has.</returns>
    public static string[] Create(string folder)
    {
        // In this order, a rotation that finishes meanwhile cannot hide the next key.
        using KeyPair? next = ClientFolder.FindNextKeysOf(folder);
        ClientIdentity identity = BackupContents.CheckClient(folder);
        using KeyPair keys = ClientFolder.ReadKeysOf(folder);
        return [.. new[] { next, keys }.OfType<KeyPair>().Select(each => RecoveryText.Of(identity, each).Reveal())];
    }

    /// <summary>Writes an ordinary backup folder. What the text lacks comes from the bank's first block.</summary>
    /// <returns>The client's name.</returns>
    /// <exception cref="CliException">The account is not at this bank.</exception>
    public static async Task<string> UnpackAsync(RecoveryText text, Uri bank, string folder, CancellationToken cancel)
    {
        using KeyPair keys = text.CreateKeys();
        ClientIdentity identity = new(text.Name, bank.ToString(), text.Id, null, null)
        {
            NamedKey = text.IsNameBound ? keys.PublicKey : null,
        };
        if (text.Id > 0)
        {
            LedgerState start = await ReadStartAsync(bank, keys, cancel);
            identity = start.Count > 0 && text.IsOf(start.LedgerId)
                ? identity with { Ledger = start.LedgerId, BankKey = start.BankKey }
                : throw new CliException(
                    ExitCode.Failed, "this recovery text is for an account in another ledger than this bank's.");
        }

        ClientFolder.StoreKeysIn(folder, keys);
        identity.Write(Path.Combine(folder, BackupContents.ClientIdentityFile));
        BackupManifest.Write(folder, text.Name, []);
        return text.Name;
    }

    private static async Task<LedgerState> ReadStartAsync(Uri bank, KeyPair keys, CancellationToken cancel)
    {
        try
        {
            using IBankApi api = Rest.Bank(new BankAddresses(bank).Current, keys);
            LedgerState start = new();
            if (await api.GetBlocksAsync(0, 1, cancel) is [var first])
            {
                _ = start.TryAppend(first, Core.Bytes.Hash.Link(start.Head, first.Canonical.Span));
            }

            return start;
        }
        catch (ApiException refused) when (refused.Status == 403)
        {
            throw new CliException(
                ExitCode.Failed,
                "the bank does not know the key in this recovery text. It is for another bank, or the key has been "
                    + "replaced since. Use a newer text, or recover the account with your guardians.");
        }
    }
}
