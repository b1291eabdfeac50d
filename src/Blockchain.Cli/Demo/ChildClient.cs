using System.Text.Json;
using Blockchain.Hosting.Commands.Processes;

namespace Blockchain.Cli.Demo;

/// <summary>A demo client in a child process, driven through its standard streams.</summary>
internal sealed class ChildClient(ChildProcess process, string name, TimeSpan timeout) : DemoClient(name)
{
    private readonly SemaphoreSlim _exchange = new(1);

    public override ChildProcess Process => process;

    public override ValueTask DisposeAsync() => process.DisposeAsync();

    protected override Task<string[]> RunAsync(string[] commands, CancellationToken cancellation) =>
        ExchangeAsync(commands).WaitAsync(cancellation);

    // A restarted client also reports the transfers that were pending when it stopped.
    internal static bool IsEarlierTransfer(string line)
    {
        using JsonDocument response = JsonDocument.Parse(line);
        return response.RootElement.TryGetProperty("earlier", out JsonElement earlier)
            && earlier.ValueKind == JsonValueKind.True;
    }

    // Responses are matched by order, so exchanges run one at a time and finish even if the caller has gone.
    private async Task<string[]> ExchangeAsync(string[] commands)
    {
        await _exchange.WaitAsync();
        try
        {
            await process.SendAsync(string.Join("; ", commands));
            List<string> responses = [];
            while (responses.Count < commands.Length)
            {
                string line = await process.ReadAsync(timeout, CancellationToken.None);
                if (!IsEarlierTransfer(line))
                {
                    responses.Add(line);
                }
            }

            return [.. responses];
        }
        finally
        {
            _exchange.Release();
        }
    }
}
