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
    /// <summary>It breaks the application's rule, or no network takes it.</summary>
    Invalid = -1,

    /// <summary>No node takes it now.</summary>
    Retry = 0,

    /// <summary>It is in a block and counts.</summary>
    Added = 1,
}

/// <summary>What became of a record, and why.</summary>
/// <param name="Reason">Why it was not added; null when it was.</param>
/// <param name="Record">The record, when it was added.</param>
public sealed record Addition(AddResult Result, string? Reason, Record? Record);

/// <summary>The records of one application on an open network.</summary>
/// <param name="node">A node of the network.</param>
/// <param name="rule">Which records count; null for all.</param>
public sealed class RecordBook(IRecordApi node, RecordRule? rule = null) : IDisposable
{
    // Between two chains a record is for a moment on neither.
    private const int MissesTaken = 8;
    private const int MostBytes = 32 << 20;
    private static readonly TimeSpan LookAgain = TimeSpan.FromMilliseconds(250);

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

    /// <summary>The records that count, in the order of the chain.</summary>
    /// <exception cref="HttpRequestException">The node does not answer.</exception>
    public async Task<IReadOnlyList<Record>> ReadAsync(CancellationToken cancellationToken = default)
    {
        List<Record> records = [];
        int? from = 0;
        while (from is { } start)
        {
            RecordPage page = await node.GetAsync(start, cancellationToken);
            foreach (Record record in page.Records)
            {
                if (rule?.Invoke(records, record.Data) is null)
                {
                    records.Add(record);
                }
            }

            from = page.Next > start ? page.Next : null;
        }

        return records;
    }

    /// <summary>Adds a record, and waits until it is in a block.</summary>
    /// <param name="data">A text, an object or a list.</param>
    /// <param name="cancellationToken">Ends the wait; what was handed in goes on.</param>
    public async Task<Addition> AddAsync(JsonNode data, CancellationToken cancellationToken = default)
    {
        try
        {
            if (rule?.Invoke(await ReadAsync(cancellationToken), data) is { } reason)
            {
                return new Addition(AddResult.Invalid, reason, null);
            }

            string txid = (await node.AddAsync(new RecordRequest(data), cancellationToken)).Txid;
            await WaitAsync(txid, cancellationToken);
            Record? added = (await ReadAsync(cancellationToken)).FirstOrDefault(record => record.Txid == txid);
            return added is null
                ? new Addition(AddResult.Invalid, "another record came first, and this one does not count", null)
                : new Addition(AddResult.Added, null, added);
        }
        catch (ApiException refused) when (refused.StatusCode == HttpStatusCode.BadRequest)
        {
            return new Addition(AddResult.Invalid, refused.Content, null);
        }
        catch (Exception fault) when (fault is ApiException or HttpRequestException)
        {
            return new Addition(AddResult.Retry, fault.Message, null);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => node.Dispose();

    private async Task WaitAsync(string txid, CancellationToken cancellationToken)
    {
        for (int misses = 0; ;)
        {
            try
            {
                if ((await node.FindAsync(txid, cancellationToken)).Status == "confirmed")
                {
                    return;
                }

                misses = 0;
            }
            catch (ApiException fault) when (fault.StatusCode == HttpStatusCode.NotFound && ++misses < MissesTaken)
            {
                // Asked again below.
            }

            await Task.Delay(LookAgain, cancellationToken);
        }
    }
}
