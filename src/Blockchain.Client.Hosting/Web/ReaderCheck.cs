using System.Buffers.Text;
using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client.Hosting.Web;

/// <summary>Who may read here: the bank, accounts, and whoever brings the client's own token or the current invitation.
/// Only the bank knows which invitation that is, so it is asked. While it does not answer, the last known one counts.
/// </summary>
internal sealed class ReaderCheck(ClientFolder folder, BankAddresses banks, TimeProvider time)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan ConfirmationLifetime = TimeSpan.FromSeconds(2);

    /// <summary>One question at a time: strangers must not make the client flood the bank.</summary>
    private readonly SemaphoreSlim _asking = new(1);

    private volatile Known _known = new(Pin.RightOf(new Uri(folder.Identity.Bank)), CheckedAt: null);

    /// <summary>Whether the holder of a key may read. A closed account's access may be revoked, which the chain does
    /// not record, so it reads here only while the bank keeps it in the view.</summary>
    public static bool Admits(PublicKey key, LedgerState ledger) => ledger.FindOwner(key) is { } account
        ? !account.IsClosed || ledger.IsMember(account.Id)
        : ledger.BankKey == key;

    /// <summary>Whether a right is good.</summary>
    public async Task<bool> AdmitsAsync(string? right)
    {
        if (PartyGuard.IsSame(right, folder.Token) || IsConfirmed(right))
        {
            return true;
        }

        // Anyone can fill the queue, so a timeout there must not count as the bank's silence. It allows for one
        // unanswered question ahead.
        if (!Base64Url.IsValid(right, out int length) || length != Pin.RightBytes
            || !await _asking.WaitAsync(2 * Patience))
        {
            return IsConfirmed(right);
        }

        try
        {
            await (IsConfirmed(right) ? Task.CompletedTask : AskBankAsync(right!));
            return PartyGuard.IsSame(right, _known.Right);
        }
        finally
        {
            _asking.Release();
        }
    }

    private bool IsConfirmed(string? right) => _known is { CheckedAt: { } at } known
        && PartyGuard.IsSame(right, known.Right) && time.GetElapsedTime(at) < ConfirmationLifetime;

    private async Task AskBankAsync(string right)
    {
        bool? isValid = await IsValidAtBankAsync(right);
        if (isValid == true || PartyGuard.IsSame(right, _known.Right))
        {
            _known = new Known(isValid == false ? null : right, time.GetTimestamp());
        }
    }

    /// <returns>Null if the bank does not say.</returns>
    private async Task<bool?> IsValidAtBankAsync(string right)
    {
        Uri address = banks.Current;

        // Without TLS, a bank with play money answers everyone.
        Hash? known = address.Scheme == Uri.UriSchemeHttps ? Pin.Of(address)
            : folder.Ledger.KeepsRealBooks ? Pin.Of(folder.Ledger.BankKey)
            : null;
        if (known is not { } pin)
        {
            return null;
        }

        using IBankApi bank = Rest.Bank(Pin.Attach(address, pin, Base64Url.DecodeFromChars(right)));
        using CancellationTokenSource timeout = new(Patience, time);
        try
        {
            await bank.GetMembersAsync(timeout.Token);
            return true;
        }
        catch (Exception fault) when (BankCalls.IsExpected(fault))
        {
            return ReadAccess.IsRefusal(fault) ? false : null;
        }
    }

    /// <param name="Right">That of the last invitation known to be valid; null once the bank has refused it.</param>
    /// <param name="CheckedAt">When the bank was last asked about it; null for never.</param>
    private sealed record Known(string? Right, long? CheckedAt);
}
