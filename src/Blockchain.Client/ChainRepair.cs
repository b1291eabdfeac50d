using Blockchain.Client.Backup;
using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client;

/// <summary>Repairs a client's folder, and keeps the damaged files as evidence. A chain from the bank must agree with
/// what is left of the old one and with its checkpoint, so that damage gives the bank no chance to rewrite history.
/// </summary>
internal sealed class ChainRepair(string folder, ClientIdentity identity)
{
    private readonly string _chain = ClientFolder.ChainPath(folder);
    private readonly string _markPath = ClientFolder.MarkPath(folder);
    private readonly string _intents = ClientFolder.IntentsPath(folder);
    private readonly List<Block> _blocks = [];
    private readonly List<string> _unreadable = [];
    private readonly List<string> _losses = [];

    /// <param name="bank">Null for the address that the client knows.</param>
    /// <returns>Null if the folder is repaired; otherwise what would be lost, and nothing has changed.</returns>
    public static async Task<string?> RunAsync(string folder, Uri? bank, bool acceptsLoss, CancellationToken cancel)
    {
        using FolderLock held = FolderLock.Take(folder);
        ClientIdentity identity = ClientFolder.FindIdentity(folder) is { BankKey: not null } known
            ? known
            : throw new CliException(ExitCode.Failed, "this account has no records to fetch again.");
        return await new ChainRepair(folder, bank is null ? identity : identity.At(bank)).RunAsync(acceptsLoss, cancel);
    }

    private static bool Fits(StoredMark mark, LedgerState ledger) =>
        (mark.Count == 0 || ledger.Holds(new BlockRef(mark.Count - 1, mark.Head)))
            && (mark.Checkpoint is not { } signed || ledger.Holds(new BlockRef(signed.Index, signed.Hash)));

    private async Task<string?> RunAsync(bool acceptsLoss, CancellationToken cancel)
    {
        StoredMark? mark = null;
        Check(_markPath, () => mark = CheckpointFile.Read(_markPath), loss: null);
        Check(
            _intents, () => IntentLog.Open(_intents, out _).Dispose(),
            "Your pending payments cannot be read, so those that have not reached the bank will not be made.");
        Check(
            Path.Combine(folder, OwedFile.Name), () => _ = new OwedFile(folder),
            "Your marks on unpaid collections cannot be read, so some that you had dismissed or forgiven may return.");

        ChainReplay readable = new(_chain, required: 0);
        readable.Run();
        bool isWhole = readable.Ledger.Count > 0 && readable.Ledger.LedgerId == identity.Ledger
            && (mark is null ? readable.End == new FileInfo(_chain).Length : Fits(mark, readable.Ledger));
        VerifiedLedger? fetched = isWhole ? null : await DownloadAsync(cancel);
        bool losesHistory = fetched is not null && !Confirms(mark, readable.Ledger, fetched.State);
        if (losesHistory)
        {
            _losses.Add("Your checkpoint does not confirm the bank's ledger, so payments that you had verified may be "
                + "missing from it. A dishonest bank could gain from that.");
        }

        if (!acceptsLoss && _losses.Count > 0)
        {
            return string.Join(' ', _losses);
        }

        KeepEvidence(fetched is null ? _unreadable : [.. _unreadable, _chain, _markPath]);
        _unreadable.ForEach(FolderOwner.Delete);
        if (losesHistory)
        {
            using IntentLog intents = IntentLog.Open(_intents, readable.Ledger, out _);
            intents.HoldAll(readable.Ledger);
        }

        if (fetched is { State: var ledger })
        {
            HoldFile.HoldAll(folder);
            ChainSwap.Install(ChainSwap.Stage(_chain, _blocks, ledger), _chain);
            CheckpointFile.Write(_markPath, new StoredMark(ledger.Count, ledger.Head, fetched.Checkpoint));
            DownloadMark.Delete(folder);
        }

        return null;

        static bool Confirms(StoredMark? mark, LedgerState own, LedgerState bank) =>
            mark is not null && Fits(mark, bank)
                && (own.Count <= mark.Count || bank.Holds(new BlockRef(own.Count - 1, own.Head)));
    }

    private void Check(string file, Action read, string? loss)
    {
        try
        {
            read();
        }
        catch (IntegrityException)
        {
            _unreadable.Add(file);
            _losses.AddRange(loss is null ? [] : [loss]);
        }
    }

    private async Task<VerifiedLedger> DownloadAsync(CancellationToken cancel)
    {
        using KeyPair keys = ClientFolder.ReadKeysOf(folder);
        using KeyPair? next = ClientFolder.FindNextKeysOf(folder);
        Uri bank = await ServingBank.FindAsync(identity, keys, cancel);
        VerifiedLedger ledger = new(bank, Pin.Of(identity.BankKey!.Value))
        {
            Downloaded = (_, page) => _blocks.AddRange(page),
        };
        try
        {
            await ledger.UpdateAsync(keys, cancel);
        }
        catch (ApiException refused) when (next is not null && ReadAccess.IsRefusal(refused))
        {
            await ledger.UpdateAsync(next, cancel);
        }

        return ledger.State.LedgerId == identity.Ledger
            ? ledger
            : throw ClientFolder.OtherLedger(folder, bank.Authority);
    }

    private void KeepEvidence(List<string> files)
    {
        string evidence = FolderOwner.CreateFolder(
            Path.Combine(folder, "evidence", $"damaged-{TimeProvider.System.GetUtcNow():yyyyMMdd-HHmmss}")).FullName;
        DownloadMark.Read(folder)?.Write(evidence);
        foreach (string file in files)
        {
            BackupFolder.CopySecret(file, Path.Combine(evidence, Path.GetFileName(file)));
        }
    }
}
