using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;

namespace Blockchain.IntegrationTests.Outcomes;

internal enum Fault
{
    None,
    NoConnection,
    LostRequest,
    LostReply,

    /// <summary>The reply is withheld until the caller gives up.</summary>
    Interrupt,
    FullOutput,
    Forwarded408 = 408,
    Forwarded429 = 429,
    Forwarded502 = 502,
    Forwarded504 = 504,
}

/// <summary>An HTTP proxy that passes reads, and applies its fault to every write, including a repeated one.</summary>
internal sealed class FaultProxy : IAsyncDisposable
{
    private readonly HttpClient _http;
    private readonly WebApplication _app;
    private int _accepted;

    private FaultProxy(string target)
    {
        _http = new(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = new(target) };
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        _app = builder.Build();
        _app.Run(ServeAsync);
    }

    public Fault Fault { get; set; }

    public string Url => _app.Urls.Single();

    /// <summary>How many writes the server has answered with a success status.</summary>
    public int Accepted => _accepted;

    /// <summary>Completes when a reply is being withheld.</summary>
    public TaskCompletionSource Withheld { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public static async Task<FaultProxy> StartAsync(string target, Fault fault = Fault.None)
    {
        FaultProxy proxy = new(target) { Fault = fault };
        await proxy._app.StartAsync();
        return proxy;
    }

    public async ValueTask DisposeAsync()
    {
        await _app.DisposeAsync();
        _http.Dispose();
    }

    private async Task ServeAsync(HttpContext context)
    {
        using StreamReader reader = new(context.Request.Body);
        string body = await reader.ReadToEndAsync();
        bool isWrite = context.Request.Method == "POST" && context.Request.Path != "/admin/check-deposits"
            && !body.Contains("\"dryRun\":true");
        Fault fault = isWrite ? Fault : Fault.None;
        if (fault == Fault.LostRequest)
        {
            context.Abort();
            return;
        }

        using HttpResponseMessage response = await ForwardAsync(context.Request, body);
        Interlocked.Add(ref _accepted, isWrite && response.IsSuccessStatusCode ? 1 : 0);
        switch (fault)
        {
            case Fault.LostReply:
                context.Abort();
                break;
            case Fault.Interrupt:
                Withheld.TrySetResult();
                await Task.Delay(Timeout.Infinite, context.RequestAborted);
                break;
            case >= Fault.Forwarded408:
                context.Response.StatusCode = (int)fault;
                await context.Response.WriteAsync("<h1>Proxy error</h1>");
                break;
            default:
                context.Response.StatusCode = (int)response.StatusCode;
                response.Headers.TransferEncoding.Clear();
                foreach ((string name, IEnumerable<string> values) in response.Headers.Concat(response.Content.Headers))
                {
                    context.Response.Headers[name] = values.ToArray();
                }

                await response.Content.CopyToAsync(context.Response.Body);
                break;
        }
    }

    private async Task<HttpResponseMessage> ForwardAsync(HttpRequest received, string body)
    {
        using HttpRequestMessage request = new(new(received.Method), received.GetEncodedPathAndQuery());
        request.Content = body == "" ? null : new StringContent(body, Encoding.UTF8, "application/json");
        foreach (string name in received.Headers.Keys.Except(["Host", "Expect", "Transfer-Encoding"]))
        {
            request.Headers.TryAddWithoutValidation(name, received.Headers[name].ToString());
        }

        return await _http.SendAsync(request);
    }
}
