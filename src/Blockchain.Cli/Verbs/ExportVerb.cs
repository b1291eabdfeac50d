using System.CommandLine;
using Blockchain.Cli.Ledgers;
using Blockchain.Commands;
using Blockchain.Commands.Settings;
using Blockchain.Host;

namespace Blockchain.Cli.Verbs;

/// <summary>
/// <c>blockchain export SOURCE</c>: the settled blocks as lines of JSON, the same bytes wherever they are kept.
/// </summary>
public static class ExportVerb
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        Argument<string> source = new("SOURCE")
        {
            Description =
                "The folder of a client or of a stopped bank or node, a client or node name, the address of a running "
                    + "process, or a PostgreSQL connection string.",
        };
        Setting<string> data = CommonSettings.Data();
        Setting<string?> output = OutputFile.Setting();
        return Verb.Create(
            "export",
            "Exports a ledger's settled blocks and the bank's signature, or a node's chain, as JSON Lines. 'verify' "
                + "checks the result.",
            "blockchain export http://127.0.0.1:8000 --output ledger.jsonl\nblockchain export alice\n"
                + "blockchain export http://127.0.0.1:8100 > chain.jsonl",
            [source, output.Option, data.Option],
            context =>
            {
                string? folder = context.Settings.Read(data);
                string? path = context.Settings.Read(output);
                context.Settings.ThrowIfFaulty();
                return RunAsync(
                    context.Parsed.GetRequiredValue(source), DataFolders.Find(folder), path, context.Stopping);
            });
    }

    private static async Task<int> RunAsync(
        string text, DataFolders folders, string? path, CancellationToken cancellation)
    {
        LedgerSource source = await LedgerSources.FindOne(text, folders).ResolveAsync(cancellation);
        if (path is not null)
        {
            await OutputFile.WriteAsync(path, text, file => source.ExportAsync(file, cancellation));
        }
        else
        {
            await using BufferedStream output = new(Console.OpenStandardOutput(), 1 << 16);
            await source.ExportAsync(output, cancellation);
        }

        foreach (string line in Recency.Of(source, source.LastExportedMs).Describe(TimeProvider.System.GetUtcNow()))
        {
            await Console.Error.WriteLineAsync(line);
        }

        return ExitCode.Done;
    }
}
