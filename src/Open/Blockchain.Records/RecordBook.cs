using System.Net;
using System.Text.Json.Nodes;
using Blockchain.Host.Http;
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
}

/// <summary>The records of one application on an open network.</summary>
/// <param name="node">A node of the network.</param>
/// <param name="rule">Which records count; null for all.</param>
public sealed class RecordBook(IRecordApi node, RecordRule? rule = null) : IDisposable
{
    private const int MostBytes = 32 << 20;
    private static readonly TimeSpan LookAgain = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan MinBackoff = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RetryLimit = TimeSpan.FromMinutes(5);

    internal TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>The records that a node has.</summary>
    /// <param name="address">For example http://127.0.0.1:8100.</param>
    /// <param name="rule">Which records count; null for all.</param>
    public static RecordBook Open(string address, RecordRule? rule = null)
    {
        RefitSettings settings = RefitSettings.ForJsonContext(RecordJson.Default);

        // Without it, Refit gives a fault of its own kind to whoever wants to know that no node answers.
        settings.TransportExceptionFactory = static (_, fault, _) => fault.InnerException is TimeoutException
            ? new HttpRequestException("the node did not answer in time", fault)
            : fault;

        // .NET applies http_proxy to loopback too.
        HttpClientHandler handler = new() { UseProxy = !new Uri(address).IsLoopback };
        return new RecordBook(
            RestService.ForGenerated<IRecordApi>(
                new HttpClient(new WholeAnswerHandler(MostBytes) { InnerHandler = handler })
                {
                    BaseAddress = new Uri(address),
                },
                settings),
            rule);
    }

    /// <summary>The records that count, in chain order and all from one branch.</summary>
    /// <exception cref="HttpRequestException">The node does not answer, or its chain keeps reorganizing.</exception>
    public async Task<IReadOnlyList<Record>> ReadAsync(CancellationToken cancellationToken = default) =>
        ApplyRule(await ReadAllAsync(cancellationToken));

    /// <summary>Adds a record, and waits until it is in a block, even across a restart of the node.</summary>
    /// <param name="data">A text, an object or a list.</param>
    /// <param name="cancellationToken">Ends the wait. A record that was submitted may still be mined.</param>
    public async Task<Addition> AddAsync(JsonNode data, CancellationToken cancellationToken = default)
    {
        try
        {
            if (rule?.Invoke(await ReadAsync(cancellationToken), data) is { } reason)
            {
                return new Addition(AddResult.Invalid, reason, null);
            }
        }
        catch (Exception fault) when (fault is ApiException or HttpRequestException)
        {
            return new Addition(AddResult.Retry, fault.Message, null);
        }

        RecordReceipt receipt;
        try
        {
            receipt = await SendAsync(token => node.AddAsync(new RecordRequest(data), token), cancellationToken);
        }
        catch (Exception fault) when (fault is ApiException or HttpRequestException)
        {
            return FailedSubmission(fault);
        }

        return await WaitAsync(receipt.Txid, cancellationToken) with { Txid = receipt.Txid };
    }

    /// <inheritdoc/>
    public void Dispose() => node.Dispose();

    // The node signs each submission with a new key, so only one that certainly had no effect is safe to repeat.
    // Status 503 does not prove that: a node also sends it when it stops after storing the record.
    private static Addition FailedSubmission(Exception fault) => fault switch
    {
        ApiException { StatusCode: HttpStatusCode.BadRequest } refused =>
            new(IsPoolFull(refused) ? AddResult.Retry : AddResult.Invalid, refused.Content, null),
        ApiException { StatusCode: > HttpStatusCode.BadRequest and < HttpStatusCode.InternalServerError } =>
            new(AddResult.Retry, fault.Message, null),
        HttpRequestException failed when IsUnsent(failed) => new(AddResult.Retry, fault.Message, null),
        _ => Unknown(fault.Message),
    };

    private static bool IsPoolFull(ApiException refused) =>
        refused.Content?.Contains("pool-full\"", StringComparison.Ordinal) == true;

    private static bool IsUnsent(HttpRequestException fault) =>
        fault.HttpRequestError is HttpRequestError.NameResolutionError or HttpRequestError.ConnectionError
            or HttpRequestError.SecureConnectionError or HttpRequestError.ProxyTunnelError;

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
                RecordReceipt receipt = await SendAsync(token => node.FindAsync(txid, token), cancellationToken);
                if (receipt.Status != "confirmed")
                {
                    lastSeen = Time.GetTimestamp();
                }
                else if (FindOutcome(await ReadAllAsync(cancellationToken), txid) is { } outcome)
                {
                    return outcome;
                }
            }
            catch (Exception fault) when (fault is ApiException or HttpRequestException)
            {
                cause = fault is ApiException { StatusCode: HttpStatusCode.NotFound } ? cause : fault.Message;
            }

            if (Time.GetElapsedTime(lastSeen) >= RetryLimit)
            {
                return Unknown(cause);
            }

            await Task.Delay(LookAgain, Time, cancellationToken);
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
        await RecordPager.ReadAsync(from => SendAsync(token => node.GetAsync(from, token), cancellationToken))
            ?? throw new HttpRequestException(RecordPager.Unstable);

    /// <summary>Sends a request, and retries it while the node responds with 429.</summary>
    private async Task<T> SendAsync<T>(Func<CancellationToken, Task<T>> request, CancellationToken cancellationToken)
    {
        long start = Time.GetTimestamp();
        while (true)
        {
            try
            {
                return await request(cancellationToken);
            }
            catch (ApiException fault) when (fault.StatusCode == HttpStatusCode.TooManyRequests)
            {
                TimeSpan delay = fault.Headers.RetryAfter?.Delta is { Ticks: > 0 } asked ? asked : MinBackoff;
                if (Time.GetElapsedTime(start) + delay > RetryLimit)
                {
                    throw;
                }

                await Task.Delay(delay, Time, cancellationToken);
            }
        }
    }
}
