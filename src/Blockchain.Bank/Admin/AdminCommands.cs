using Blockchain.Bank.Contracts;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;
using static Blockchain.Bank.Admin.AdminParameter;

namespace Blockchain.Bank.Admin;

/// <summary>The grammar and output of every admin command. The subcommands, the prompt and their help are all built
/// from <see cref="All"/>.</summary>
public static class AdminCommands
{
    /// <summary>The commands, in the order in which help lists them.</summary>
    public static IReadOnlyList<AdminCommand> All { get; } =
    [
        new("status", [], "--json", "Shows the clients, their versions, who holds the lock and who is awaited.",
            static line => line.Words is [] ? StatusAsync : null) { Effect = AdminEffect.ReadOnly },
        new("evict", [Account], "bob", "Removes a participant from the view; it may rejoin at once.",
            static line => line.Words is [var name] ? Evict(name) : null),
        new("suspend", [Account], "bob", "Keeps an account out, and stops collections from it, until 'resume'.",
            static line => line.Words is [var name] ? Suspend(name, suspended: true) : null),
        new("resume", [Account], "bob", "Lets a suspended account join again.",
            static line => line.Words is [var name] ? Suspend(name, suspended: false) : null),
        new("revoke", [Account], "bob", "Ends a closed account's access, and replaces the general invitation.",
            static line => line.Words is [var name] ? Revoke(name) : null),
        new("reinvite", [Account], "bob", "Voids an unclaimed account's personal invitation, and writes a new one.",
            static line => line.Words is [var name] ? Reinvite(name) : null),
        new("admission", [new("open|closed", "Whether new accounts can be opened.")], "closed",
            "Allows or refuses new accounts.",
            static line => line.Words is [var word] ? Admission(word.ToLowerInvariant()) : null),
        .. RestoreCommands.All,
        LossCommands.Clear,
        .. BookingCommands.All,
        .. ClockCommands.All,
    ];

    /// <summary>The command with a name, in any case; null if there is none.</summary>
    public static AdminCommand? Find(string name) =>
        All.FirstOrDefault(command => command.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    private static AdminAction Evict(string name) => async (bank, cancel) =>
    {
        AccountChangeDto result = await bank.EvictAsync(name, cancel);
        return new(result, result.Changed ? $"Evicted {result.Name}" : $"{result.Name} is not a member");
    };

    private static AdminAction Suspend(string name, bool suspended) => async (bank, cancel) =>
    {
        AccountChangeDto result = await bank.SetSuspendedAsync(name, suspended, cancel);
        string line = (suspended, result.Changed) switch
        {
            (true, true) => $"{result.Name} is suspended until 'resume {result.Name}'",
            (true, false) => $"{result.Name} is already suspended",
            (false, true) => $"{result.Name} may join again",
            (false, false) => $"{result.Name} is not suspended",
        };
        return new(result, [line, .. (result.Warnings ?? []).Select(each => $"warning: {Invocation.Here(each)}")]);
    };

    private static AdminAction Revoke(string name) => async (bank, cancel) =>
    {
        RevocationDto result = await bank.RevokeAsync(name, cancel);
        return new(result, [.. CloseCommand.Describe(result)]);
    };

    private static AdminAction Reinvite(string name) => async (bank, cancel) =>
    {
        ReinvitationDto result = await bank.ReinviteAsync(name, cancel);
        return new(result,
        [
            $"the old invitation of {result.Name} is void   block {result.Block}",
            $"the new one is in {result.Invitation}. Send it privately: whoever has it can claim the account."
                + (result.Link is null ? null : $" Its link for a browser is in {result.Link}."),
            .. result.Warnings.Select(warning => $"warning: {warning}"),
        ]);
    };

    private static AdminAction? Admission(string state) => state is "open" or "closed"
        ? async (bank, cancel) => new(await bank.SetAdmissionAsync(state == "open", cancel), $"admission is {state}")
        : null;

    private static IEnumerable<string> RestoreNotes(BankStatusDto status)
    {
        if (status.State == BankStates.Alarm)
        {
            yield return Invocation.Here(
                "next       'blockchain admin resolve' shows both histories, and can end the ALARM.");
        }

        if (status.Restore is { } restore && status.State != BankStates.Alarm)
        {
            foreach (string line in RestoreCommands.Describe(restore))
            {
                yield return line;
            }

            yield return $"next       {RestoreCommands.OpenEveryDevice}";
            yield return Invocation.Here("next       'blockchain admin release' lets the bank serve.");
        }

        if (status.MissingFrom is [_, ..] holders)
        {
            yield return $"next       {Invocation.Here(BankStatus.DescribeMissing(holders))}";
        }

        if (status.SuspendedUnknown is [_, ..] names)
        {
            yield return $"warning    suspended, but not in the ledger: {string.Join(", ", names)}";
        }
    }

    private static async Task<AdminReply> StatusAsync(IBankAdmin bank, CancellationToken cancel)
    {
        BankStatusDto status = await bank.GetStatusAsync(cancel);
        TextTable table = new(">id", "name", "member", "connected", "version", "notes");
        foreach (AccountStatusDto account in status.Accounts)
        {
            string?[] notes =
            [
                account.Follower ? "follower" : null,
                account is { Managed: true, Closed: false } ? "managed" : null,
                account.Suspended ? "suspended" : null,
                account.Revoked ? "revoked" : null,
                account.Closed ? "closed" : account.CreditLimit != "0.00" ? $"limit {account.CreditLimit}" : null,
                account.RecoverableByTreasurer ? "the treasurer can take it over through guardians" : null,
                account.RecoverableBy is [_, ..] others
                    ? $"{string.Join(" or ", others)} alone can take it over through guardians"
                    : null,
                account.UnrecoveredBlocks > 0 ? $"holds {account.UnrecoveredBlocks} unrecovered blocks" : null,
                account.WaitingFor.Length > 0 ? $"transfer waiting for {string.Join(", ", account.WaitingFor)}" : null,
            ];
            table.Add(
                $"{account.Id}", account.Name, account.Member ? "yes" : "no", account.Connected ? "yes" : "no",
                account.Version ?? "-", string.Join("; ", notes.OfType<string>()));
        }

        string? reason = status.Reason ?? BankStates.Explain(status.State);
        return new(status,
        [
            $"state      {status.State}{(reason is null ? "" : $": {reason}")}",
            $"version    {status.Version}",
            $"ledger     {status.Blocks} blocks, view {status.Epoch}",
            $"admission  {(status.AdmissionOpen ? "open" : "closed")}, opening deposit {status.Deposit}",
            $"lock       {(status.LockHolder is { } holder ? $"held by {holder}" : "free")}",
            $"awaited    {string.Join(", ", status.Awaited.DefaultIfEmpty("none"))}",
            .. status.BackupTime is { } time ? [$"backup     {time}"] : Array.Empty<string>(),
            .. status.BackupWarning is { } stale ? [$"warning    {stale}"] : Array.Empty<string>(),
            .. RestoreNotes(status),
            .. LossCommands.StatusLines(status),
            .. (status.ClockWarnings ?? []).Select(warning => $"warning    {warning}"),
            .. status.Accounts.SelectMany(account =>
                (account.Ignored ?? []).Select(peer => $"warning    {account.Name} is {peer.Describe()}")),
            "",
            .. table.Lines(),
        ]);
    }
}
