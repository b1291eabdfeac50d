using System.CommandLine;
using System.Text.Json;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Cli.Ledgers;
using Blockchain.Cli.Operations;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain reconcile SOURCE AMOUNT</c>: checks the books against the real money.</summary>
internal sealed class ReconcileVerb
{
    private const int MaxRows = 30;

    private readonly Argument<string> _source = StatementSettings.Source();

    private readonly Argument<string> _amount = new("AMOUNT")
    {
        Description = "The money that the group has in its real-world account and in cash. It may be 0 or negative.",
    };

    private readonly Setting<string> _bankKey = BankKeySetting.Create();
    private readonly ZoneSetting _zone = new();
    private readonly Setting<string> _data = CommonSettings.Data();
    private readonly Option<bool> _json = CommonSettings.Json();

    public static Command Create() => new ReconcileVerb().Build();

    private static string[] Describe(Reconciliation result)
    {
        if (result.Equal)
        {
            return [$"Equal: the balances add up to {result.Total}."];
        }

        string size = result.Difference.TrimStart('-');
        return
        [
            .. result.Entries is [] ? ["There are no deposits, corrections or withdrawals."] : Tabulate(result, size),
            $"The balances add up to {result.Total}, of which {result.Opening} are opening balances.",
            $"DIFFERENT: the ledger has {size} {(size == result.Difference ? "more" : "less")} than the real "
                + $"{result.Amount}.",
        ];
    }

    private static IEnumerable<string> Tabulate(Reconciliation result, string size)
    {
        TextTable table = new("", ">block", "date", "operation", "account", ">amount", "key", "memo");
        foreach (CashEntry entry in result.Entries.TakeLast(MaxRows))
        {
            table.Add(
                entry.Matches ? "*" : "", $"{entry.Block}", $"{entry.Date:O}", entry.Operation, entry.Name,
                entry.Amount, entry.Key, entry.Memo);
        }

        string[] lines =
        [
            "The latest entries, with their value dates if they have any:", .. table.Lines(),
            result.Entries.Any(entry => entry.Matches)
                ? $"* is exactly {size}. Is such an entry wrong, repeated or still missing?"
                : $"No entry is exactly {size}.",
        ];
        int omitted = result.Entries.Length - MaxRows;
        return omitted > 0 ? lines.Append($"--json lists {omitted} more of exactly {size}.") : lines;
    }

    private Command Build() => Verb.Create(
        "reconcile", "Verifies a ledger, and exits with 5 unless its balances add up to the group's real money.",
        "blockchain reconcile ledger.jsonl 632.50",
        [_source, _amount, _bankKey.Option, _zone.Option, _data.Option, _json], RunAsync);

    private async Task<int> RunAsync(VerbContext context)
    {
        SettingsReader settings = context.Settings;
        (string? key, string? data) = (settings.Read(_bankKey), settings.Read(_data));
        (Zone zone, bool asJson) = (_zone.Read(settings), settings.Read(_json));
        if (MemberCells.ReadTotal(context.Parsed.GetRequiredValue(_amount), out Money amount) is { } error)
        {
            settings.Fault(error);
        }

        settings.ThrowIfFaulty();
        DataFolders folders = DataFolders.Find(data);
        using LedgerSource source = LedgerSources.FindOne(context.Parsed.GetRequiredValue(_source), folders);
        (VerifiedLedger ledger, BankComparison comparison) =
            await BankComparison.AuditAsync(source, key, folders, context.Stopping);
        if (comparison.Objection is { } objection)
        {
            throw objection.About(source);
        }

        Recency recency = ledger.Recency with { Zone = zone };
        Reconciliation result = Reconciliation.Of(ledger.Source.Title, ledger.State, amount, zone) with
        {
            LastBlockTime = recency.LastBlock?.UtcDateTime,
            Notes = [.. ledger.Notes],
        };
        string[] lines =
        [
            $"{result.Source}: verified up to block {result.LastBlock}",
            .. recency.Describe(TimeProvider.System.GetUtcNow()).Concat(result.Notes).Select(line => $"  {line}"),
            .. Describe(result),
        ];
        await Console.Out.WriteLineAsync(asJson
            ? JsonSerializer.Serialize(result, OperationsJson.Default.Reconciliation)
            : string.Join(Environment.NewLine, lines.Select(line => PlainText.Of(line))));
        return result.Equal ? ExitCode.Done : ExitCode.Unreconciled;
    }
}
