using System.Text;
using System.Text.Json.Nodes;
using Blockchain.Client.Hosting;
using Blockchain.Client.Hosting.Prompt;
using Blockchain.Payments;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Scenarios.Input;

/// <summary>Pays as alice (2), who has 10.00, by script and over HTTP, on a hosted network with bob (1).</summary>
internal sealed class HostedPayer : IAsyncDisposable
{
    private ClientHost _alice = null!;

    public SmallNetwork Network { get; private set; } = null!;

    public ClientHost Host => _alice;

    public ClientHost Bob { get; private set; } = null!;

    public IAccountApi Api { get; private set; } = null!;

    private string Folder => Path.Combine(Network.DataDirectory, "clients", "alice");

    public async Task StartAsync()
    {
        Network = await SmallNetwork.StartAsync();
        Bob = await Network.MemberAsync("bob");
        _alice = await Network.MemberAsync("alice");
        await SmallNetwork.UntilAsync(Bob, process => process.Ledger.Accounts.Count == 2);
        Api = PaymentApi.ConnectAccount(_alice.Address.ToString(), Folder);
    }

    /// <summary>Keeps every transfer pending until the bank is started again.</summary>
    public async Task StopBankAsync()
    {
        await Network.StopBankAsync();
        await SmallNetwork.UntilAsync(_alice, _ => !_alice.Session.BankReachable);
    }

    public Task PendingAsync(int count) => SmallNetwork.UntilAsync(_alice, process => process.Pending.Count >= count);

    public Task SubmitAsync(int count, long minor) => _alice.Service.SubmitAsync(1, new(minor), string.Empty, count);

    /// <summary>Every transfer of the account once none is pending, as "key status".</summary>
    public async Task<string[]> RecordedAsync()
    {
        await SmallNetwork.UntilAsync(_alice, process => process.Pending.Count == 0);
        return [.. (await Api.GetHistoryAsync()).Transfers.Select(each => $"{each.Key} {each.Status}")];
    }

    public string WriteList(string csv)
    {
        string path = Path.Combine(Network.DataDirectory, "list.csv");
        File.WriteAllText(path, csv);
        return path;
    }

    public async Task<(int Exit, string Output)> RunAsync(string commands, bool json = false)
    {
        using StringReader input = new(commands);
        using StringWriter output = new();
        Script script = new(input, output, output, new ScriptOptions(json, KeepGoing: false));
        int exit = await new LocalTarget(_alice.Session, script, TimeProvider.System).RunScriptAsync(default);
        return (exit, output.ToString());
    }

    public async Task<(int Status, JsonNode Body)> PostAsync(
        string route, string body, string? prefer = null, string? key = null)
    {
        using HttpClient http = new() { BaseAddress = _alice.Address };
        http.DefaultRequestHeaders.Authorization = new("Bearer", File.ReadAllLines(Path.Combine(Folder, "token"))[0]);
        http.DefaultRequestHeaders.Add("Prefer", prefer is null ? [] : [prefer]);
        http.DefaultRequestHeaders.Add("Idempotency-Key", key is null ? [] : [key]);
        using StringContent content = new(body, Encoding.UTF8, "application/json");
        using HttpResponseMessage response = await http.PostAsync(route, content);
        return ((int)response.StatusCode, JsonNode.Parse(await response.Content.ReadAsStringAsync())!);
    }

    public async ValueTask DisposeAsync()
    {
        Api.Dispose();
        await Network.DisposeAsync();
    }
}
