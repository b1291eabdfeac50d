using System.CommandLine;
using System.Text.Json;
using Blockchain.Cli.Ledgers;
using Blockchain.Cli.Operations;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain diff FIRST SECOND</c>: the transfers that only one of two ledgers has.</summary>
internal static class DiffVerb
{
    /// <summary>Creates the subcommand.</summary>
    public static Command Create()
    {
        Argument<string> first = new("FIRST") { Description = "A folder, name, address, database or exported file." };
        Argument<string> second = new("SECOND") { Description = "Another copy of the same ledger." };
        Setting<string> data = CommonSettings.Data();
        Setting<string> bankKey = BankKeySetting.Create();
        Option<bool> json = CommonSettings.Json();
        return Verb.Create(
            "diff",
            "Lists the transfers that only one of two copies of a ledger has. Exits with 4 if they have diverged.",
            "blockchain diff bank alice",
            [first, second, data.Option, bankKey.Option, json],
            async context =>
            {
                DataFolders folders = DataFolders.Find(context.Settings.Read(data));
                string? key = context.Settings.Read(bankKey);
                bool asJson = context.Settings.Read(json);
                context.Settings.ThrowIfFaulty();
                using LedgerSource left = Find(first);
                using LedgerSource right = Find(second);
                LedgerDifference difference = await LedgerDiff.RunAsync(left, right, key, context.Stopping);
                Console.Out.WriteLine(asJson
                    ? JsonSerializer.Serialize(difference, OperationsJson.Default.LedgerDifference)
                    : string.Join(Environment.NewLine, Describe(difference)));
                return difference.Diverged ? ExitCode.Integrity : ExitCode.Done;

                LedgerSource Find(Argument<string> source) => context.Parsed.GetRequiredValue(source) switch
                {
                    "-" => throw new CliException(ExitCode.Usage, "diff cannot read standard input. Name a file."),
                    string text => LedgerSources.FindOne(text, folders),
                };
            });
    }

    private static IEnumerable<string> Describe(LedgerDifference difference)
    {
        string verdict = difference.Diverged
            ? $"the ledgers diverge at block {difference.Common}"
            : $"the ledgers agree on the {difference.Common} blocks that both have";
        IEnumerable<string> notes = difference.Sources.Where(side => side.Note is not null)
            .Select(side => $"{side.Source}: {side.Note}");
        return difference.Sources.SelectMany(Describe).Prepend(string.Join("; ", notes.Prepend(verdict)));
    }

    internal static IEnumerable<string> Describe(LedgerSide side)
    {
        ILookup<bool, string> lines = side.Only.Concat(side.Unconfirmed).ToLookup(entry => entry.Unconfirmed, Line);
        IEnumerable<string> only = lines[false].DefaultIfEmpty("  nothing").Prepend($"only in {side.Source}:");
        return lines.Contains(true) ? [.. only, $"unconfirmed in {side.Source}:", .. lines[true]] : only;

        static string Line(LedgerEntry entry) => $"  block {entry.Block.Index}  {entry.Text}";
    }
}
