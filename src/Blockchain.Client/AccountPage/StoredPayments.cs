using Blockchain.Client.Application;
using Blockchain.Client.Files;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.AccountPage;

/// <summary>The pending and held transfers of an account whose client is not running.</summary>
/// <param name="ledger">The chain that the client had; null if it could not be opened.</param>
/// <param name="accepted">The transfers that it had when it stopped.</param>
internal sealed class StoredPayments(string folder, LedgerState? ledger, IReadOnlyCollection<Transfer> accepted)
{
    /// <returns>Null if the intent log cannot be read.</returns>
    public static (Transfer Transfer, IntentOrigin? Origin)[]? Read(string folder)
    {
        try
        {
            return IntentLog.Peek(ClientFolder.IntentsPath(folder));
        }
        catch (Exception fault) when (fault is IntegrityException or StoreFaultException)
        {
            return null;
        }
    }

    /// <summary>Lists what the folder holds, which is what the next start will find, and what it has lost.</summary>
    public StoredPayment[] List()
    {
        Dictionary<TransferId, (Transfer Transfer, IntentOrigin? Origin)> stored =
            (Read(folder) ?? []).ToDictionary(each => each.Transfer.Id);
        IReadOnlySet<TransferId> holds = HoldFile.Read(folder, stored.Values.Select(each => each.Transfer));
        return
        [
            .. from transfer in stored.Values.Select(each => each.Transfer).UnionBy(accepted, each => each.Id)
               where ledger?.TryFind(transfer.Id, out _, out _) != true
               let origin = stored.GetValueOrDefault(transfer.Id).Origin
               let isHeld = holds.Contains(transfer.Id) || origin?.Anchor == default(BlockRef)
               select new StoredPayment(
                   Describe(transfer, origin), isHeld, IsLost: !stored.ContainsKey(transfer.Id),
                   (transfer.Terms as TransferTerms.Atomic)?.Batch.ToString()),
        ];
    }

    /// <summary>Removes a transfer, with the rest of its atomic batch. The bank may have received it before.</summary>
    public void Remove(TransferId id)
    {
        using FolderLock held = FolderLock.Take(folder);
        using IntentLog log = IntentLog.Open(ClientFolder.IntentsPath(folder), out IReadOnlyList<Transfer> open);
        TransferTerms.Atomic? batch = open.FirstOrDefault(each => each.Id == id)?.Terms as TransferTerms.Atomic;
        foreach (Transfer transfer in open.Where(each => each.Id == id || (batch is not null && each.Terms == batch)))
        {
            log.Settle(transfer.Id);
        }

        log.Flush(durably: true);
        accepted = [.. accepted.Where(each => each.Id != id && (batch is null || each.Terms != batch))];
    }

    private AccountEntry Describe(Transfer transfer, IntentOrigin? origin)
    {
        bool hasNames = ledger is not null && (origin is null || ledger.Holds(origin.Anchor));
        return AccountEntry.Of(transfer, transfer.Signer, PartyOf);

        Party? PartyOf(int id) => id == Core.Limits.Bank ? null
            : hasNames && ledger!.Find(id) is { } account ? Party.Of(account)
            : new Party(origin?.Names.GetValueOrDefault(id) ?? $"account {id}", "", "", false, false);
    }
}
