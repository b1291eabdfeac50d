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
            Description = "A folder of a stopped bank or node, or of a client, the name of a client or node in the "
                + "data folder, the address of a running bank, client or node, or PostgreSQL as bank --store names it.",
        };
        Setting<string> data = CommonSettings.Data();
        Setting<string?> output = OutputFile.Setting();
        return Verb.Create(
            "export",
            "Prints the settled blocks of a ledger as JSON, one block a line, and the bank's signature, or the chain "
                + "of a node of the open network. 'verify' checks such a file.",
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
            await OutputFile.WriteAsync(path, file => source.ExportAsync(file, cancellation));
            return ExitCode.Done;
        }

        await using BufferedStream output = new(Console.OpenStandardOutput(), 1 << 16);
        await source.ExportAsync(output, cancellation);
        return ExitCode.Done;
    }
}
