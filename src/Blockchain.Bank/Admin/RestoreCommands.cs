using Blockchain.Bank.Contracts;
using Blockchain.Infrastructure;

namespace Blockchain.Bank.Admin;

/// <summary>The grammar and output of the admin commands that give up blocks: <c>release</c> and <c>resolve</c>.
/// </summary>
public static class RestoreCommands
{
    public const string OpenEveryDevice =
        "Ask the members to open their account on every device that they use, and to leave it open.";

    private const string Yes = "--yes";

    public static IReadOnlyList<AdminCommand> All { get; } =
    [
        new("release",
            [
                new("[NAME]", "An account's name or number. Without one, the whole wait ends."),
                new(Yes, "Do not ask for confirmation."),
            ],
            "bob", "Lets a restored bank serve, or stops waiting for one client's blocks. Can cause a fork.",
            static line => Parse(line) is var (name, yes) ? Release(name, yes, line.Console) : null)
        {
            Effect = AdminEffect.SeveralSteps,
        },
        new("resolve",
            [
                new("[FORK]", "The ID of the fork that you reviewed; any other fork is left unresolved."),
                new(Yes, "Keep the bank's history without asking."),
            ],
            "", "Shows both sides of a fork, and ends the ALARM by keeping the bank's.",
            static line => Parse(line) is var (id, yes) ? Resolve(id, yes, line.Console) : null)
        {
            Effect = AdminEffect.SeveralSteps,
            Timeout = TimeSpan.FromMinutes(5),
        },
    ];

    public static IEnumerable<string> Describe(RestoreDto restore)
    {
        yield return $"restored   from a backup or a copy of {restore.BackupTime ?? "an unknown date"}";
        if (restore.NewerBackup is { } newer)
        {
            yield return $"warning    {newer} has later blocks, and may have later settings. Unless you mean to give "
                + "them up, restore that instead.";
        }
    }

    private static (string? Subject, bool Yes)? Parse(AdminLine line)
    {
        string[] rest = [.. line.Words.Where(word => !word.Equals(Yes, StringComparison.OrdinalIgnoreCase))];
        return rest is [] or [not ['-', ..]] ? (rest.SingleOrDefault(), rest.Length < line.Words.Count) : null;
    }

    private static AdminAction Release(string? name, bool yes, AdminConsole console) => async (bank, cancel) =>
    {
        BankStatusDto status = await bank.GetStatusAsync(cancel);
        bool opens = name is null && status.Restore is not null;
        foreach (string line in opens ? Review(status) : [WarnOfFork(name is null ? "an absent client" : name)])
        {
            await console.Notices.WriteLineAsync(line);
        }

        if (!yes && (opens || console.CanAsk)
            && !await console.ConfirmAsync(opens ? "Let the bank serve?" : "Stop waiting?"))
        {
            string advice = console.CanAsk ? string.Empty : " If all this is right, add --yes.";
            throw new CliException(ExitCode.Failed, $"nothing was released.{advice}");
        }

        ReleaseDto result = await console.Attempt.SendAsync(
            () => name is null ? bank.ReleaseAsync(cancel) : bank.ReleaseAccountAsync(name, cancel));
        string?[] lines =
        [
            result.Skipped.Length > 0
                ? $"no longer waiting for {string.Join(", ", result.Skipped)}; transfers that only their stopped "
                    + "clients hold will be lost"
                : opens ? null : $"the bank is not waiting for {name ?? "any account"}",
            opens ? "the bank is released"
                : status.Restore is null ? null : "the bank serves only after 'release' without a name",
        ];
        return new(result, [.. lines.OfType<string>()]);
    };

    private static IEnumerable<string> Review(BankStatusDto status)
    {
        string[] absent = [.. status.Awaited.Union(status.MissingFrom ?? [])];
        return
        [
            .. Describe(status.Restore!),
            "suspended  " + List(
                status.Accounts.Where(each => each.Suspended).Select(each => each.Name)
                    .Concat(status.SuspendedUnknown ?? [])),
            $"admission  {(status.AdmissionOpen ? "open" : "closed")}",
            $"awaited    {List(absent)}",
            "Later settings are lost, so first repeat any 'suspend' and 'admission closed'. If an account that you",
            "have closed is open again, suspend it now, and close it after the release.",
            WarnOfFork(absent is [] ? "a member's other device" : "an awaited member or another device"),
        ];

        static string List(IEnumerable<string> names) => string.Join(", ", names.DefaultIfEmpty("none"));
    }

