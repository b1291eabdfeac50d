using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Http;

namespace Blockchain.Client.Service;

/// <summary>
/// The operations of a session that are not public API. New ones go here, without a default: other programs implement
/// <see cref="IClientSession"/>, so a member there would need a default that can hide a missing implementation.
/// </summary>
internal interface IClientInternals
{
    /// <summary>Whether the bank's address serves another ledger.</summary>
    bool HasBankOtherLedger { get; }

    /// <summary>True if the event loop's last step left the client in the lock group.</summary>
    bool IsKnownMember { get; }

    /// <summary>Whether it has stopped on a fork, in this run or an earlier one, and has not joined since.</summary>
    bool HasSeenFork { get; }

    /// <inheritdoc cref="BankCalls.PageReached"/>
    long PageReached { get; }

    /// <inheritdoc cref="Downloads.Unfinished"/>
    DownloadMark? UnfinishedDownload { get; }

    /// <summary>The client that was probably meant, if this one has no account.</summary>
    Namesake? Namesake { get; }

    /// <summary>The protocol trace; null for an <see cref="ExternalSession"/>.</summary>
    ProtocolTrace? Trace { get; }

    /// <inheritdoc cref="ClientOptions.Hold"/>
    TimeSpan Hold { get; }

    /// <inheritdoc cref="HeldRequest.Current"/>
    Token? HeldToken { get; }

    /// <summary>The artificial delays; null for an <see cref="ExternalSession"/>.</summary>
    DelayLine? Delays { get; }

    /// <summary>What other clients have said about this chain; null for an <see cref="ExternalSession"/>.</summary>
    WitnessLog? Witnesses { get; }

    /// <summary>The owner's decisions about unpaid collections; null for an <see cref="ExternalSession"/>.</summary>
    OwedFile? Owed { get; }

    /// <summary>The payments whose result somebody has not heard; null for an <see cref="ExternalSession"/>.</summary>
    UntoldPayments? Payments { get; }

    /// <summary>The checks of queued transfers; null for an <see cref="ExternalSession"/>.</summary>
    Rechecks? Rechecks { get; }

    /// <summary>The history on which one of <see cref="IClientSession.Unfinished"/> was entered; null for any other
    /// transfer.</summary>
    IntentOrigin? OriginOf(TransferId id);

    /// <summary>Whether an accepted transfer is one of the <see cref="CopiedIds"/>.</summary>
    bool IsCopied(TransferId id);

    /// <inheritdoc cref="ClientInput.SendHeld"/>
    ValueTask SendHeldAsync(TransferId id);

    /// <summary>Decides on an order and submits it, in one visit to the event loop where possible.</summary>
    /// <returns>Null if <paramref name="decide"/> returns no order.</returns>
    Task<SubmitResult?> TrySubmitAsync(Func<ClientProcess, PaymentOrder?> decide);

    /// <summary>Asks the bank how long its ledger is, with or without a link, and waits for those blocks.</summary>
    /// <returns>False if the chain may be behind: the bank did not answer, or the blocks did not arrive in time.
    /// </returns>
    Task<bool> TrySyncAsync(TimeSpan timeout, CancellationToken cancellationToken);

    /// <summary>Whether the bank says now that it is not being restored. False if it does not answer.</summary>
    Task<bool> RulesOutRestoreAsync(CancellationToken cancellationToken);

    /// <summary>Why the bank accepts no transfers, from the <see cref="BankProbe"/>.</summary>
    Task<BankRefusal?> ProbeBankAsync(TimeSpan maxAge);

    /// <summary>Makes a follower join the lock group, or stay in it, because it is about to pay.</summary>
    ValueTask EnrollAsync(CancellationToken cancellationToken);

    /// <summary>The bank's followers outside the view; none if it cannot be asked.</summary>
    Task<MemberDto[]> FollowersAsync(CancellationToken cancellationToken);
}

internal static class ClientSessionExtensions
{
    /// <summary>How long an operation that works without the bank waits for it.</summary>
    public static readonly TimeSpan SyncTimeout = TimeSpan.FromSeconds(3);

    extension(IClientSession session)
    {
        public IClientInternals Internals => session as IClientInternals ?? new ExternalSession(session);

        /// <inheritdoc cref="UntoldPayments.Report"/>
        public void Reported(TransferId id)
        {
            session.Internals.Payments?.Report(id);
            session.Told(id);
        }

        /// <summary>Runs a check, and submits the order that follows from it in the same visit to the loop.</summary>
        /// <returns>No submission if <paramref name="decide"/> returns no order.</returns>
        public async Task<(T Check, SubmitResult? Submitted)> CheckAndSubmitAsync<T>(
            Func<ClientProcess, T> check, Func<T, PaymentOrder?> decide)
            where T : class
        {
            T? result = null;
            SubmitResult? sent = await session.Internals.TrySubmitAsync(process => decide(result = check(process)));
            return (result ?? throw new InvariantException("an order is checked before it is answered"), sent);
        }

        /// <summary>Whether the bank says that it is being restored.</summary>
        public async Task<bool> IsBankRestoringAsync() =>
            await session.Internals.ProbeBankAsync(BankProbe.Fresh) is { IsRestoring: true };
    }
}
