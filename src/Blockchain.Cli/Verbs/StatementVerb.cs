using System.CommandLine;
using System.Text;
using Blockchain.Cli.Ledgers;
using Blockchain.Commands;
using Blockchain.Commands.Settings;
using Blockchain.Host;
using Blockchain.Host.Statements;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain statement NAME SOURCE</c>: an account's statement from a verified ledger.</summary>
internal sealed class StatementVerb
{
    private const string Examples = """
        blockchain statement alice alice --from 2026-05 --to 2026-05
        blockchain statement alice ledger.jsonl --format hledger --output alice.journal
        """;

    private readonly Argument<string> _name = new("NAME") { Description = "The account's name or number." };

    private readonly Argument<string> _source = new("SOURCE")
    {
        Description = "An export, a client's name or folder, a stopped bank, an address, or a PostgreSQL store.",
    };

    private readonly Setting<string> _from = new(
        "--from", "First day (YYYY-MM-DD) or month (YYYY-MM), in UTC.", "DATE", null, text => text);

    private readonly Setting<string> _to = new("--to", "Last day or month, inclusive.", "DATE", null, text => text);
    private readonly Setting<string> _format = new("--format", "text, csv, json or hledger.", "FORMAT", "text", t => t);

    private readonly Option<bool> _bom = new("--bom")
    {
        Description = "Start a CSV statement with a byte order mark, so that Excel reads it as UTF-8.",
    };

    private readonly Setting<string?> _output = OutputFile.Setting();
    private readonly Setting<string> _data = CommonSettings.Data();

    public static Command Create() => new StatementVerb().Build();

    private Command Build() => Verb.Create(
        "statement", "Verifies a ledger and prints an account's statement.", Examples,
        [_name, _source, _from.Option, _to.Option, _format.Option, _bom, _output.Option, _data.Option], RunAsync);

    private async Task<int> RunAsync(VerbContext context)
    {
        (Period period, StatementFormat format) = ReadRequest(context.Settings);
        (string? path, string? data) = (context.Settings.Read(_output), context.Settings.Read(_data));
        bool withBom = context.Settings.Read(_bom);
        if (withBom && format != StatementFormat.Parse("csv"))
        {
            context.Settings.Fault("--bom requires --format csv.");
        }

        context.Settings.ThrowIfFaulty();
        LedgerSource source = await LedgerSources
            .FindOne(context.Parsed.GetRequiredValue(_source), DataFolders.Find(data)).ResolveAsync(context.Stopping);
        StatementBuilder statement = await VerifiedStatement.ReadAsync(
            source, context.Parsed.GetRequiredValue(_name), period, context.Stopping);
        foreach (string note in new[] { source.Note, period.To is null ? statement.Extent : statement.Caveat }
            .OfType<string>())
        {
            await Console.Error.WriteLineAsync(note);
        }

        string text = (withBom ? "\ufeff" : string.Empty) + format.Render(statement.Build());
        await (path is null
            ? Console.Out.WriteAsync(text)
            : OutputFile.WriteAsync(
                path, source.Title, file => file.WriteAsync(Encoding.UTF8.GetBytes(text)).AsTask()));
        return ExitCode.Done;
    }

    private (Period Period, StatementFormat Format) ReadRequest(SettingsReader reader)
    {
        try
        {
            return (Period.Parse(reader.Read(_from), reader.Read(_to)), StatementFormat.Parse(reader.Read(_format)!));
        }
        catch (FormatException error)
        {
            throw new CliException(ExitCode.Usage, error.Message, error);
        }
    }
}
