using System.Text.Json.Serialization;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;

namespace Blockchain.Client.Links;

/// <summary>What a client asks over HTTP: of the bank, and of members when it catches up.</summary>
public sealed class BankCalls : IDisposable
{
    private readonly BankAddresses _banks;
    private readonly KeyPair _keys;
    private Connection _connection;
    private int _unchecked;

    /// <summary>Calls the bank where it is at the time.</summary>
    public BankCalls(BankAddresses banks, KeyPair keys)
    {
        (_banks, _keys) = (banks, keys);
        _connection = ConnectBank();
        banks.Moved += Reconnect;
    }

    /// <summary>Where it is called.</summary>
    public Uri Address => _banks.Current;

    /// <summary>What the bank serves.</summary>
    public IBankApi Bank => _connection.Api;

    /// <summary>How far into the ledger the page that the bank is sending has come; 0 between pages.</summary>
    public long PageReached => _connection.Download.Pages.Reached;

    /// <summary>Whether a request to join was sent, with or without an answer.</summary>
    internal bool HasSentJoin { get; private set; }

    /// <summary>The bank was silent: no call waits for it any longer, and none is made on a connection from
    /// before. A page that is still arriving has only delayed the bank's messages, and goes on.</summary>
    public void Renew()
    {
        if (!_connection.Download.Pages.IsArriving)
        {
            Reconnect();
        }
    }

    /// <summary>Other routes of the bank, called with this account's key. The caller disposes of the result.</summary>
    public T Connect<T>(JsonSerializerContext types) => Rest.Over<T>(Rest.ConnectToBank(Address, _keys), types);

    /// <summary>Asks to join.</summary>
    /// <param name="known">The ledger to join; null for a client that has none yet, and takes the bank's.</param>
    /// <returns>The bank's yes, or its no with the reason.</returns>
    /// <exception cref="WrongKeyException">Somebody else answers, and the bank is at none of its addresses.</exception>
    public async Task<ClientInput> JoinAsync(JoinRequest request, Hash? known, CancellationToken cancellationToken)
    {
        WrongKeyException? other = null;
        for (int tried = 1; ; tried++)
        {
            Uri called = _banks.Current;
            try
            {
                return await JoinThereAsync(request, known, cancellationToken).ConfigureAwait(false);
            }
            catch (HttpRequestException fault)
            {
                await _banks.LookUpAsync(cancellationToken).ConfigureAwait(false);
                _banks.Leave(called);
                other ??= fault as WrongKeyException;
                if (other is null)
                {
                    throw;
                }
            }

            // Nobody waits to hear that somebody stands in between, so the other addresses are tried at once.
            if (tried >= _banks.All.Count)
            {
                throw other;
            }
        }
    }

    /// <summary>Makes sure that who answers at the bank's address keeps the client's ledger.</summary>
    /// <exception cref="CliException">It keeps another.</exception>
    public async Task DemandLedgerAsync(Hash known, CancellationToken cancellationToken)
    {
        if (await AskLedgerAsync(cancellationToken).ConfigureAwait(false) != known)
        {
            throw new CliException(ExitCode.Failed, $"{OtherLedger(Address)}.");
        }
    }

    /// <summary>Says that another ledger is served where the client knows its bank, and what to do.</summary>
    public static string OtherLedger(Uri address) => OperatingSystem.IsBrowser()
        ? "this address now serves another ledger, which will never take your pending payments. Ask your treasurer "
            + "whether they were paid. To join that ledger, open its link or scan its code"
        : Invocation.Here(
            $"{address.Authority} now serves another ledger. If it is your group's successor ledger, ask for your "
                + $"personal invitation. Otherwise, start the old bank there again. {StorageAdvice.StartOver}");

    /// <summary>Whether a fetch goes to the bank. A tab cannot reach a member.</summary>
    public static bool AsksBank(ClientOutput.Fetch fetch) =>
        fetch.Source == Limits.Bank || !Transport.Current.ReachesPeers;

