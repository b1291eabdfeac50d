using Blockchain.Client.Links;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Service;

/// <summary>Reads accounts as of now. The bank's answer is unsigned, so it only shows whether the chain is current:
/// the result comes from the chain, after catching up if the two differ.</summary>
internal sealed class VerifiedBalances(IClientSession session, Inbox inbox, BankCalls calls, TimeProvider time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan CatchUpTimeout = TimeSpan.FromSeconds(30);

    public async Task<AccountDto[]> AllAsync(CancellationToken cancel) =>
        await VerifyAsync(await calls.Bank.GetAccountsAsync(cancel), ledger => ledger.Accounts, cancel);

    public async Task<AccountDto> OneAsync(int id, CancellationToken cancel) =>
        await VerifyAsync(
            [await calls.Bank.GetAccountAsync(id, cancel)], ledger => ledger.Find(id) is { } own ? [own] : [], cancel)
            is [var account]
            ? account
            : throw new HttpRequestException($"it reports an account {id} that its ledger does not have");

    private static object Shown(AccountDto account) =>
        (account.Id, account.Name, account.Balance, account.CreditLimit, account.Closed, account.DisplayName);

    private async Task<AccountDto[]> VerifyAsync(
        AccountDto[] answer, Func<LedgerState, IEnumerable<Account>> select, CancellationToken cancel)
    {
        AccountDto[] own = await ReadAsync();
        if (own.Select(Shown).SequenceEqual(answer.Select(Shown)))
        {
            return own;
        }

        // The user holds blocks back in order to watch them arrive late, and catching up would spoil that.
        if (session.Delays is { } delays && (await delays.DescribeAsync()).IsActive)
        {
            return [.. answer.Select(account => account with { IsUnverified = true })];
        }

        await CatchUpAsync((await calls.Bank.GetLedgerAsync(0, 1, cancel)).Count, cancel);
        return await ReadAsync();

        Task<AccountDto[]> ReadAsync() =>
            inbox.AskAsync(process => select(process.Ledger).Select(WireConvert.ToDto).ToArray());
    }

    private async Task CatchUpAsync(long count, CancellationToken cancel)
    {
        if (!await session.TryCatchUpAsync(cancel))
        {
            session.Join();
            await inbox.PostAsync(process => process.Ledger.Count < count ? new ClientInput.Refresh() : null, cancel);
        }

        long since = time.GetTimestamp();
        while (await inbox.AskAsync(process => (process.Ledger.Count, process.Phase)) is var (own, phase)
            && own < count)
        {
            if (phase == ClientPhase.Stopped)
            {
                throw new OperationCanceledException("the client has stopped");
            }

            if (time.GetElapsedTime(since) > CatchUpTimeout)
            {
                throw new HttpRequestException($"it reports {count} blocks, but has supplied only {own}");
            }

            await Task.Delay(PollInterval, time, cancel);
        }
    }
}
