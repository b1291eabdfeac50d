using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Host.Http;

namespace Blockchain.Client.Service;

/// <summary>Names for clients started without one. A name is fixed before the bank assigns the account number, so a
/// number in it can only be a prediction. People get client-a, client-b and so on. Scripts rely on client-N.</summary>
internal static class GeneratedNames
{
    private const int Alphabet = 26;
    private static readonly TimeSpan QueryTimeout = TimeSpan.FromSeconds(2);

    public static string Lettered(int number) => $"client-{Letters(number)}";

    /// <summary>The highest account number so far; 0 if the bank does not say.</summary>
    public static async Task<int> LastAccountAsync(Uri? bank, CancellationToken cancellation)
    {
        using CancellationTokenSource timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(QueryTimeout);
        BankAddresses banks = new(bank ?? new Uri(ClientIdentity.UsualBank));
        return (await Task.WhenAll(banks.All.Select(CountAsync)).ConfigureAwait(false)).Max();

        async Task<int> CountAsync(Uri address)
        {
            try
            {
                return (await Rest.Bank(address).GetAccountsAsync(timeout.Token).ConfigureAwait(false)).Length;
            }
            catch (Exception error) when (BankCalls.IsExpected(error) && !cancellation.IsCancellationRequested)
            {
                // The join reports what is wrong.
                return 0;
            }
        }
    }

    private static string Letters(int number) =>
        number == 0 ? string.Empty : Letters((number - 1) / Alphabet) + (char)('a' + ((number - 1) % Alphabet));
}