    /// <summary>Blocks from the bank's ledger or from a member's chain.</summary>
    /// <param name="source">The key of whoever has them.</param>
    public async Task<ClientInput.Fetched> FetchAsync(
        ClientOutput.Fetch fetch, PublicKey source, CancellationToken cancellationToken)
    {
        if (AsksBank(fetch))
        {
            BlockPage page =
                await _connection.Download.ReadPageAsync(fetch.From, cancellationToken).ConfigureAwait(false);
            return new ClientInput.Fetched(fetch.From, page.Blocks);
        }

        // A member gets no longer than any other call, or it could keep this client from catching up.
        Uri endpoint = Pin.Member(fetch.Endpoint, source)
            ?? throw new HttpRequestException($"client {fetch.Source} has no address");
        using IClientApi member = Rest.Client(endpoint, _keys);
        return new ClientInput.Fetched(fetch.From, await member.GetBlocksAsync(
            fetch.From, Limits.FetchBlocks, cancellationToken).ConfigureAwait(false));
    }

    /// <summary>Whether this is how calls fail, and not a fault of this program.</summary>
    public static bool IsExpected(Exception fault) =>
        fault is HttpRequestException or ApiException or FormatFaultException or IOException
            or OperationCanceledException or ObjectDisposedException;

    /// <inheritdoc/>
    public void Dispose() => _connection.Download.Dispose();

    private void Reconnect() => Interlocked.Exchange(ref _connection, ConnectBank()).Download.Dispose();

    // Both use one client, so that a short catch-up needs no second TLS handshake.
    private Connection ConnectBank()
    {
        HttpClient http = Rest.ConnectToBank(_banks.Current, _keys);
        return new Connection(
            Rest.Over<IBankApi>(http, WireJson.Default), new(http, BankRoutes.Ledger, TimeProvider.System));
    }

    private async Task<ClientInput> JoinThereAsync(
        JoinRequest request, Hash? known, CancellationToken cancellationToken)
    {
        try
        {
            Hash ledger = known ?? await AskLedgerAsync(cancellationToken).ConfigureAwait(false);
            HasSentJoin = true;
            JoinBody body = JoinChecksum.AddTo(JoinBody.Signed(ledger, request, _keys.Sign));
            JoinAnswerDto answer = await Bank.JoinAsync(body, cancellationToken).ConfigureAwait(false);
            JoinAccepted accepted = answer.ToAccepted();

            // One answer may have lost its checksum to damage.
            _unchecked = answer.Checksum is null ? _unchecked + 1 : 0;
            if (_unchecked > 1)
            {
                throw new CliException(ExitCode.Failed, "the bank is older than 0.11.0. Upgrade it.");
            }

            JoinChecksum.Verify(answer);
            return new ClientInput.Joined(accepted);
        }
        catch (ApiException refused) when (
            refused.Type == ProblemTypes.Of(JoinRefusal.UpgradeRequired) || refused.Type == WebRoutes.BrowsersOnly)
        {
            // Only the bank knows which version or address is needed, so its message is passed on.
            throw new CliException(ExitCode.Failed, refused.Message, refused);
        }
        catch (ApiException refused) when (ProblemTypes.ToJoinRefusal(refused.Type) is { } reason)
        {
            return new ClientInput.JoinFailed(reason);
        }
    }

    /// <summary>The id of the ledger that the bank keeps.</summary>
    public async Task<Hash> AskLedgerAsync(CancellationToken cancellationToken)
    {
        LedgerPageDto page = await Bank.GetLedgerAsync(0, 1, cancellationToken).ConfigureAwait(false);
        if (page.Blocks is not [var first] || !Hash.TryParse(first.Hash, out Hash ledger))
        {
            throw new HttpRequestException("the bank has not initialized its ledger yet");
        }

        if (Contradicts(first, ledger))
        {
            throw new HttpRequestException("the bank's first block was damaged in transit: its hash does not match");
        }

        return ledger;
    }

    /// <summary>Whether a ledger's first block is known not to have the hash that identifies the ledger.</summary>
    internal static bool Contradicts(BlockDto first, Hash ledger)
    {
        try
        {
            return Hash.Link(Hash.Empty, BlockJson.ToBlock(first).Canonical.Span) != ledger;
        }
        catch (FormatFaultException)
        {
            return false; // It may have a newer format, and then the join's refusal names the release to install.
        }
    }

    private sealed record Connection(IBankApi Api, LedgerDownload Download);
}
