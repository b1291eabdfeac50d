using System.CommandLine;
using System.Text;
using Blockchain.Cli.Ledgers;
using Blockchain.Client.Receipts;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain receipt TXID SOURCE</c>: what shows somebody else that a payment stands in a
/// ledger.</summary>
public static class ReceiptVerb
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        Argument<string> txid = new("TXID") { Description = "Id of the transfer; 'print full' and 'block' show it." };
        Argument<string> source = new("SOURCE") { Description = "The ledger, as for 'export'." };
        Setting<string> data = CommonSettings.Data();
        Setting<string?> output = OutputFile.Setting();
        return Verb.Create(
            "receipt",
            "Prints a receipt for one transfer, which 'verify' can check offline without the ledger.",
            "blockchain receipt 01a2134a882a71018e6e96dd9137edb3 http://127.0.0.1:8000 --output r.json\n"
                + "blockchain verify r.json",
            [txid, source, output.Option, data.Option],
            async context =>
            {
                string? folder = context.Settings.Read(data);
                string? path = context.Settings.Read(output);
                context.Settings.ThrowIfFaulty();
                if (!TransferId.TryParse(context.Parsed.GetRequiredValue(txid), out TransferId id))
                {
                    throw new CliException(ExitCode.Usage, "the id of a transfer has 32 hexadecimal digits.");
                }

                using LedgerSource named =
                    LedgerSources.FindOne(context.Parsed.GetRequiredValue(source), DataFolders.Find(folder));
                LedgerSource ledger = await named.ResolveAsync(context.Stopping);
                Receipt receipt = await Receipt.MakeAsync(ledger, id, context.Stopping);
                byte[] line = [.. receipt.ToBytes(), (byte)'\n'];
                await (path is null
                    ? Console.Out.WriteAsync(Encoding.ASCII.GetString(line))
                    : OutputFile.WriteAsync(
                        path, context.Parsed.GetRequiredValue(source), file => file.WriteAsync(line).AsTask()));
                return ExitCode.Done;
            });
    }
}
