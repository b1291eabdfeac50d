using Blockchain.Cli.Ledgers;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.WebUi;

namespace Blockchain.Cli.Verbs;

/// <summary>Finds the bank that <c>ui</c> shows, and credentials for it.</summary>
internal static class WatchedBank
{
    /// <summary>Completes the options for a bank that someone else runs. The caller disposes of their key.</summary>
    /// <param name="isChosen">Whether the user said what to show, so that no bank is to be started.</param>
    /// <returns>Null if nothing was chosen and no bank answers at the default port.</returns>
    /// <exception cref="CliException">The bank is running, and refuses every credential in the data folder.</exception>
    public static async Task<UiOptions?> FindAsync(
        UiOptions options, bool isChosen, DataFolders folders, CancellationToken cancel)
    {
        // The default address is http, but the local bank may serve that port with TLS.
        Uri[] addresses = !isChosen && KnownBanks.Own(folders) is { } own && own.Port == options.Bank.Port
            ? [options.Bank, own]
            : [options.Bank];
        foreach (Uri address in addresses)
        {
            ReadAccess access = await KnownBanks.FindAccessAsync(address, folders, cancel);
            KeyPair? unused = access.Key;
            try
            {
                bool isChosenHttp = isChosen && address.Scheme != Uri.UriSchemeHttps;
                if (isChosenHttp || await AnswersAsync(access, cancel) || isChosen)
                {
                    unused = null;
                    return options with
                    {
                        Bank = access.Address,
                        Key = access.Key,
                        IsOwnBank = access.IsOwnBank,
                        RenewAccess = stop => KnownBanks.FindAccessAsync(address, folders, stop),
                    };
                }
            }
            finally
            {
                unused?.Dispose();
            }
        }

        return null;
    }

    private static async Task<bool> AnswersAsync(ReadAccess bank, CancellationToken cancel)
    {
        using IBankApi api = bank.Bank();
        try
        {
            await api.GetMembersAsync(cancel);
            return true;
        }
        catch (ApiException refusal) when (ReadAccess.IsRefusal(refusal))
        {
            throw new CliException(ExitCode.Failed, refusal.Message, refusal);
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException)
        {
            return false;
        }
    }
}
