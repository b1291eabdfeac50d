using System.Diagnostics;
using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using Blockchain.Benchmarks.Callers;
using Blockchain.Benchmarks.Network;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Features;

/// <param name="Members">Text, so that it names the case in the summary of <c>--runs</c>.</param>
internal sealed record StepCost(string Step, string Members, double CpuS, double ElapsedS);

/// <summary>Text that a step's output must contain.</summary>
/// <param name="Times">Exactly how often; null for at least once.</param>
internal sealed record Proof(string Text, int? Times = null)
{
    public static implicit operator Proof(string text) => new(text);
}

/// <summary>Times commands, requests and the start of servers on one ledger. Each returns its output, and throws if
/// that lacks its <see cref="Proof"/>.</summary>
internal sealed class StepTimer(string folder, int members, CancellationToken cancel) : IAsyncDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(25);

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = Timeout };
    private readonly List<ChildProcess> _servers = [];
    private readonly List<int> _serverIds = [];

    public List<StepCost> Costs { get; } = [];

    /// <summary>The <c>--data</c> of every command and server.</summary>
    public string Data { get; set; } = Path.Combine(folder, "data");

    public string PathOf(string name) => Path.Combine(folder, name);

    public Task<string> RunAsync(string step, string[] words, Proof proof, int exitCode = ExitCode.Done) =>
        TimeAsync(step, proof, async () =>
        {
            using CancellationTokenSource limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
            limit.CancelAfter(Timeout);
            ProcessTextOutput result = await Checkout.Own.RunAsync([.. words, "--data", Data], limit.Token);
            string output = result.StandardOutput + result.StandardError;
            return result.ExitStatus.ExitCode == exitCode
                ? output
                : throw Failure(step, $"exited with {result.ExitStatus.ExitCode} instead of {exitCode}", output);
        });

    /// <summary>Times a server until its first line, and leaves it running.</summary>
    public Task<string> StartAsync(string step, string[] words, Proof proof) =>
        TimeAsync(step, proof, () => LaunchAsync(step, words));

    /// <summary>Times the server of a page until its state has the text, and leaves it running.</summary>
    /// <returns>Its address, with the access key.</returns>
    public async Task<Uri> OpenAsync(string step, string[] words, string ready)
    {
        Uri? page = null;
        await TimeAsync(step, ready, async () =>
        {
            page = new((await LaunchAsync(step, [.. words, "--no-browser"])).Split(' ')[^1]);
            long start = Stopwatch.GetTimestamp();
            string state;
            while (!(state = await SendAsync(step, page, "/page/state", null)).Contains(ready, StringComparison.Ordinal)
                && Stopwatch.GetElapsedTime(start) < Timeout)
            {
                await Task.Delay(PollInterval, cancel);
            }

            return state;
        });
        return page!;
    }

    /// <param name="body">Bytes, or an object to send as JSON; null for a GET.</param>
    public async Task<string> CallAsync(string step, Uri page, string path, object? body, Proof proof)
    {
        using HttpContent? content = body switch
        {
            null => null,
            byte[] bytes => new ByteArrayContent(bytes),
            _ => new StringContent(JsonSerializer.Serialize(body), new MediaTypeHeaderValue("application/json")),
        };
        return await TimeAsync(step, proof, () => SendAsync(step, page, path, content));
    }

    /// <summary>Kills the pages, which outlast their input, and stops the bank, which is the first server.</summary>
    public async Task StopServersAsync()
    {
        await Task.WhenAll(_servers.Skip(1).Select(page => page.KillAsync()));
        await Task.WhenAll(_servers.Select(server => server.DisposeAsync().AsTask()));
        _servers.Clear();
        _serverIds.Clear();
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await StopServersAsync();
    }

    private Task<string> LaunchAsync(string step, string[] words)
    {
        ChildProcess server = Checkout.Own.Start(step, [.. words, "--data", Data]);
        _servers.Add(server);
        _serverIds.Add(server.Id);
        return server.ReadAsync(Timeout, cancel);
    }

    private async Task<string> SendAsync(string step, Uri page, string path, HttpContent? content)
    {
        using HttpRequestMessage request = new(content is null ? HttpMethod.Get : HttpMethod.Post, new Uri(page, path))
        {
            Content = content,
            Headers = { Authorization = new("Bearer", page.Fragment.Split('=')[1]) },
        };
        using HttpResponseMessage response = await _http.SendAsync(request, cancel);
        string output = await response.Content.ReadAsStringAsync(cancel);
        return response.StatusCode == HttpStatusCode.OK
            ? output
            : throw Failure(step, $"got the status {(int)response.StatusCode}", output);
    }

    private async Task<string> TimeAsync(string step, Proof proof, Func<Task<string>> work)
    {
        UsageMeter servers = new(_serverIds);
        (double before, long start) = (CpuSeconds(), Stopwatch.GetTimestamp());
        string output = await work();
        (double elapsed, double after) = (Stopwatch.GetElapsedTime(start).TotalSeconds, CpuSeconds());
        int found = output.AsSpan().Count(proof.Text);
        if (proof.Times is { } times ? found != times : found == 0)
        {
            throw Failure(step, $"printed '{proof.Text}' {found} times instead of {proof.Times ?? 1}", output);
        }

        Costs.Add(new StepCost(step, $"{members}", after - before, elapsed));
        return output;

        double CpuSeconds() => (servers.Read().CpuMs / 1e3) + UsageMeter.CpuSecondsOfReapedChildren();
    }

    private CliException Failure(string step, string fault, string output) => new(
        ExitCode.Integrity,
        $"with {members} members, '{step}' {fault}. Its output ends: {output[Math.Max(0, output.Length - 600)..]}");
}
