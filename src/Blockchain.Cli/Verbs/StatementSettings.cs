using System.CommandLine;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Cli.Ledgers;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;

namespace Blockchain.Cli.Verbs;

/// <summary>The argument and options that <c>statement</c> and <c>report</c> share.</summary>
internal sealed class StatementSettings
{
    private readonly Argument<string> _source = Source();

    private readonly Setting<string> _from = new(
        "--from", "First day (YYYY-MM-DD), month (YYYY-MM) or year (YYYY).", "DATE", null, text => text);

    private readonly Setting<string> _to = new("--to", "Last day, month or year, inclusive.", "DATE", null, t => t);
    private readonly ZoneSetting _zone = new();
    private readonly Setting<string> _format =
        new("--format", "text, csv, json, hledger or hledger-strict.", "FORMAT", "text", t => t);

    private readonly Option<bool> _bom = new("--bom")
    {
        Description = "Start CSV with a byte order mark, so that Excel reads it as UTF-8.",
    };

    private readonly Setting<string> _bankKey = BankKeySetting.Create();
    private readonly Setting<string?> _output = OutputFile.Setting();
    private readonly Setting<string> _data = CommonSettings.Data();

    public Symbol[] Symbols =>
    [
        _source, _from.Option, _to.Option, _zone.Option, _format.Option, _bom, _bankKey.Option, _output.Option,
        _data.Option,
    ];

    public static Argument<string> Source() => new("SOURCE")
    {
        Description = "An export, a client's name or folder, a stopped bank, an address, or a PostgreSQL store.",
    };

    /// <summary>Reads the settings, and throws if these or any that were read before are invalid.</summary>
    public StatementJob Read(VerbContext context)
    {
        SettingsReader settings = context.Settings;
        (Period period, StatementFormat format) = ReadRequest(settings);
        (string? path, string? data) = (settings.Read(_output), settings.Read(_data));
        string? bankKey = settings.Read(_bankKey);
        bool withBom = settings.Read(_bom);
        if (withBom && format != StatementFormat.Parse("csv"))
        {
            settings.Fault("--bom requires --format csv.");
        }

        settings.ThrowIfFaulty();
        DataFolders folders = DataFolders.Find(data);
        LedgerSource source = LedgerSources.FindOne(context.Parsed.GetRequiredValue(_source), folders);
        return new StatementJob(source, period, format, withBom, path) { BankKey = bankKey, Folders = folders };
    }

    private (Period Period, StatementFormat Format) ReadRequest(SettingsReader reader)
    {
        try
        {
            return (
                Period.Parse(reader.Read(_from), reader.Read(_to)) with { Zone = _zone.Read(reader) },
                StatementFormat.Parse(reader.Read(_format)!));
        }
        catch (FormatException error)
        {
            throw new CliException(ExitCode.Usage, error.Message, error);
        }
    }
}
