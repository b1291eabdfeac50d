using Blockchain.Client.Files;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Application;

/// <summary>Lists and retries unpaid collections.</summary>
public sealed class OwedOperations(IClientSession session)
{
    private long _seen;

    private OwedFile Decisions => session.Owed ?? throw new NotSupportedException();

    private long FirstLowAllowance => session.Owed?.AllowancesDismissedBefore ?? 0;

    public Task<OwedAnswer> ReadAsync() => session.ReadAsync(Describe);

    /// <summary>The same with only the claims and allowances that the payer should be told about.</summary>
    public Task<OwedAnswer> ReadNoticesAsync() => session.ReadAsync(process => Notices(process, 0));

    /// <summary>The notices that are new since the last call; null if there has been no collection since.</summary>
    public Task<OwedAnswer?> TakeNoticesAsync() => session.ReadAsync(process =>
    {
        (long seen, _seen) = (_seen, process.Ledger.Collections.LastIndex);
        return seen < _seen ? Notices(process, seen + 1) : null;
    });

    /// <summary>The open accounts whose allowances would not cover this account's last collection again.</summary>
    public Task<Party[]> FindLowPayersAsync() => session.ReadAsync(process =>
        FindLowPayers(process, 0).Select(Party.Of).ToArray());

    /// <summary>How many of those the collector has not dismissed.</summary>
    public Task<int> CountLowPayerNoticesAsync() => session.ReadAsync(process =>
        FindLowPayers(process, FirstLowAllowance).Count());

    public async Task DismissAsync(bool keepsClaims = false) =>
        Decisions.Dismiss(await session.ReadAsync(process => process.Ledger.Count), keepsClaims);

    /// <summary>Submits the decisions that release 0.11.0 has kept in the client's folder only.</summary>
    /// <returns>Whether the chain has them all.</returns>
    public async Task<bool> CarryOverAsync(CopyGuard copy)
    {
        if (session.Owed is not { HasForgiven: true } || await session.ReadAsync(FindUnrecorded) is not [_, ..] open)
        {
            return true;
        }

        await copy.AwaitFormatAsync(Block.ClaimFormat);
        using IDisposable held =
            await IdempotencyResolver.Of(session).Locks.AcquireAsync(open.Select(claim => claim.PaymentKey));
        Transfer[] unsent = await session.ReadAsync(process => FindUnrecorded(process)
            .ExceptBy(process.Pending.Concat(process.Held).Select(each => each.PaymentKey), each => each.PaymentKey)
            .Where(_ => process.Ledger.Format >= Block.ClaimFormat).ToArray());
        await Task.WhenAll(unsent.Select(claim => session.SubmitAsync(ClaimOrder.End.Of(claim, isPaid: false))));
        return false;
    }

    /// <summary>The list that retries what is owed.</summary>
    /// <param name="key">One collection, which is made even if it is held; null for all.</param>
    /// <returns>Null if no collection has that key.</returns>
    public async Task<BatchOrder?> PlanRetryAsync(string? key, bool dryRun, bool isStrict)
    {
        Transfer[] rows = await session.ReadAsync(process => FindRows(process, key));
        if (key is not null && rows.Length == 0)
        {
            return null;
        }

        return new BatchOrder([.. rows.Select((row, index) =>
            new BatchRow(index + 1, new TransferOrder($"{row.From}", row.Amount, row.Memo, row.PaymentKey)))])
        {
            IsCollection = true,
            DryRun = dryRun,
            OverridesHolds = key is not null,
            IsStrict = isStrict,

            // A spreadsheet may have reformatted the key before a later run collected the row.
            Lookalikes = new KeyLookalikes(FromCsv: true, Confirmed: key is not null),
        };
    }

    public static Rejection NotOwed(string key) =>
        new(RejectionCode.NotFound, $"{Rejection.Excerpt(key)} is not the key of an unpaid collection.");

    private static LowAllowance? FindLowAllowance(CollectionHistory history, LedgerState ledger)
    {
        (Money last, long block) = history.LastCollected;
        Allowance allowance = ledger.Find(history.Payer)!.Mandate.Allowances.GetValueOrDefault(history.Collector);
        return allowance.Collected.Minor > 0 && allowance.Remaining.Minor < last.Minor
            ? new LowAllowance(ledger.Find(history.Collector)!.Name, $"{allowance.Remaining}", $"{last}", block)
            : null;
    }

    private static IEnumerable<Account> FindLowPayers(ClientProcess process, long firstBlock) =>
        process.Ledger.Collections.Histories
            .Where(each => each.Collector == process.LastKnownId)
            .Where(each => FindLowAllowance(each, process.Ledger)?.Block >= firstBlock)
            .Select(each => process.Ledger.Find(each.Payer)!).Where(payer => !payer.IsClosed);

    private Transfer[] FindUnrecorded(ClientProcess process) => process.Ledger.Find(process.Id) is { IsClosed: false }
        ?
        [
            .. from history in process.Ledger.Collections.Histories
               where history.Collector == process.Id
               from claim in history.Failures
               where Decisions.IsForgiven(process.Ledger.Find(history.Payer)!.Name, claim.Transfer.PaymentKey)
               select claim.Transfer,
        ]
        : [];

    private Transfer[] FindRows(ClientProcess process, string? key)
    {
        CollectionIndex index = process.Ledger.Collections;
        if (key is null)
        {
            int own = process.LastKnownId;
            return [.. Describe(process).Owed.Select(row => index.FindFailure(own, row.Key)!.Transfer)];
        }

        Transfer? found = index.FindClaim(process.Id, key)?.Transfer ?? process.Ledger.FindPaid(process.Id, key);
        return found is { Terms: TransferTerms.Collection } ? [found] : [];
    }

    private OwedAnswer Notices(ClientProcess process, long from)
    {
        long first = Math.Max(from, session.Owed?.DismissedBefore ?? 0);
        OwedAnswer all = Describe(process);
        return all with
        {
            Claims = Array.FindAll(all.Claims, each => OpenedIn(each) >= first),
            LowAllowances = Array.FindAll(all.LowAllowances, each => each.Block >= Math.Max(from, FirstLowAllowance)),
        };

        long OpenedIn(OwedRow row) =>
            process.Ledger.Collections.FindFailure(process.Ledger.FindNamed(row.Collector)!.Id, row.Key)!.Since.Index;
    }

    private OwedAnswer Describe(ClientProcess process)
    {
        (LedgerState ledger, int own) = (process.Ledger, process.LastKnownId);
        return new OwedAnswer(
            "owed",
            Array.FindAll(
                OwedRow.All(ledger, each => each.Collector == own),
                row => session.Owed?.IsForgiven(row.Payer, row.Key) != true),
            OwedRow.All(ledger, each => each.Payer == own),
            [
                .. ledger.Collections.Histories.Where(each => each.Payer == own)
                    .Select(each => FindLowAllowance(each, ledger)).OfType<LowAllowance>(),
            ]);
    }
}
