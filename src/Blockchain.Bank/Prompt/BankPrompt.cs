using System.Globalization;
using Blockchain.Bank.Admin;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Core.Audit;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Hosting.Terminal;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Prompt;

/// <summary>What an operator can ask at the bank's terminal.</summary>
public sealed class BankPrompt(BankService service, ILedgerStore store, TextWriter output)
{
    private const string Help = """
        Ledger
          balance [CLIENT|all]    Shows balances. Also: b, p, print, print_table.
          clients                 Lists the accounts, members and connections.
          verify                  Audits the stored ledger.
          help [COMMAND]          Lists the commands, or explains one of those below.
          exit, quit, q           Stops the bank. Its clients wait until it is back.
        Administration
        """;

    /// <summary>What to do when a client contradicts the ledger.</summary>
    public const string Remedy = "Run 'blockchain admin resolve' to see both histories and keep the bank's. "
        + "A restart does not end the ALARM (docs/restore.md).";

    private static readonly string[] Words =
    [
        "balance", "print_table", "print", "p", "clients", "verify", "help", "exit", "quit", "q",
        .. AdminCommands.All.Select(static command => command.Name),
    ];

    /// <summary>What stands before the operator's words.</summary>
    public const string Text = "bank> ";

    internal BankAdmin Admin { get; init; } = new(service);

    /// <summary>Shows a question and reads the answer; null without a terminal.</summary>
    public Func<string, Task<string?>>? Ask { get; set; }

    /// <summary>The commands, or the options of a command, that begin with the last word of what was typed.</summary>
    public static IReadOnlyList<string> Complete(string before)
    {
        string last = before[(before.LastIndexOfAny([' ', ';']) + 1)..];
        string[] earlier = before[..^last.Length].Split(';')[^1].Split(' ', StringSplitOptions.RemoveEmptyEntries);
        IEnumerable<string> words = earlier switch
        {
            [] => Words.Where(word => word.Length > 1),
            [var first] when IsHelp(first) => AdminCommands.All.Select(command => command.Name),
            [var first, ..] => AdminCommands.Find(first)?.Complete(last) ?? [],
        };

        // Where a name or an amount may be due, an option is offered only after its first dash.
        return
        [
            .. words.Where(word =>
                word.StartsWith(last, StringComparison.OrdinalIgnoreCase) && (last.Length > 0 || word[0] != '-')),
        ];
    }

    /// <summary>Whether an operator should see it as it happens; most happens all the time.</summary>
    public static bool Tells(BankEvent happened) =>
        happened is not (BankEvent.Ordered or BankEvent.Durable or BankEvent.Refused);

    /// <summary>What an operator should see as it happens; null for what happens all the time.</summary>
    public static string? Describe(BankEvent happened, Wording names) => happened switch
    {
        BankEvent.Alarm => $"{names.Of(happened)} {Invocation.Here(Remedy)}",
        BankEvent.ViewMade made => ViewNotice.Of(made.View, made.Cause),
        _ when Tells(happened) => names.Of(happened),
        _ => null,
    };

    /// <summary>Reads commands line by line until one says to stop, or until there are no more.</summary>
    /// <param name="readLine">Gives the next line; null for no more.</param>
    public async Task RunAsync(Func<CancellationToken, Task<string?>> readLine, CancellationToken cancel)
    {
        bool goesOn = true;
        while (goesOn)
        {
            await output.WriteAsync(Text.AsMemory(), cancel);
            await output.FlushAsync(cancel);
            goesOn = await readLine(cancel) is { } line && await ExecuteAsync(line, cancel);
        }
    }

    /// <summary>Does one line. Case does not matter, `;` separates commands, `#` starts a comment.</summary>
    /// <returns>False when the operator wants the bank to stop.</returns>
    public async Task<bool> ExecuteAsync(string line, CancellationToken cancel)
    {
        Queue<CommandWords> commands = new(CommandTokenizer.Split(line, IsDepositText));
        while (commands.TryDequeue(out CommandWords? command))
        {
            cancel.ThrowIfCancellationRequested();

            // In "deposit bob 5 rent; May --key k" the semicolon cuts off the key, which the deposit must notice.
            string cutOff = string.Concat(commands
                .TakeWhile(next => !Words.Contains(next.Raw[0], StringComparer.OrdinalIgnoreCase))
                .Select(next => $"; {string.Join(' ', next.Raw)} {next.Comment}"));
            if (command.Fault is { } fault)
            {
                await output.WriteLineAsync(fault.Message);
            }
            else if (!await ExecuteOneAsync(command with { Comment = command.Comment + cutOff }, cancel))
            {
                return false;
            }
        }

        return true;
    }

    // As at a client's prompt, "#12" in a memo or as a key does not start a comment.
    private static bool IsDepositText(IReadOnlyList<string> before, string word) =>
        before is [var name, ..] && name.Equals("deposit", StringComparison.OrdinalIgnoreCase)
            && word.Any(char.IsAsciiDigit);

