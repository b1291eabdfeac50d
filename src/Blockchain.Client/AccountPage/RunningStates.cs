using Blockchain.Client.Application;
using Blockchain.Client.Links;
using Blockchain.Client.Service;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.AccountPage;

/// <summary>Describes a running client and its bank for the page.</summary>
internal static class RunningStates
{
    // The bank does not announce an ALARM to its followers, so a page that someone is looking at has to ask.
    private static readonly TimeSpan AlarmCheckInterval = TimeSpan.FromSeconds(10);

    /// <param name="isWatched">Whether the tab is visible.</param>
    /// <param name="isLocal">Whether to answer without asking the bank. The state is then never current.</param>
    public static async Task<RunningState> ReadAsync(RunningClient host, bool isWatched, bool isLocal)
    {
        ClientApplication app = host.Application;
        (IClientSession session, ClientStatus status) = (app.Session, await app.Queries.StatusAsync());
        TimeSpan idleAge = isWatched ? AlarmCheckInterval : TimeSpan.MaxValue;
        BankRefusal? refusal = isLocal ? null : await session.ProbeBankAsync(
            status is { Phase: ClientPhase.Following, IsReady: true } ? idleAge : BankProbe.Fresh);

        // The evidence comes first, so the balance is at least as new as it says.
        FreshnessReport freshness = await host.Session.ReadFreshnessAsync();
        bool wasIncomplete = session.UnfinishedDownload is not null;
        AccountOverview? account = await app.Accounts.OverviewAsync();

        // Until a download has stored a page, the balance is that of the last visit, which has its own banner.
        bool isIncomplete = wasIncomplete || session.UnfinishedDownload is not null;
        OwedOperations debts = new(session);
        OwedAnswer owed = await debts.ReadNoticesAsync();
        bool isWaiting = account is { PendingCount: > 0 } || account?.Held.Any(each => !each.Entry.CanCancel) == true;
        string? reason = isWaiting || !status.IsReady ? refusal?.Reason : null;

        // A restored bank gives a link at once, but answers no join until it has all its blocks.
        bool isCurrent = freshness.IsCurrent && session.BankReachable && status.IsReady && refusal is null
            && !isLocal && !isIncomplete && (isWaiting || status.Phase != ClientPhase.Joining);
        return new RunningState(
            session.Name, account, status.Settled, isCurrent, session.BankReachable,
            session.BankReachable ? reason : session.BankTrouble,
            isWaiting ? await app.Queries.WaitingForAsync() : null, session.LacksBackup)
        {
            Total = await app.Accounts.BlocksToOpenAsync(),
            IsIncomplete = isIncomplete,
            Downloaded = await app.Accounts.DownloadedAsync(),
            DownloadFault = freshness.DownloadFault,
            HasInvalidBlocks = freshness.HasInvalidBlocks,
            Copy = await CopyStatus.ReadAsync(session),
            Owed = new(
                owed.Owed.Length, OwedRow.Total(owed.Owed), owed.Claims.Length, OwedRow.Total(owed.Claims),
                owed.Claims is [var only] ? only : null, owed.LowAllowances,
                await debts.CountLowPayerNoticesAsync()),
            IsBankRestoring = refusal is { IsRestoring: true },
            IsBankAlarmed = refusal is { IsAlarm: true },
            HasBankOtherLedger = session.HasBankOtherLedger,
        };
    }
}
