using System.Runtime.ExceptionServices;
using Blockchain.Client.Files;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client.Links;

/// <summary>Takes a key change from a client's folder to the bank. It never destroys a key that the bank may have or
/// may recover.</summary>
internal static class KeyRotation
{
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(3);

    /// <summary>Rotates the key of a stopped client, or finishes an interrupted rotation.</summary>
    public static async Task RunAsync(ClientFolder folder, WriteAttempt attempt, CancellationToken cancellationToken)
    {
        string? state = await ProbeAsync(folder, cancellationToken).ConfigureAwait(false);
        if (BankStates.WhyKeysAreFrozen(state) is { } reason)
        {
            throw new ApiException(409, ProblemTypes.Prefix + "not-ready", "The bank is not ready", reason);
        }

        // Once the next key is on disk, any later start finishes the rotation.
        attempt.Begin();
        KeyHandover handover = Prepare(folder);
        try
        {
            await SendAsync(folder, handover, cancellationToken).ConfigureAwait(false);
            attempt.End(WriteOutcome.Applied);
            Adopt(folder);
        }
        catch (Exception fault) when (!folder.HasNextKeys && IsWithoutEffect(fault))
        {
            folder.DropNextKeys();
            folder.Update(folder.Identity.KeyHistory.Without(handover.To.PublicKey));
            attempt.End(WriteOutcome.NotApplied);
            throw;
        }
        catch (ApiException refused) when (state == BankStates.Serving && IsDefinite(refused))
        {
            folder.SetNextKeysAside();
            attempt.End(WriteOutcome.NotApplied);
            throw;
        }
    }

    /// <summary>Chooses the key with which a client starts after an interrupted rotation. If the bank does not decide,
    /// that is the next key, because its joins carry the handover and so work whichever key the bank has.</summary>
    /// <returns>A warning for the user; null if the rotation is complete.</returns>
    public static async Task<string?> ResumeAsync(ClientFolder folder, CancellationToken cancellationToken)
    {
        KeyHandover handover = Prepare(folder);
        try
        {
            if (await ProbeAsync(folder, cancellationToken).ConfigureAwait(false) == BankStates.Serving)
            {
                await SendAsync(folder, handover, cancellationToken).ConfigureAwait(false);
                Adopt(folder);
                return null;
            }
        }
        catch (ApiException refused) when (IsDefinite(refused))
        {
            folder.SetNextKeysAside();
            return $"{folder.Identity.Name} keeps its old key, because the bank refused the new one: {refused.Message}";
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException)
        {
            // The join decides.
        }

        folder.UseNextKeys();
        return $"the bank has not confirmed the new key of {folder.Identity.Name} yet. The rotation finishes when this "
            + "client joins; take a new backup then.";
    }

    /// <summary>Posts the handover of an unconfirmed key whose join was refused. The answer says why the bank does
    /// not take it.</summary>
    /// <returns>Whether the bank now has the key.</returns>
    /// <exception cref="CliException">It has refused the rotation.</exception>
    public static async Task<bool> TryRepeatAsync(ClientFolder folder, CancellationToken cancellationToken)
    {
        if (!folder.HasNextKeys || folder.KeyHandovers is not [.., var handover])
        {
            return false;
        }

        try
        {
            await SendAsync(folder, handover, cancellationToken).ConfigureAwait(false);
            return true;
        }
        catch (ApiException refused) when (IsDefinite(refused))
        {
            throw new CliException(
                ExitCode.Failed,
                $"the bank refused the new key: {refused.Message} Start the client again to continue with the old key.",
                refused);
        }
        catch (ApiException refused) when (refused.Status is 403 or 404)
        {
            return false;
        }
    }

    public static KeyHandover Sign(Hash ledger, int account, KeyPair current, PublicKey next) =>
        new(current.PublicKey, new NewKey(account, next, current.Sign(Block.KeyChange.Digest(ledger, account, next))));

    /// <summary>Posts a key change, and waits until the ledger has it on disk.</summary>
    public static async Task SendAsync(Uri bank, KeyHandover handover, CancellationToken cancellationToken)
    {
        using IBankApi api = Rest.Bank(bank);
        await api.ChangeKeyAsync(KeyHandoverDto.Of(handover).To, cancellationToken).ConfigureAwait(false);
    }

    // Nothing was sent, or the bank has said no. A browser may resend a request unasked, so there a refusal can be
    // the answer to the repeat of one that succeeded.
    public static bool IsWithoutEffect(Exception fault) =>
        !OperatingSystem.IsBrowser() && WriteAttempt.OutcomeOf(fault) == WriteOutcome.NotApplied;

    // An unknown account or a bad signature is not definite: a restored bank may lack the account or the previous key.
    private static bool IsDefinite(ApiException refused) =>
        refused.Type == ProblemTypes.BadRequest || refused.Type == ProblemTypes.Of(JoinRefusal.Revoked);

    /// <summary>Puts the next key and its handover on disk, before anyone hears of them.</summary>
    private static KeyHandover Prepare(ClientFolder folder)
    {
        using KeyPair next = folder.PrepareNextKeys();
        KeyHandover handover = Sign(folder.Identity.Ledger!.Value, folder.Identity.Id, folder.Keys, next.PublicKey);

        // The stored handover stays if a crash left the same key in both files, or a rejoin found no account.
        if (next.PublicKey != folder.Keys.PublicKey && folder.Identity.Id > 0)
        {
            folder.Update(folder.Identity.KeyHistory.With(handover));
        }

        return handover;
    }

    private static void Adopt(ClientFolder folder)
    {
        folder.UseNextKeys();
        folder.Update(folder.Identity);
        folder.AdoptNextKeys();
    }

    /// <returns>One of <see cref="BankStates"/>; null if no bank gives one promptly.</returns>
    private static async Task<string?> ProbeAsync(ClientFolder folder, CancellationToken cancellationToken)
    {
        using CancellationTokenSource timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(ProbeTimeout);
        string?[] states = await Task.WhenAll(AddressesOf(folder).Select(AskAsync)).ConfigureAwait(false);
        return Array.Find(states, state => state is not null);

        async Task<string?> AskAsync(Uri bank)
        {
            try
            {
                using IBankApi api = Rest.Bank(bank);
                using HttpResponseMessage answer = await api.GetReadyAsync(timeout.Token).ConfigureAwait(false);
                answer.Headers.TryGetValues(BankStates.Header, out IEnumerable<string>? state);
                return answer.IsSuccessStatusCode ? BankStates.Serving : state?.First();
            }
            catch (Exception fault) when (BankCalls.IsExpected(fault) && !cancellationToken.IsCancellationRequested)
            {
                return null;
            }
        }
    }

    private static IReadOnlyList<Uri> AddressesOf(ClientFolder folder) =>
        new BankAddresses(new Uri(folder.Identity.Bank)).All;

    private static async Task SendAsync(ClientFolder folder, KeyHandover handover, CancellationToken cancellationToken)
    {
        List<Exception> failures = [];

        // After a failover, the active bank is not at the first address.
        foreach (Uri bank in AddressesOf(folder))
        {
            try
            {
                await SendAsync(bank, handover, cancellationToken).ConfigureAwait(false);
                return;
            }
            catch (Exception fault) when (fault is HttpRequestException or ApiException)
            {
                failures.Add(fault);
            }
        }

        // An attempt that may have had an effect comes first, so that the new key is kept.
        ExceptionDispatchInfo.Throw(
            failures.Find(fault => !IsWithoutEffect(fault)) ?? failures.Find(fault => fault is ApiException)
                ?? failures[0]);
    }
}
