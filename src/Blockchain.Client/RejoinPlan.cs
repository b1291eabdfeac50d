using Blockchain.Client.Application;
using Blockchain.Client.Files;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;

namespace Blockchain.Client;

/// <summary>An entry that only one of two histories has, in the names of that history.</summary>
/// <param name="Id">The transfer id; null for any other block.</param>
public sealed record RejoinEntry(string? Id, long UnixMs, string Text, string Memo, string Key)
{
    /// <summary>Equal for an entry and its repetition under the same idempotency key.</summary>
    public RejoinEntry Identify() => Key is "" ? this : this with { Id = null, UnixMs = 0, Memo = string.Empty };
}

/// <summary>What taking the bank's history means for an account.</summary>
/// <param name="Divergence">The index of the first block that differs.</param>
/// <param name="Account">Its number in the bank's history; 0 if it has none.</param>
/// <param name="BalanceAfter">Null if the bank's history lacks the account.</param>
/// <param name="Evidence">The directory that will hold the old chain.</param>
public sealed record RejoinPlan(
    string Name, long Divergence, int Account, string BalanceBefore, string? BalanceAfter,
    IReadOnlyList<RejoinEntry> Lost, IReadOnlyList<RejoinEntry> Gained, IReadOnlyList<RejoinEntry> Held,
    IReadOnlyList<string> Warnings, string Evidence)
{
    /// <param name="branch">The bank's blocks after those that both histories share.</param>
    /// <exception cref="CliException">The bank has lost the account's import.</exception>
    public static RejoinPlan Of(ClientFolder folder, LedgerState bank, IReadOnlyList<Block> branch)
    {
        (LedgerState old, long fork) = (folder.Ledger, bank.Count - branch.Count);
        Block[] abandoned = [.. ChainSwap.Blocks(folder, fork, old.Count)];

        // The chain lacks the key if the client has not run since a key rotation.
        Account? before = old.FindOwnerEver(folder.Keys.PublicKey) ?? old.Find(folder.Identity.Id);
        int sharedAccounts = old.Accounts.Count - abandoned.OfType<Block.Open>().Count();
        Account? after = bank.FindOwnerEver(folder.Keys.PublicKey)
            ?? (before?.Id <= sharedAccounts ? bank.Find(before.Id) : FindReimported(before, abandoned, bank));
        (RejoinEntry[] here, RejoinEntry[] there) = (Entries(abandoned, old, before), Entries(branch, bank, after));
        HashSet<RejoinEntry> both =
            [.. here.Select(each => each.Identify()).Intersect(there.Select(each => each.Identify()))];
        RejoinEntry[] held = [.. folder.OpenIntents.Where(each => !bank.TryFind(each.Id, out _, out _)).Select(Hold)];

        // A transfer that settled before its user was told is still stored. Listed twice, it might be repeated twice.
        HashSet<string?> heldIds = [.. held.Select(each => each.Id)];
        return new RejoinPlan(
            folder.Identity.Name, fork, after?.Id ?? 0, $"{before?.Balance ?? Money.Zero}", after?.Balance.ToString(),
            [.. here.Where(each => !both.Contains(each.Identify()) && !heldIds.Contains(each.Id))],
            [.. there.Where(each => !both.Contains(each.Identify()))], held,
            [.. FindWarnings(folder, bank, before, after), .. CheckEvidence(folder, fork)],
            ChainSwap.EvidencePath(folder));

        RejoinEntry Hold(Transfer transfer)
        {
            IntentOrigin origin = folder.IntentOrigins[transfer.Id].Abandon(transfer, old);
            HeldTransfer held = new(transfer, origin, folder.Identity.Name, HoldState.OtherHistory);
            return new(
                $"{transfer.Id}", transfer.UnixMs, held.Names.Of(transfer), transfer.Memo, transfer.PaymentKey);
        }
    }

    // Joining without the import would open a new account, without its debt or terms, and block the import for good.
    private static Account? FindReimported(Account? account, Block[] abandoned, LedgerState bank)
    {
        if (account is null || !abandoned.OfType<ImportBlock>().Any(import => import.Terms.Account == account.Id))
        {
            return null;
        }

        // Importing a name again gives it the same temporary key.
        Block.Open opening = abandoned.OfType<Block.Open>().First(open => open.Account == account.Id);
        return bank.HasName(account.Name)
            ? bank.FindOwnerEver(opening.PublicKey)
            : throw new CliException(
                ExitCode.Failed,
                $"the bank has lost the import that opened the account of {account.Name}. Ask the treasurer to repeat "
                    + "the import, and then rejoin. Nothing was changed.");
    }

    private static RejoinEntry[] Entries(IEnumerable<Block> blocks, LedgerState ledger, Account? account)
    {
        Wording names = Wording.With(ledger);
        return
        [
            .. from block in blocks
               where account is not null && block.AffectedAccounts.Contains(account.Id)
               where block.Movement is not var (transfer, outcome)
                   || outcome == Outcome.Success || FailedCollection.IsMadeBy(transfer, outcome)
               select new RejoinEntry(
                   block.Movement?.Transfer.Id.ToString(), block.UnixMs, Describe(block, names), block.Memo,
                   block.Movement?.Transfer.PaymentKey ?? string.Empty),
        ];
    }

    private static string Describe(Block block, Wording names) => block switch
    {
        Block.Payment { Outcome: not Outcome.Success, Transfer: var claim } =>
            $"{names.Client(claim.To)} asks {names.Client(claim.From)} for {claim.Amount}",
        Block.Payment payment => names.Of(payment.Transfer),
        OperatorBlock booked => names.Of(booked.Order),
        ImportBlock import => names.Of(import.Terms),
        Block.Open open => $"{open.Name} opens an account with {open.Deposit}",
        Block.KeyChange change => $"{names.Client(change.Account)} gets a new key",
        _ => block.Operation,
    };

    private static IEnumerable<string> FindWarnings(
        ClientFolder folder, LedgerState bank, Account? before, Account? after)
    {
        if (after is null)
        {
            yield return bank.HasName(folder.Identity.Name)
                ? "the bank's history lacks this account, and its name belongs to an account with another key. Ask the "
                    + "operator whose that is: you cannot use it from here."
                : "the bank's history lacks this account. The next start opens it again as a new account, if the bank "
                    + "admits new ones.";
            yield break;
        }

        if (before is not null && before.Id != after.Id)
        {
            yield return $"this account's number changes from {before.Id} to {after.Id}.";
        }

        // A stored claim is signed for one account number and one temporary key.
        if (after.IsManaged && after.PublicKey != folder.Keys.PublicKey
            && !folder.KeyHandovers.Any(each => (each.From, each.To.Account) == (after.PublicKey, after.Id)))
        {
            yield return "this account is unclaimed in the bank's history. After rejoining, claim it again on this "
                + "device with your personal invitation.";
        }
        else if (after.PublicKey != folder.Keys.PublicKey)
        {
            yield return "the bank's history has another key for this account. If you claimed the account or replaced "
                + "its key on this device, the next start sends that change again. If the bank refuses it, the "
                + "account has to be claimed or recovered again.";
        }
    }

    private static IEnumerable<string> CheckEvidence(ClientFolder folder, long fork)
    {
        Checkpoint? signed = folder.Mark?.Checkpoint
            ?? CheckpointFile.Read(ClientFolder.MarkPath(ChainSwap.EvidencePath(folder)))?.Checkpoint;
        if (signed is null || signed.Index < fork)
        {
            yield return "this device has no signature of the bank for the entries that are lost, so its copy does "
                + "not prove that the bank had recorded them.";
        }
    }
}
