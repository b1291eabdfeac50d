using System.CommandLine;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Cli.Ledgers;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain report SOURCE</c>: all accounts of a verified ledger, and their statements.</summary>
internal sealed class ReportVerb
{
    private const string Examples = """
        blockchain report ledger.jsonl --from 2026 --to 2026 --tz America/Los_Angeles
        blockchain report alice --from 2026 --to 2026 --format csv --statements 2026
        """;

    private readonly StatementSettings _settings = new();

    private readonly Setting<string> _folder = new(
        "--statements", "Also write every account's statement into this new folder.", "DIR", null, Texts.Path);

    public static Command Create() => new ReportVerb().Build();

    private static async Task WriteStatementsAsync(
        StatementJob job, StatementBuilder statements, string folder, CancellationToken cancellation)
    {
        // The number keeps a name such as "con" from being taken for a device on Windows.
        await OutputFolder.WriteAsync(
            folder,
            statements.Accounts.Select(statements.Build).Select(each =>
                ($"{each.Account}-{each.Name}.{job.Format.Extension}", job.Encode(job.Format.Render(each)))),
            cancellation);
        await Console.Error.WriteLineAsync(
            $"wrote {VerificationText.Plural(statements.Accounts.Count, "statement")} to {folder}");
    }

    private Command Build() => Verb.Create(
        "report", "Verifies a ledger and prints every account's balances, money in and money out.", Examples,
        [_folder.Option, .. _settings.Symbols], RunAsync);

    private async Task<int> RunAsync(VerbContext context)
    {
        string? folder = context.Settings.Read(_folder);
        using StatementJob job = _settings.Read(context);
        if (folder is not null)
        {
            OutputFolder.ThrowIfTaken(folder);
        }

        VerifiedLedger ledger = await job.AuditAsync(context.Stopping);
        ReportBuilder report = new(ledger.State, ledger.Count, job.Period) { SourceCaveat = ledger.Caveat };
        IReadOnlyList<int> accounts = folder is null ? [] : report.Accounts;
        StatementBuilder statements = new(ledger.State, ledger.Count, accounts, job.Period)
        {
            SourceCaveat = ledger.Caveat,
        };
        await job.ReadAsync(ledger, [report, statements], context.Stopping);
        foreach (string note in LateEntries.Describe(ledger.State, job.Period))
        {
            await Console.Error.WriteLineAsync($"note: {note}");
        }

        if (folder is not null)
        {
            await WriteStatementsAsync(job, statements, folder, context.Stopping);
        }

        await job.WriteAsync(job.Format.Render(report.Build()));
        return job.Conclude();
    }
}