    private static string WarnOfFork(string who) =>
        $"warning: this can cause a fork. If {Core.Protocol.Wording.Plain(who)} holds entries that the bank lacks, "
            + "they are lost, and that client's return stops the bank until you run 'resolve'.";

    private static AdminAction Resolve(string? id, bool yes, AdminConsole console) => async (bank, cancel) =>
    {
        ForkDto fork = await bank.GetForkAsync(cancel);
        if (fork.Fork is null)
        {
            return new(fork, "there is no fork to resolve");
        }

        if (id is not null && !id.Equals(fork.Fork, StringComparison.OrdinalIgnoreCase))
        {
            throw new CliException(ExitCode.Failed, "that is not the current fork's id. Run 'resolve' to see it.");
        }

        string[] lines = [.. Describe(fork)];
        if (!yes && console.CanAsk)
        {
            await console.Notices.WriteLineAsync(string.Join(Environment.NewLine, lines));
            lines = [];
        }

        if (!yes && !await console.ConfirmAsync("Keep the bank's history?"))
        {
            string hint = $"nothing was changed. To keep the bank's history, run 'resolve {fork.Fork} --yes'.";
            return new(fork, [.. lines, hint, "To keep the client's, see docs/restore.md."])
            {
                ExitCode = ExitCode.Failed,
            };
        }

        // Without the ID, a repeat could resolve the next fork unreviewed.
        console.Attempt.Advice = $"Repeat it only as 'resolve {fork.Fork} --yes'.";
        ForkDto result = await console.Attempt.SendAsync(() => bank.ResolveForkAsync(fork.Fork, cancel));
        return new(result with { Sides = fork.Sides }, [.. lines, .. NextSteps(result)]);
    };

    private static IEnumerable<string> Describe(ForkDto fork)
    {
        string cause =
            $"fork {fork.Fork}: {fork.Holder} holds the bank's checkpoint for a different block {fork.Block}";
        if (fork.Sides is not { } sides)
        {
            return
            [
                cause,
                "The bank has no report of that history, so it cannot show what would be lost.",
                $"Start that client again, which sends one, or compare the two with '{Invocation.Command()} diff'.",
                "Without a report, each client with another checkpoint of this fork can stop the bank again.",
            ];
        }

        List<string> lines =
        [
            cause,
            $"the histories diverge at block {sides.Common}; the evidence is in {sides.Evidence}",
            .. Section("only in the bank's history, to be kept:", sides.OnlyBank),
            .. Section($"only in the history that {sides.Reporter} reported, to be given up:", sides.OnlyClient),
        ];
        if (sides.Unconfirmed.Length > 0)
        {
            lines.AddRange(Section("also reported, but not covered by the bank's signature:", sides.Unconfirmed));
        }

        if (sides.Omitted > 0)
        {
            lines.Add(
                Invocation.Here($"{sides.Omitted} more entries are not shown. 'blockchain diff' lists them all."));
        }

        return lines;
    }

    private static IEnumerable<string> Section(string title, ForkEntryDto[] entries) =>
        entries.Select(entry => $"  block {entry.Block}  {entry.Text}").DefaultIfEmpty("  nothing").Prepend(title);

    private static IEnumerable<string> NextSteps(ForkDto result)
    {
        yield return $"fork {result.Fork} is resolved: the bank keeps its history";
        yield return "First repeat any lost import, with the same list: its members cannot rejoin until you do. "
            + $"They, and anyone whose account or key was lost, also need the output of '{Invocation.Command()} "
            + "invite', for --bank.";
        yield return $"Tell {result.Holder}, and every other member with that history, to run "
            + "'blockchain client rejoin --name NAME' once the bank is serving.";
        yield return "Other clients that have stopped only need to be started again.";
        yield return "Repeat the lost deposits and closings. Of an account's lost limits, set only the latest. "
            + "Payers must repeat their lost transfers. "
            + "Use the original idempotency keys. For an entry that had none, see docs/api.md#paying-exactly-once.";
        if (result.AnotherFork)
        {
            yield return "warning: a different fork was also reported, so the ALARM continues. Run 'resolve' again.";
        }
    }
}
