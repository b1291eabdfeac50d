using System.Globalization;
using Blockchain.Client.Links;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Application;

/// <summary>Selects entries in the blocks from <paramref name="From"/> up to, but not including,
/// <paramref name="Before"/>.</summary>
/// <param name="Account">A name or number; null for the client's own account.</param>
/// <param name="Search">Words that must all occur in the kind, the other account's names, the memo or the amount.
/// </param>
/// <param name="Kind">Null for any.</param>
public sealed record EntryFilter(string? Account, long From, long Before, string Search, string? Kind);

/// <summary>Entries, newest first.</summary>
/// <param name="Next">The <see cref="EntryFilter.Before"/> that continues the search; null at its end.</param>
/// <param name="End">The index after the newest block that was searched.</param>
public sealed record EntryPage(IReadOnlyList<AccountEntry> Entries, long? Next, long End);

/// <summary>Searches an account's history backward from the end of the chain, so that the latest entries cost the same
/// however long the history is.</summary>
public sealed class EntryQueries(IClientSession session, AccountQueries accounts)
{
    private const int PageEntries = 50;
    private const int BlocksPerRead = 256;
    private const int BlocksPerYield = 4 * BlocksPerRead;

    /// <summary>Bounds the time of one call. Its page may then be short or empty, and still have a next one.</summary>
    private const int BlocksPerPage = 32_768;

    /// <returns>Null if there is no such account.</returns>
    public async Task<EntryPage?> ReadAsync(EntryFilter filter, CancellationToken cancellation)
    {
        (int account, long end, BookingTimes times) = await session.ReadAsync(process => (
            filter.Account is { } name ? TransferOrder.Resolve(name, process.Ledger) ?? 0 : process.LastKnownId,
            Math.Min(filter.Before, process.Chain.SettledCount), process.Ledger.Bookings.Times()));
        Party[] parties = await accounts.PartiesAsync();
        if (account < 1 || account > parties.Length)
        {
            return null;
        }

        string[] words = Fold(filter.Search).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        List<(AccountEntry Entry, Transfer? Transfer)> found = [];
        long next = end;
        long balance = await BalanceBeforeAsync(account, end);
        while (next > filter.From && found.Count < PageEntries && end - next < BlocksPerPage)
        {
            cancellation.ThrowIfCancellationRequested();
            long first = Math.Max(filter.From, next - BlocksPerRead);
            StoredBlock[] blocks = await session.ReadBlocksAsync(first, (int)(next - first));
            for (; next > first && found.Count < PageEntries; next--)
            {
                Block block = blocks[next - 1 - first].Block;
                if (Describe(block, account, parties) is { } entry && (filter.Kind ?? entry.Kind) == entry.Kind
                    && Matches(entry, words))
                {
                    AccountEntry placed = entry with
                    {
                        Block = next - 1,
                        UnixMs = times.Of(block, next - 1),
                        Balance = $"{new Money(balance)}",
                    };
                    found.Add((placed, block.Movement?.Transfer));
                }

                balance -= ChangeOf(account, block);
            }

            if ((end - next) % BlocksPerYield == 0)
            {
                await TabSteps.YieldAsync();
            }
        }

        return new EntryPage(await CompleteAsync(found, account), next > filter.From ? next : null, end);
    }

    private static long ChangeOf(int account, Block block) =>
        block.Postings.Where(posting => posting.Account == account).Sum(posting => posting.Amount.Minor);

    private static AccountEntry? Describe(Block block, int account, Party[] parties)
    {
        if (block.Movement is var (transfer, outcome))
        {
            bool endsClaim = transfer.Terms is Setting.EndClaim && outcome == Outcome.Success
                && block.AffectedAccounts.Contains(account);
            return endsClaim || TransferHistory.Concerns(account, transfer, outcome)
                ? AccountEntry.Of(transfer, account, id => parties.ElementAtOrDefault(id - 1)) with
                {
                    Reason = outcome.Reason(),
                    IsClaim = FailedCollection.IsMadeBy(transfer, outcome),
                }
                : null;
        }

        return block.Postings is [var opening] && opening.Account == account && opening.Amount != Money.Zero
            ? new AccountEntry(null, block.UnixMs, block.Operation, null, $"{opening.Amount}", block.Memo)
            : null;
    }

    private static AccountEntry Complete(AccountEntry entry, Transfer transfer, int account, LedgerState ledger)
    {
        Refundable? rest = ledger.FindReversible(transfer.Id);
        long refunded = transfer.Amount.Minor - (rest?.Remaining ?? transfer.Amount).Minor;
        return entry with
        {
            Refundable = rest?.Payee == account ? $"{rest.Value.Remaining}" : null,
            Refunded = refunded > 0 ? $"{new Money(refunded)}" : null,
            Original = transfer.Terms is TransferTerms.Refund refund
                && ledger.TryFind(refund.Original, out long block, out _) ? block : null,
            ValueDate = ledger.FindValueDate(transfer.Id),
        };
    }

    private static bool Matches(AccountEntry entry, string[] words) => words.Length == 0
        || (Fold($"{entry.Kind} {entry.Other?.Name} {entry.Other?.DisplayName} {entry.Memo} {entry.Amount} "
                + entry.Amount.Replace('.', ',')) is var text
            && Array.TrueForAll(words, word => text.Contains(word, StringComparison.Ordinal)));

    // Ignores case and accents.
    private static string Fold(string text) => string.Concat(KeyForms.Visible(text.ToLowerInvariant())
        .Where(each => char.GetUnicodeCategory(each) != UnicodeCategory.NonSpacingMark));

    // For a period after all bookings, the index gives its last stored balance and the few blocks since.
    private async Task<long> BalanceBeforeAsync(int account, long end)
    {
        (IReadOnlyList<(long, int)> ranges, Money earlier) = await session.ReadAsync(process =>
            end == process.Ledger.Count
                ? ([], process.Ledger.Find(account)!.Balance)
                : process.Ledger.Bookings.Find(account, end, long.MaxValue, long.MaxValue));
        long balance = earlier.Minor;
        foreach ((long from, int count) in ranges)
        {
            balance += (await session.ReadBlocksAsync(from, count)).Sum(stored => ChangeOf(account, stored.Block));
        }

        return balance;
    }

    private Task<List<AccountEntry>> CompleteAsync(List<(AccountEntry Entry, Transfer? Transfer)> found, int account) =>
        session.ReadAsync(process => found.ConvertAll(each =>
            each.Transfer is null ? each.Entry : Complete(each.Entry, each.Transfer, account, process.Ledger)));
}
