using System.Net;
using System.Text.Json.Nodes;
using Blockchain.Infrastructure.Http;
using Refit;

namespace Blockchain.Records;

/// <summary>Which records count for an application. It must depend on nothing but what it is given, so that everybody
/// who has the same rule reads the same records.</summary>
/// <param name="before">Those that count before it, in the order of the chain.</param>
/// <param name="data">The next one.</param>
/// <returns>Why it does not count; null when it does.</returns>
public delegate string? RecordRule(IReadOnlyList<Record> before, JsonNode data);

/// <summary>What became of a record.</summary>
public enum AddResult
{
    /// <summary>It may have been accepted and may still count. Adding it again can store it twice.</summary>
    Unknown = -2,

    /// <summary>It breaks the application's rule, or no network takes it.</summary>
    Invalid = -1,

    /// <summary>The node did not accept it, so it is safe to add again.</summary>
    Retry = 0,

    /// <summary>It is in a block and counts.</summary>
    Added = 1,
}

/// <summary>What became of a record, and why.</summary>
/// <param name="Reason">Why it was not added; null when it was.</param>
/// <param name="Record">The record, when it was added.</param>
public sealed record Addition(AddResult Result, string? Reason, Record? Record)
{
    /// <summary>The record's transaction ID; null if the node did not return one.</summary>
    public string? Txid { get; init; }

    /// <summary>Whether the record was stored. One that is in a block is applied, even if it does not count.</summary>
    public WriteOutcome Outcome => Result switch
    {
        AddResult.Added => WriteOutcome.Applied,
        AddResult.Invalid when Txid is not null => WriteOutcome.Applied,
        AddResult.Invalid or AddResult.Retry => WriteOutcome.NotApplied,
        _ => WriteOutcome.Unknown,
    };
}

/// <summary>The records of one application on an open network.</summary>
/// <param name="node">A node of the network.</param>
/// <param name="rule">Which records count; null for all.</param>
public sealed class RecordBook(IRecordApi node, RecordRule? rule = null) : IDisposable
{
    private const int MostBytes = 32 << 20;
    private const string PoolFull = "urn:blockchain:problem:pool-full";
    private static readonly TimeSpan LookAgain = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan MinBackoff = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RetryLimit = TimeSpan.FromMinutes(5);

    internal TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>The records that a node has. Each request times out after 100 s.</summary>
    /// <param name="address">For example http://127.0.0.1:8100.</param>
    /// <param name="rule">Which records count; null for all.</param>
    public static RecordBook Open(string address, RecordRule? rule = null)
    {
        HttpClient http = new(CreateHandler(address)) { BaseAddress = new Uri(address) };
        return new RecordBook(RestService.ForGenerated<IRecordApi>(http, CreateSettings(address)), rule);
    }

    /// <summary>Settings for <c>AddRefitGeneratedClient</c>, with the primary handler that <see cref="Open"/> uses. A
    /// handler that repeats a request cannot store a record twice.</summary>
    /// <param name="address">The node's address, which must also be the HTTP client's base address.</param>
    public static RefitSettings CreateSettings(string address)
    {
        RefitSettings settings = RefitSettings.ForJsonContext(RecordJson.Default);
        CallKeys.AddTo(settings, static body => body is RecordRequest { Key: null });
        settings.HttpMessageHandlerFactory = () => CreateHandler(address);

        // IRecordApi promises one exception for a missing response, whichever handler gave up. Misuse is not that.
        settings.TransportExceptionFactory = static (request, fault, cancellationToken) => fault switch
        {
            { InnerException: TimeoutException } => new HttpRequestException("the node did not answer in time", fault),
            OperationCanceledException when cancellationToken.IsCancellationRequested => fault,
            HttpRequestException when AttemptHandler.WasRepeated(request) => new HttpRequestException(
                $"the request was repeated, and its last attempt failed: {fault.Message}", fault),
            HttpRequestException or InvalidOperationException or ArgumentException or NotSupportedException => fault,
            _ => new HttpRequestException(fault.Message, fault),
        };
        return settings;
    }

    /// <summary>The records that count, in chain order and all from one branch.</summary>
    /// <exception cref="HttpRequestException">The node does not answer, or its chain keeps reorganizing.</exception>
    public async Task<IReadOnlyList<Record>> ReadAsync(CancellationToken cancellationToken = default) =>
        ApplyRule(await ReadAllAsync(cancellationToken).ConfigureAwait(false));

