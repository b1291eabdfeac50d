using Blockchain.Bank.Store;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Text;
using Blockchain.WebUi;
using Blockchain.WebUi.Lectures;

namespace Blockchain.Cli.Verbs;

/// <summary>Finds the link that <c>ui --join</c> shows.</summary>
internal static class JoinCodes
{
    /// <summary>Makes the web UI show the current link of the bank in this data directory, and run its class.
    /// </summary>
    /// <param name="size">Null for no class.</param>
    public static UiOptions Offer(UiOptions options, DataFolders folders, int? size, ILectureProcesses? own) =>
        options with
        {
            Lecture = size is { } seats ? new(seats, () => AdminCredential.Find(new(folders.Bank)), own) : null,
            FindJoinCode = () => FindLink(folders) is { } link ? new(link.AbsoluteUri, QrCode.Svg(link)) : null,
        };

    /// <summary>Keeps the invitation of some other ledger off the projector.</summary>
    /// <exception cref="CliException">The data directory has no link to the bank that the web UI shows.</exception>
    public static async Task CheckAsync(UiOptions options, DataFolders folders, CancellationToken cancel)
    {
        using IBankApi bank = options.Access.Bank();
        if (FindLink(folders) is not { } link
            || Pin.Of(link) != Pin.Of(WireConvert.ToCheckpoint(await bank.GetCheckpointAsync(cancel)).BankKey))
        {
            throw new CliException(
                ExitCode.Failed,
                $"{folders.Bank} has no browser link for the bank at {options.Bank.Authority}. Start that bank with "
                    + "--web, and give its data folder with --data. Or stop it and give --allow-remote "
                    + "instead of --bank, so that 'ui' starts its own.");
        }
    }

    public static Uri? FindLink(DataFolders folders) => new Invitation(new LedgerFolder(folders.Bank)).FindWebLink();
}
