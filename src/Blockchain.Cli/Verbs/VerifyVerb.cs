using System.CommandLine;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Cli.Ledgers;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain verify SOURCE [SOURCE…]</c>: audits ledgers and compares them.</summary>
public static class VerifyVerb
{
    private const string Examples = """
        blockchain verify http://127.0.0.1:8000 alice bob
        blockchain verify ledger.jsonl
        blockchain verify http://127.0.0.1:8100 chain.jsonl
        """;

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        Argument<string[]> sources = new("SOURCE")
        {
            Description = "What to verify. A folder can be a client's, a stopped bank's or node's, a backup or a whole "
                + "data folder. A name selects a client or node in the data folder. An address can be that of a "
                + "running bank, client or node, or a PostgreSQL address as for 'bank --store'. A file can be an "
                + "export, a receipt or a ZIP file from the account page; - reads standard input.",
            Arity = ArgumentArity.OneOrMore,
        };
        Setting<string> data = CommonSettings.Data();
        Setting<string> bankKey = BankKeySetting.Create();
        ZoneSetting tz = new();
        Option<bool> json = CommonSettings.Json();
        return Verb.Create(
            "verify",
            "Audits ledgers (hash links, order, balances, signatures and transfer ids) and checks that they agree.",
            Examples,
            [sources, data.Option, bankKey.Option, tz.Option, json],
            context =>
            {
                string? folder = context.Settings.Read(data);
                string? key = context.Settings.Read(bankKey);
                bool asJson = context.Settings.Read(json);
                Zone zone = tz.Read(context.Settings);
                context.Settings.ThrowIfFaulty();
                return RunAsync(
                    context.Parsed.GetRequiredValue(sources), DataFolders.Find(folder), key, asJson, zone,
                    context.Stopping);
            });
    }

    private static async Task<int> RunAsync(
        string[] texts, DataFolders folders, string? bankKey, bool asJson, Zone zone, CancellationToken cancellation)
    {
        // Restore refuses a backup that has lost its manifest. Other readers need only its ledger, and accept it.
        LedgerSource[] sources =
        [
            .. texts.SelectMany(text =>
                BackupSource.LacksManifest(text) ? [new BackupSource(text, text)] : LedgerSources.Find(text, folders)),
        ];
        SourceResult[] results = Array.ConvertAll(
            Verdicts.Judge(await Verification.AuditAllAsync(sources, bankKey, cancellation), bankKey, folders),
            result => result with { Recency = result.Recency with { Zone = zone } });
        Parting? parting = Verification.FindParting(results);
        Console.Out.WriteLine(asJson
            ? VerificationText.ToJson(results, parting)
            : VerificationText.Describe(results, parting).TrimEnd());
        bool good = parting is null && results.All(result => result.Report is null or { Holds: true });
        return good ? results.Max(result => result.FailureCode) : ExitCode.Integrity;
    }
}
