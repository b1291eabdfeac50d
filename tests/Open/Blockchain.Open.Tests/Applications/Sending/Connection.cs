using System.Net;
using System.Text.Json.Nodes;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Tests.Applications.Sending;

/// <summary>A point in a request at which a test can act, or throw to lose the request or its reply.</summary>
internal readonly record struct Hop(string Path, bool IsPost, bool IsReply);

/// <summary>One command's connection to a node.</summary>
internal sealed class Connection(IsolatedNode node) : HttpMessageHandler
{
    public IsolatedNode Node => node;

    public Func<Hop, Task> OnHop { get; set; } = _ => Task.CompletedTask;

    /// <summary>Whether a request is refused by the node's own rate limit.</summary>
    public Func<Hop, bool> IsThrottled { get; init; } = _ => false;

    /// <summary>Whether each submission arrives twice, and gets the second reply.</summary>
    public bool Duplicates { get; init; }

    /// <summary>The status with which a proxy replaces the node's reply; null to pass the reply on.</summary>
    public Func<Hop, int?> ProxyStatus { get; init; } = _ => null;

    /// <summary>Another node that gets the submissions, as if this one had passed them on and then lost them.</summary>
    public IsolatedNode? SubmitsTo { get; init; }

    /// <summary>What the node took into its mempool.</summary>
    public List<Transaction> Accepted { get; } = [];

    public List<Hop> Requests { get; } = [];

    public static implicit operator Connection(IsolatedNode node) => new(node);

    /// <summary>Loses the requests or the replies of the first submissions.</summary>
    public static Connection Losing(IsolatedNode node, bool replies, int count = int.MaxValue) => new(node)
    {
        OnHop = hop => hop.IsPost && hop.IsReply == replies && count-- > 0
            ? throw new HttpRequestException("lost")
            : Task.CompletedTask,
    };

    /// <summary>A proxy forwards the first submissions, and answers them with a status of its own.</summary>
    /// <param name="thenBusy">Whether the node's rate limit refuses every later submission.</param>
    public static Connection Proxied(IsolatedNode node, int status, int count, bool thenBusy) => new(node)
    {
        IsThrottled = hop => hop.IsPost && thenBusy && count <= 0,
        ProxyStatus = hop => hop.IsPost && count-- > 0 ? status : null,
    };

    /// <summary>The node answers queries, but no submission can connect.</summary>
    public static Connection Unreachable(IsolatedNode node) => new(node)
    {
        OnHop = hop => hop.IsPost
            ? Task.FromException(new HttpRequestException(HttpRequestError.ConnectionError, "refused"))
            : Task.CompletedTask,
    };

    public INodeApi Open() => Rest.Over<INodeApi>(
        new HttpClient(new RateLimitHandler { InnerHandler = this }) { BaseAddress = node.Address }, NodeJson.Default);

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancel)
    {
        Hop hop = new(request.RequestUri!.AbsolutePath, request.Method == HttpMethod.Post, IsReply: false);
        Requests.Add(hop);
        await OnHop(hop);
        cancel.ThrowIfCancellationRequested();
        if (hop.IsPost && Duplicates)
        {
            (await ForwardAsync(request)).Dispose();
        }

        HttpResponseMessage response = IsThrottled(hop) ? Busy() : await ForwardAsync(request);
        if (ProxyStatus(hop) is { } status)
        {
            response.Dispose();
            response = new((HttpStatusCode)status);
        }

        await OnHop(hop with { IsReply = true });
        cancel.ThrowIfCancellationRequested();
        return response;
    }

    private static HttpResponseMessage Busy() => new(HttpStatusCode.TooManyRequests)
    {
        Content = new StringContent(
            $$"""{"type":"{{ProblemTypes.Prefix}}too-many-requests","title":"Busy","status":429,"detail":"busy."}"""),
    };

    private async Task<HttpResponseMessage> ForwardAsync(HttpRequestMessage request)
    {
        IsolatedNode target = request.Method == HttpMethod.Post ? SubmitsTo ?? node : node;
        request.RequestUri = new(target.Address, request.RequestUri!.PathAndQuery);
        HttpResponseMessage response = await target.Http.SendAsync(request, default);
        await response.Content.LoadIntoBufferAsync(CancellationToken.None);
        if (request.Method == HttpMethod.Post && response.IsSuccessStatusCode)
        {
            string body = await request.Content!.ReadAsStringAsync(CancellationToken.None);
            Accepted.Add(Transaction.Decode(Convert.FromHexString((string)JsonNode.Parse(body)!["hex"]!)));
        }

        return response;
    }
}
