using Blockchain.Bank.Store;
using Blockchain.Client.Links;
using Blockchain.Client.Receipts;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Cli.Ledgers;

/// <summary>Whether a verified ledger has the bank's current balances.</summary>
/// <param name="Objection">Why it may not; null if nothing speaks against it.</param>
/// <param name="Bank">The bank that it was compared with, or the source itself if that is the bank; null if none
/// could be read.</param>
internal sealed record BankComparison(Objection? Objection, LedgerSource? Bank)
{
    private static readonly Objection NoBank = new(
        ExitCode.Unreachable,
        "its bank cannot be read from here, so this copy may be out of date. Try again when the bank is running, or "
            + "name the bank as the source");

    /// <summary>Audits a source for output that decides about money. A copy of a client's or a bank's folder needs its
    /// bank. An export or a backup records an earlier day, and is compared only if its bank can be read.</summary>
    /// <exception cref="CliException">The source is a client's copy whose download has not finished.</exception>
    public static async Task<(VerifiedLedger Ledger, BankComparison Comparison)> AuditAsync(
        LedgerSource source, string? bankKey, DataFolders folders, CancellationToken cancellation)
    {
        source = await source.ResolveAsync(cancellation);

        // Asked first, because a restore may end just after its incomplete ledger was read.
        Objection? state = await FindStateAsync(source, cancellation);
        VerifiedLedger ledger = await VerifiedLedger.AuditAsync(source, bankKey, cancellation);
        if (source.PartialCopyNote is { } partial)
        {
            throw new CliException(
                ExitCode.Failed, $"{source.Title}: {partial}. Use another copy, or let the client finish first.");
        }

        Objection? own = ledger.Authenticate(folders) ?? state;
        BankComparison comparison = IsBank(source, folders)
            ? new(null, source)
            : await CompareAsync(ledger, folders, cancellation);
        if (comparison.Bank is null)
        {
            ledger = ledger with
            {
                Notes = [.. ledger.Notes, "this copy was not compared with its bank, which may have later entries"],
            };
        }

        return (ledger, comparison with { Objection = own ?? comparison.Objection });
    }

    private static bool IsBank(LedgerSource source, DataFolders folders) => source is UrlSource { Kind: "bank" }
        || (source is StoredLedgerSource stored && stored.IsStoreOf(folders) && !IsSuperseded(stored));

    private static bool IsSuperseded(LedgerSource source) => (source as StoredLedgerSource)?.IsSuperseded() == true;

    private static async Task<Objection?> FindStateAsync(LedgerSource source, CancellationToken cancellation) =>
        await source.HasForkAsync(cancellation) ? Objection.Forked
        : await source.IsRestoringAsync(cancellation) ? Objection.Restoring
        : null;

    private static async Task<BankComparison> CompareAsync(
        VerifiedLedger copy, DataFolders folders, CancellationToken cancellation)
    {
        foreach (LedgerSource bank in copy.Count == 0 ? [] : BanksOf(copy, folders))
        {
            try
            {
                if (await CompareAsync(copy, bank, cancellation) is { } comparison)
                {
                    return comparison;
                }
            }
            catch (Exception fault) when (fault is not InvariantException)
            {
                // The bank may be in the next place.
                cancellation.ThrowIfCancellationRequested();
            }
            finally
            {
                bank.Dispose();
            }
        }

        bool needsBank = copy is { Source.Kind: "client", IsForeign: false } || IsSuperseded(copy.Source);
        return new(needsBank ? NoBank : null, null);
    }

    /// <returns>Null if it is not the bank of this ledger.</returns>
    private static async Task<BankComparison?> CompareAsync(
        VerifiedLedger copy, LedgerSource bank, CancellationToken cancellation)
    {
        if (await bank.ResolveAsync(cancellation) is not { Kind: "bank" } || IsSuperseded(bank))
        {
            return null;
        }

        Objection? state = await FindStateAsync(bank, cancellation);
        Hash head = Hash.Empty;
        long count = 0;
        await foreach (RawBlock raw in bank.ReadAsync(RawBlocks.Refuse, cancellation))
        {
            head = Hash.Link(head, raw.Canonical.Span);
            if (count < copy.Count && head != copy.State.HashAt(count))
            {
                return count == 0 ? null : Differs($"has another block {count}");
            }

            // A view changes no account, and a client that leaves never sees its own last one.
            if (count >= copy.Count && RawBlocks.Decode(raw) is not Block.View)
            {
                return new(
                    state ?? new(
                        ExitCode.Failed,
                        $"this copy is out of date: the bank at {bank.Title} has later entries, from block {count} "
                            + "on. Name the bank as the source"),
                    bank);
            }

            count++;
        }

        return count < copy.Count ? Differs($"lacks block {count}") : new(state, bank);

        BankComparison Differs(string how) => new(
            state ?? new(ExitCode.Integrity, $"the bank at {bank.Title} {how}. Compare the two with 'diff'"), bank);
    }

    // The stopped bank comes last, because its folder may be left over from a move.
    private static IEnumerable<LedgerSource> BanksOf(VerifiedLedger copy, DataFolders folders)
    {
        LedgerFolder own = new(folders.Bank);
        bool isOwn = StoredLedgerSource.KeyIn(own) == copy.State.BankKey;
        if (isOwn && FolderLock.IsHeld(own.Path) && AdminCredential.Find(own) is { } running)
        {
            yield return new UrlSource(running.GetLeftPart(UriPartial.Authority), running, folders);
        }

        IEnumerable<string> clients = KnownBanks.Clients(folders);
        HashSet<Uri> asked = [];
        foreach (string client in copy.Source is ClientFolderSource source ? clients.Prepend(source.Folder) : clients)
        {
            if (ClientFolderSource.IdentityIn(client) is { } identity && identity.BankKey == copy.State.BankKey)
            {
                foreach (Uri address in new BankAddresses(new Uri(identity.Bank)).All.Where(asked.Add))
                {
                    ReadAccess access = new(address, KnownBanks.KeyOf(client)) { IsOwnBank = true };
                    yield return new UrlSource(address.GetLeftPart(UriPartial.Authority), access);
                }
            }
        }

        if (isOwn)
        {
            yield return StoredLedgerSource.Of(own.Path, own);
        }
    }
}
