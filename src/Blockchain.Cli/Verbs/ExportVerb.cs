using System.CommandLine;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Cli.Ledgers;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;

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
        ZoneSetting tz = new();
        return Verb.Create(
            "export",
            "Exports a ledger's settled blocks and the bank's signature, or a node's chain, as JSON Lines. 'verify' "
                + "checks the result.",
            "blockchain export http://127.0.0.1:8000 --output ledger.jsonl\nblockchain export alice\n"
                + "blockchain export http://127.0.0.1:8100 > chain.jsonl",
            [source, output.Option, tz.Option, data.Option],
            context =>
            {
                string? folder = context.Settings.Read(data);
                string? path = context.Settings.Read(output);
                Zone zone = tz.Read(context.Settings);
                context.Settings.ThrowIfFaulty();
                return RunAsync(
                    context.Parsed.GetRequiredValue(source), DataFolders.Find(folder), path, zone, context.Stopping);
            });
    }

    private static async Task<int> RunAsync(
        string text, DataFolders folders, string? path, Zone zone, CancellationToken cancellation)
    {
        using LedgerSource named = LedgerSources.FindOne(text, folders);
        LedgerSource source = await named.ResolveAsync(cancellation);
        if (path is not null)
        {
            await OutputFile.WriteAsync(path, text, file => source.ExportAsync(file, cancellation));
        }
        else
        {
            await using BufferedStream output = new(Console.OpenStandardOutput(), 1 << 16);
            await source.ExportAsync(output, cancellation);
        }

        Recency recency = Recency.Of(source, source.LastExportedMs) with { Zone = zone };
        foreach (string line in recency.Describe(TimeProvider.System.GetUtcNow()))
        {
            await Console.Error.WriteLineAsync(line);
        }

        if (source.PartialCopyNote is { } partial)
        {
            await Console.Error.WriteLineAsync($"warning: {partial}.");
        }
        else if (source is ClientFolderSource { IsRunning: false })
        {
            await Console.Error.WriteLineAsync(
                "note: this client is stopped, so its copy ends where it last ran. To include any later blocks, "
                    + "export from the bank.");
        }

        if (source.ExportCaveat is { } caveat)
        {
            await Console.Error.WriteLineAsync(
                $"warning: {caveat}. For a file that is signed to its end, export from the running bank.");
        }

        return ExitCode.Done;
    }
}
