using Blockchain.Bank.Contracts;
using Blockchain.Bank.Service;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Collects the answer to <c>status</c>. The members hold the lock among themselves, so the bank asks them.
/// </summary>
internal static class BankStatus
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>Asks the members and describes the bank.</summary>
    public static async Task<BankStatusDto> CollectAsync(BankService service, CancellationToken cancel)
    {
        int[] members = await service.ReadAsync(static bank => bank.Ledger.Members.ToArray(), cancel);
        ToBank.LockState?[] answers = await Task.WhenAll(members.Select(AskAsync));
        Dictionary<int, ToBank.LockState?> locks = members.Zip(answers).ToDictionary();
        GuardianGraph guardians = await service.ReadAsync(static bank => new GuardianGraph(bank.Ledger), cancel);
        TakeoverRisk[] risks = guardians.Assess();
        return await service.ReadAsync(bank => Describe(bank, locks, risks), cancel);

        async Task<ToBank.LockState?> AskAsync(int member) => service.FindKey(member) is { } key
            ? await service.Queries.AskAsync(key, id => new FromBank.GetLockState(id), Timeout, cancel)
                as ToBank.LockState
            : null;
    }

    /// <summary>The names of accounts.</summary>
    public static string[] Names(BankProcess bank, IEnumerable<int> accounts) =>
        [.. accounts.Select(Wording.With(bank.Ledger).Account)];

    /// <summary>The clients that have proven that the ledger lacks blocks. Some may have no account in it.</summary>
    public static string[] Holders(BankProcess bank) => [.. bank.Policy.Missing.Select(held => held.Holder)];

    /// <summary>What the operator can do about those blocks.</summary>
    public static string DescribeMissing(string[] holders) =>
        $"Missing blocks are held by {string.Join(", ", holders)}. Start those clients, or give the blocks up with "
            + "'blockchain admin release NAME'.";

    private static BankStatusDto Describe(
        BankProcess bank, Dictionary<int, ToBank.LockState?> locks, TakeoverRisk[] risks)
    {
        return new BankStatusDto(
            BankStates.Of(bank), ProgramVersion.Current.Release, bank.DurableCount, bank.Ledger.Epoch,
            bank.Policy.OpeningBalance(bank.Ledger).ToString(), bank.Policy.IsAdmissionOpen,
            Names(bank, locks.Keys.Where(HoldsLock)).FirstOrDefault(), Names(bank, bank.Awaited),
            [.. bank.Ledger.Accounts.Take(bank.DurableAccounts).Select(DescribeAccount)], bank.Ledger.Format)
        {
            Reason = BankStates.Reason(bank),
            ClockWarnings = [.. bank.ClockWarnings],
            MissingFrom = Holders(bank),
            Restore = bank.Policy.Hold is { BackupMs: var backupMs }
                ? new RestoreDto(backupMs > 0 ? $"{DateTimeOffset.FromUnixTimeMilliseconds(backupMs):u}" : null)
                : null,
            SuspendedUnknown = [.. bank.Policy.Suspended.Where(name => !bank.Ledger.HasName(name))],
        };

        // A member that cannot answer is taken to hold the lock when it heads another member's queue.
        bool HoldsLock(int member) =>
            locks[member]?.IsHeld ?? locks.Values.Any(other => other?.FirstInQueue == member);

        AccountStatusDto DescribeAccount(Account account) => new(
            account.Id, account.Name, bank.Ledger.IsMember(account.Id), bank.IsConnected(account.Id),
            bank.Policy.IsSuspended(account), bank.VersionOf(account.Id)?.Release,
            bank.UnrecoveredBlocks(account.Id),
            Names(bank, locks.GetValueOrDefault(account.Id)?.WaitingFor ?? bank.FindSlow(account.Id)),
            account.CreditLimit.ToString(), account.IsClosed)
        {
            Follower = bank.IsFollowing(account.Id),
            Managed = account.IsManaged,
            Revoked = bank.Policy.IsRevoked(account),
            RecoverableByTreasurer = risks.ElementAtOrDefault(account.Id - 1)?.IsOpenToTreasurer == true,
            RecoverableBy = [.. risks.ElementAtOrDefault(account.Id - 1)?.Takers ?? []],
            Ignored = IgnoredPeerDto.ListOf(locks.GetValueOrDefault(account.Id)?.Ignored ?? [], bank.Ledger),
        };
    }
}