    /// <summary>Adds a record, and waits until it is in a block, even across a restart of the node.</summary>
    /// <param name="data">A text, an object or a list.</param>
    /// <param name="cancellationToken">Ends the wait. A record that was submitted may still be mined.</param>
    public async Task<Addition> AddAsync(JsonNode data, CancellationToken cancellationToken = default)
    {
        try
        {
            if (rule?.Invoke(await ReadAsync(cancellationToken).ConfigureAwait(false), data) is { } reason)
            {
                return new Addition(AddResult.Invalid, reason, null);
            }
        }
        catch (Exception fault) when (IsFailedRequest(fault))
        {
            return new Addition(AddResult.Retry, fault.Message, null);
        }

        RecordRequest request = new(data) { Key = CallKeys.Create() };
        RecordReceipt receipt;
        try
        {
            receipt = await SendAsync(token => node.AddAsync(request, token), isWrite: true, cancellationToken)
                .ConfigureAwait(false);
        }
        catch (Exception fault) when (IsFailedRequest(fault))
        {
            return FailedSubmission(fault);
        }

        return await WaitAsync(receipt.Txid, cancellationToken).ConfigureAwait(false) with { Txid = receipt.Txid };
    }

    /// <inheritdoc/>
    public void Dispose() => node.Dispose();

    private static WholeAnswerHandler CreateHandler(string address)
    {
        // .NET applies http_proxy to loopback too.
        HttpClientHandler handler = new() { UseProxy = !new Uri(address).IsLoopback };
        RedirectGuard guarded = new() { InnerHandler = handler };
        return new(MostBytes) { InnerHandler = new AttemptHandler { InnerHandler = guarded } };
    }

    private static bool IsFailedRequest(Exception fault) =>
        fault is ApiException or ApiRequestException or HttpRequestException;

    // Each call has its own idempotency key, so only one that certainly had no effect is safe to make again.
    private static bool HadNoEffect(Exception fault) => RefitFailure.OutcomeOf(fault) == WriteOutcome.NotApplied;

    private static Addition FailedSubmission(Exception fault) => fault switch
    {
        _ when !HadNoEffect(fault) => Unknown(fault.Message),
        ApiException { StatusCode: HttpStatusCode.BadRequest } refused => new(
            RefitFailure.Field(refused, "type") == PoolFull ? AddResult.Retry : AddResult.Invalid,
            refused.Content,
            null),
        _ => new(AddResult.Retry, fault.Message, null),
    };

    private static Addition Unknown(string cause) => new(
        AddResult.Unknown, $"the outcome is unknown, and adding the record again can store it twice: {cause}", null);

    private async Task<Addition> WaitAsync(string txid, CancellationToken cancellationToken)
    {
        long lastSeen = Time.GetTimestamp();
        while (true)
        {
            string cause = "the node no longer lists it, but another node may have it";
            try
            {
                RecordReceipt receipt = await SendAsync(
                    token => node.FindAsync(txid, token), isWrite: false, cancellationToken).ConfigureAwait(false);
                if (receipt.Status != "confirmed")
                {
                    lastSeen = Time.GetTimestamp();
                }
                else if (FindOutcome(await ReadAllAsync(cancellationToken).ConfigureAwait(false), txid) is { } outcome)
                {
                    return outcome;
                }
            }
            catch (Exception fault) when (IsFailedRequest(fault))
            {
                cause = fault is ApiException { StatusCode: HttpStatusCode.NotFound } ? cause : fault.Message;
            }

            if (Time.GetElapsedTime(lastSeen) >= RetryLimit)
            {
                return Unknown(cause);
            }

            await Task.Delay(LookAgain, Time, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <returns>Null if a reorganization has disconnected the record's block.</returns>
    private Addition? FindOutcome(List<Record> all, string txid)
    {
        if (!all.Exists(record => record.Txid == txid))
        {
            return null;
        }

        return ApplyRule(all).Find(record => record.Txid == txid) is { } added
            ? new Addition(AddResult.Added, null, added)
            : new Addition(AddResult.Invalid, "another record came first, and this one does not count", null);
    }

    private List<Record> ApplyRule(List<Record> all)
    {
        List<Record> valid = [];
        foreach (Record record in all)
        {
            if (rule?.Invoke(valid, record.Data) is null)
            {
                valid.Add(record);
            }
        }

        return valid;
    }

    private async Task<List<Record>> ReadAllAsync(CancellationToken cancellationToken) =>
        await RecordPager
            .ReadAsync(from => SendAsync(token => node.GetAsync(from, token), isWrite: false, cancellationToken))
            .ConfigureAwait(false)
            ?? throw new HttpRequestException(RecordPager.Unstable);

    /// <summary>Sends a request, and retries it after status 429. A write is retried only after the node's own 429,
    /// because a proxy may have forwarded it.</summary>
    private async Task<T> SendAsync<T>(
        Func<CancellationToken, Task<T>> request, bool isWrite, CancellationToken cancellationToken)
    {
        long start = Time.GetTimestamp();
        while (true)
        {
            try
            {
                return await request(cancellationToken).ConfigureAwait(false);
            }
            catch (ApiException fault)
                when (fault.StatusCode == HttpStatusCode.TooManyRequests && (!isWrite || HadNoEffect(fault)))
            {
                TimeSpan delay = fault.Headers.RetryAfter?.Delta is { Ticks: > 0 } asked ? asked : MinBackoff;
                if (Time.GetElapsedTime(start) + delay > RetryLimit)
                {
                    throw;
                }

                await Task.Delay(delay, Time, cancellationToken).ConfigureAwait(false);
            }
        }
    }
}
