using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Service;

/// <summary>Names for clients started without one. A name is fixed before the bank assigns the account number, so a
/// number in it can only be a prediction. People get client-a, client-b and so on. Scripts get client-N.</summary>
public static class GeneratedNames
{
    private const int Alphabet = 26;
    private static readonly TimeSpan QueryTimeout = TimeSpan.FromSeconds(2);

    public static string Lettered(int number) => $"client-{Letters(number)}";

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

    private static string Letters(int number) =>
        number == 0 ? string.Empty : Letters((number - 1) / Alphabet) + (char)('a' + ((number - 1) % Alphabet));
}
