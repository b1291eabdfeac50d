using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Host.Files;
using Blockchain.Host.Http;

namespace Blockchain.Client.Service;

/// <summary>Names for clients started without one. A name is fixed before the bank assigns the account number, so a
/// number in it can only be a prediction. People get client-a, client-b and so on. Scripts get client-N.</summary>
internal static class GeneratedNames
{
    private const int Alphabet = 26;
    private static readonly TimeSpan QueryTimeout = TimeSpan.FromSeconds(2);

    public static string Lettered(int number) => $"client-{Letters(number)}";

    /// <summary>Before 0.5.0, a script's first generated name was client-1 whatever its account number, and a script
    /// may still ask for that. Finds the later name that such a script has been given instead.</summary>
    public static string? FindMeant(ClientOptions options)
    {
        string clients = ClientFolder.PathOf(options.DataDirectory, string.Empty);
        return NumberIn(options.Name) is not null && Directory.Exists(clients)
            && !Directory.Exists(ClientFolder.PathOf(options.DataDirectory, options.Name!))
            ? Directory.GetDirectories(clients).Order().Where(IsLater).Select(Path.GetFileName).FirstOrDefault()
            : null;

        bool IsLater(string folder)
        {
            try
            {
                return NumberIn(Path.GetFileName(folder)) is { } number && number > NumberIn(options.Name)
                    && ClientFolder.FindIdentity(folder)?.Id == number;
            }
            catch (StoreFaultException)
            {
                // Another client's damaged folder must not stop this one.
                return false;
            }
        }
    }

    /// <summary>The names of the bank's accounts; empty if it does not answer.</summary>
    public static async Task<string[]> TakenAsync(Uri? bank, CancellationToken cancellation)
    {
        using CancellationTokenSource timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(QueryTimeout);
        BankAddresses banks = new(bank ?? new Uri(ClientIdentity.UsualBank));
        return (await Task.WhenAll(banks.All.Select(AskAsync)).ConfigureAwait(false)).MaxBy(names => names.Length)!;

        async Task<string[]> AskAsync(Uri address)
        {
            try
            {
                AccountDto[] accounts = await Rest.Bank(address).GetAccountsAsync(timeout.Token).ConfigureAwait(false);
                return [.. accounts.Select(account => account.Name)];
            }
            catch (Exception error) when (BankCalls.IsExpected(error) && !cancellation.IsCancellationRequested)
            {
                // The join reports what is wrong.
                return [];
            }
        }
    }

    private static int? NumberIn(string? name) =>
        name?.Split('-') is ["client", var digits] && int.TryParse(digits, out int number) ? number : null;

    private static string Letters(int number) =>
        number == 0 ? string.Empty : Letters((number - 1) / Alphabet) + (char)('a' + ((number - 1) % Alphabet));
}
