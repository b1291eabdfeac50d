using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Outcomes;

/// <summary>How an attempt ended. A package's call has no <paramref name="Run"/>.</summary>
internal sealed record Attempt(string? Outcome, string? Txid = null, RunResult? Run = null);

/// <summary>One row under one fault. It has its own name, data folder and proxy, so cells can share servers.</summary>
internal sealed class Cell(Ledgers ledgers, Row row) : IAsyncDisposable
{
    private static readonly string Unreachable = $"http://127.0.0.1:{Ports.Free()}";

    // How long a client tries to reach its bank.
    private static readonly TimeSpan BankTimeout = TimeSpan.FromSeconds(30);
    private static int _count;
    private Server? _own;
    private FaultProxy? _proxy;
    private CutProxy? _stream;
    private int _firstBlock;

    public Ledgers Ledgers => ledgers;

    public string Id { get; } = $"cell{Interlocked.Increment(ref _count)}x";

    public TempFolder Data { get; } = new();

    public Server Server => _own ?? (IsOpenNetwork ? ledgers.Node : ledgers.Bank);

    public FaultProxy Proxy => _proxy!;

    public string Value { get; set; } = "";

    /// <summary>Text that only this cell's ledger entries contain.</summary>
    public string Marker { get => field ?? Id; set; }

    public string Url => Proxy.Fault == Fault.NoConnection ? Unreachable
        : _stream is null ? Proxy.Url
        : $"http://{_stream.EndPoint}";

    private bool IsOpenNetwork => row.Target is Target.Node or Target.MessagePort;

    /// <summary>Gives the cell a bank of its own, which the caller starts.</summary>
    public Server UseOwnBank() => _own = new();

    public async Task PrepareAsync()
    {
        await row.Prepare(this);
        _proxy = await FaultProxy.StartAsync(row.Target == Target.RunningClient ? Server.ClientUrl : Server.Url);
        _stream = row.Target switch
        {
            Target.BankLink => new(new Uri(Server.Url).Port) { Edit = Disturb },
            Target.MessagePort => new((int)(await Server.GetAsync("/info"))["tcp"]!) { Edit = Disturb },
            _ => null,
        };
        if (row.IsSet is null)
        {
            _firstBlock = IsOpenNetwork
                ? (int)(await Server.GetAsync("/info"))["height"]!
                : (int)(await Server.GetAsync("/ledger?limit=1"))["count"]!;
        }
    }

    public async Task<Attempt> AttemptAsync(string command, Fault fault)
    {
        Proxy.Fault = fault;
        if (row.Call is not null)
        {
            using CancellationTokenSource cancellation = new();
            Task<string> call = row.Call(this, cancellation.Token).WaitAsync(ProcessRunner.Patience);
            await InterruptAsync(call, cancellation.Cancel);
            return new(await call);
        }

        Redirect();
        RunResult run = await RunAsync(command
            .Replace("$id", Id).Replace("$value", Value).Replace("$host", new Uri(Url).Authority)
            .Replace("$url", Url + BankToken.FragmentOf(Server.Data)));
        JsonNode problem = CommandText.LastObject(fault == Fault.FullOutput ? run.Errors : run.Output);
        return new((string?)problem["outcome"], (string?)problem["txid"], run);
    }

    /// <summary>How many of the row's writes have taken effect.</summary>
    public async Task<int> CountAsync()
    {
        if (row.IsSet is not null)
        {
            return await row.IsSet(this) ? 1 : 0;
        }

        return (await EntriesAsync()).Count;
    }

    /// <summary>The cell's entries in the ledger, once the node has mined those that it holds.</summary>
    public async Task<List<JsonNode>> EntriesAsync()
    {
        await Conditions.UntilAsync(
            async () => !IsOpenNetwork || !IsMarked(await Server.GetAsync("/transactions")),
            "the transaction is mined", ProcessRunner.Patience);
        string route = IsOpenNetwork ? "/blocks?transactions=true&from=" : "/ledger?from=";
        List<JsonNode> blocks = [];
        while ((await Server.GetAsync(route + (_firstBlock + blocks.Count)))["blocks"] is JsonArray { Count: > 0 } page)
        {
            blocks.AddRange(page.OfType<JsonNode>());
        }

        IEnumerable<JsonNode> entries = IsOpenNetwork
            ? blocks.SelectMany(block => block["transactions"]!.AsArray().OfType<JsonNode>())
            : blocks.Where(block => $"{block["status"]}" != "ABORT");
        return [.. entries.Where(IsMarked)];

        bool IsMarked(JsonNode node) => node.ToJsonString().Contains(Marker);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (IAsyncDisposable? part in new IAsyncDisposable?[] { _proxy, _stream, _own })
        {
            await (part?.DisposeAsync() ?? ValueTask.CompletedTask);
        }

        Data.Dispose();
    }

    private async Task<RunResult> RunAsync(string command)
    {
        bool waits = Proxy.Fault == Fault.NoConnection && row.Target is Target.BankLink or Target.RunningClient;
        if (!waits && Proxy.Fault is not (Fault.Interrupt or Fault.FullOutput))
        {
            return await Data.TryAsync(command);
        }

        string script = Proxy.Fault == Fault.FullOutput ? "exec \"$@\" >/dev/full" : "exec \"$@\"";
        await using ProcessRunner process = ProcessRunner.StartFile(
            "sh", Data, new Dictionary<string, string>(),
            ["-c", script, "sh", .. TestedProgram.Command, .. CommandText.Words(Data, command)]);
        process.CloseInput();
        Task<RunResult> run = process.WaitForExitAsync(BankTimeout + ProcessRunner.Patience);
        await InterruptAsync(run, () => process.Signal(UnixSignal.Interrupt));
        return await run;
    }

    private async Task InterruptAsync(Task attempt, Action interrupt)
    {
        if (Proxy.Fault == Fault.Interrupt && await Task.WhenAny(attempt, Proxy.Withheld.Task) != attempt)
        {
            interrupt();
        }
    }

    /// <summary>Applies the fault to a connection that does not carry HTTP requests.</summary>
    private string Disturb(string chunk)
    {
        switch (Proxy.Fault)
        {
            case Fault.LostRequest:
            case Fault.LostReply when IsReply():
                Proxy.Fault = Fault.None;
                throw new IOException("the proxy cuts the connection");
            case Fault.Interrupt when IsReply():
                Proxy.Withheld.TrySetResult();
                return "";
            default:
                return chunk;
        }

        // The bank's reply is binary, but it is sent only after the entry is in the ledger.
        bool IsReply() => IsOpenNetwork ? chunk.Contains("response") : Task.Run(CountAsync).Result > 0;
    }

    /// <summary>Makes the cell's folder look like the server's, but with the proxy's address.</summary>
    private void Redirect()
    {
        if (row.Target == Target.Bank)
        {
            Mirror("bank", "admin.json", "lock");
        }
        else if (row.Target == Target.RunningClient)
        {
            Mirror("clients/alice", "running.json", "lock", "lock.pid", "token");
        }

        void Mirror(string folder, string addressFile, params string[] linked)
        {
            Directory.CreateDirectory(Data.Sub(folder));
            JsonNode published = JsonNode.Parse(File.ReadAllText(Server.Data.Sub(folder, addressFile)))!;
            published["address"] = Url;
            File.WriteAllText(Data.Sub(folder, addressFile), published.ToJsonString());
            foreach (string name in linked.Where(name => !File.Exists(Data.Sub(folder, name))))
            {
                File.CreateSymbolicLink(Data.Sub(folder, name), Server.Data.Sub(folder, name));
            }
        }
    }
}