    private async Task<bool> ExecuteOneAsync(CommandWords written, CancellationToken cancel)
    {
        string[] words = [.. written.Words];
        string command = string.Join(' ', words);
        AdminCommand? admin = AdminCommands.Find(words[0]);
        try
        {
            switch (command.ToLowerInvariant())
            {
                case "print_table" or "print table" or "print" or "p":
                    await PrintTableAsync("all", cancel);
                    break;
                case var _ when words[0].ToLowerInvariant() is "balance" or "balances" or "bal" or "b":
                    await PrintTableAsync(words.Length == 1 ? "all" : string.Join(' ', words[1..]), cancel);
                    break;
                case var _ when words[0].ToLowerInvariant() is "t" or "transfer" or "pay" or "send":
                    await output.WriteLineAsync("Transfers are made at a client. Type this at the payer's prompt.");
                    break;
                case var _ when words[0].ToLowerInvariant() is "trace" or "delay" or "queue" or "why" or "history":
                    await output.WriteLineAsync($"{words[0]} is a client's command. 'help' lists the bank's.");
                    break;
                case var typed when typed.Split(' ') is ["print_chain" or "chain" or "block", ..]
                    or ["print" or "p", "chain" or "blockchain" or "full" or "last" or [>= '0' and <= '9', ..], ..]:
                    await output.WriteLineAsync("The clients show the chain. Type this at a client's prompt.");
                    break;
                case "clients":
                    await PrintClientsAsync(cancel);
                    break;
                case "verify":
                    await VerifyAsync(cancel);
                    break;
                case var _ when admin is not null:
                    CommandWords rest = written with { Words = words[1..], Raw = [.. written.Raw.Skip(1)] };
                    AdminReply reply = await admin.Parse(rest, new AdminConsole(output, Ask))(Admin, cancel);
                    await output.WriteLineAsync(string.Join(output.NewLine, reply.Lines));
                    break;
                case var _ when IsHelp(words[0]):
                    await output.WriteLineAsync(string.Join(output.NewLine, HelpOn(words.ElementAtOrDefault(1))));
                    break;
                case "exit" or "quit" or "q":
                    return false;
                default:
                    string hint = Suggestion.Nearest(words[0], Words.Where(known => known.Length > 1)) is { } word
                        ? $" Did you mean {word}?"
                        : " Type help.";
                    await output.WriteLineAsync($"no such command: {Printable(command)}.{hint}");
                    break;
            }
        }
        catch (Exception fault) when (fault is BankBusyException or ApiException or CliException)
        {
            await output.WriteLineAsync(Invocation.Here(Secrets.Hide(fault.Message, words)));
        }

        return true;
    }

    private static bool IsHelp(string word) => word.ToLowerInvariant() is "help" or "?";

    private static IEnumerable<string> HelpOn(string? name) => name is not null && AdminCommands.Find(name) is { } one
        ? AdminHelp.Page(one, prefix: string.Empty, common: [])
        : [Help, .. AdminHelp.Overview()];

    private async Task PrintTableAsync(string account, CancellationToken cancel)
    {
        if (await service.ReadAsync(BankStates.WhyOutdated, cancel) is { } reason)
        {
            throw new CliException(ExitCode.Failed, reason);
        }

        TextTable table = new(">client_id", "name", ">balance");
        string[][] rows = await service.ReadAsync(
            static bank => Enumerable.Range(1, bank.DurableAccounts).Select(id => new[]
            {
                id.ToString(CultureInfo.InvariantCulture), bank.Ledger.Find(id)!.Name,
                bank.DurableBalance(id)!.Value.ToString(),
            }).ToArray(),
            cancel);
        if (!account.Equals("all", StringComparison.OrdinalIgnoreCase))
        {
            rows =
            [
                Array.Find(rows, row => row[0] == account)
                    ?? Array.Find(rows, row => row[1].Equals(account, StringComparison.OrdinalIgnoreCase))
                    ?? throw new CliException(
                        ExitCode.Failed, $"there is no client {Printable(account)}. 'balance' lists the accounts."),
            ];
        }

        foreach (string[] row in rows)
        {
            table.Add(row);
        }

        await output.WriteLineAsync(string.Join(output.NewLine, table.Lines()));
    }

    private async Task PrintClientsAsync(CancellationToken cancel)
    {
        string[][] rows = await service.ReadAsync(
            static bank =>
                Enumerable.Range(1, bank.DurableAccounts).Select(id => Describe(bank, id)).ToArray(), cancel);
        TextTable table = new(">client_id", "member", "connected", "name", "address");
        Array.ForEach(rows, table.Add);
        await output.WriteLineAsync(string.Join(output.NewLine, table.Lines()));
    }

    private async Task VerifyAsync(CancellationToken cancel)
    {
        try
        {
            AuditReport report = await Task.Run(() => LedgerCheck.Run(store, cancel), cancel);
            await output.WriteLineAsync(report.Fault is { } fault
                ? $"block {fault.Index}: {fault.Explanation}"
                : $"Verified {report.Count} blocks: {report.Transfers} transfers, {report.Accounts} accounts."
                    + $"{output.NewLine}Balances sum to {report.Total}; the last hash is {report.Head.Short}."
                    + (report.Reconciliation is { } sums ? output.NewLine + sums : string.Empty));
        }
        catch (IntegrityException fault)
        {
            await output.WriteLineAsync($"block {fault.Index}: {fault.Message}");
        }
    }

    private static string[] Describe(BankProcess bank, int id)
    {
        MemberInfo? member = bank.View?.Members.FirstOrDefault(member => member.Id == id);
        return
        [
            id.ToString(CultureInfo.InvariantCulture),
            member is not null ? "yes" : bank.IsFollowing(id) ? "follower" : "no",
            bank.IsConnected(id) ? "yes" : "no",
            bank.Ledger.Find(id)!.Name,
            Printable(member?.Endpoint ?? string.Empty),
        ];
    }

    private static string Printable(string text) =>
        string.Concat(Secrets.HideInValue(text).Select(static letter => char.IsControl(letter) ? '?' : letter));
}
