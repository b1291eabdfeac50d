using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Blockchain.Bank.Store;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Benchmarks.Network;

/// <summary>What all processes of a network have counted together.</summary>
/// <param name="Sections">Critical sections left.</param>
/// <param name="Messages">Messages of mutual exclusion sent.</param>
/// <param name="Writes">Writes on links between members.</param>
/// <param name="Commits">Transactions of the bank.</param>
internal readonly record struct Counts(long Sections, long Messages, long Writes, long Commits)
{
    /// <summary>What was counted since.</summary>
    public static Counts operator -(Counts later, Counts earlier) => new(
        later.Sections - earlier.Sections, later.Messages - earlier.Messages, later.Writes - earlier.Writes,
        later.Commits - earlier.Commits);
}

/// <summary>How fast the clients were for a while.</summary>
/// <param name="Rate">Transfers settled in a second, at all clients together.</param>
/// <param name="Compiling">Seconds in a second for which the runtime compiled in the clients' processes.</param>
internal readonly record struct Pace(double Rate, double Compiling);

/// <summary>A bank and its clients under load, each a process of its own; many clients share a few.</summary>
internal sealed class BenchNetwork : IAsyncDisposable
{
    private const string Deposit = "1000000000";
    private const int SettledWindows = 10;
    private const double SettledWithin = 0.1;
    private const double CompilingAtMost = 0.02;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan AuditPatience = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan RampPatience = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan LookAgain = TimeSpan.FromMilliseconds(50);

    private readonly HttpClient _http = new() { Timeout = Patience };
    private readonly List<LoadProcess> _loads = [];
    private readonly Checkout _checkout;
    private readonly string _data;
    private readonly int _clients;
    private readonly string _level;
    private readonly bool _tls;
    private ChildProcess? _bank;
    private Uri _address = new("http://127.0.0.1");

    private BenchNetwork(Checkout checkout, BenchOptions options, int clients)
    {
        _checkout = checkout;
        _data = options.Data;
        _clients = clients;
        _level = options.LogLevel.ToString();
        _tls = options.Tls;
    }

    /// <summary>Where the bank is; with TLS its invitation.</summary>
    public Uri Bank => _address;

    /// <summary>The processes with clients.</summary>
    public IReadOnlyList<LoadProcess> Loads => _loads;

    /// <summary>All processes, the bank's first.</summary>
    public IEnumerable<ChildProcess> Processes => _loads.Select(load => load.Process).Prepend(_bank!);

    /// <summary>Starts everything and waits until all clients are members of one view and linked to one
    /// another.</summary>
    /// <param name="checkout">Whose programs are started.</param>
    /// <param name="options">What to run with; its folder is this network's own.</param>
    /// <param name="batch">Most transfers in one request.</param>
    /// <param name="cancellation">Ends the start; what was started ends as well.</param>
    public static async Task<BenchNetwork> StartAsync(
        Checkout checkout, BenchOptions options, int clients, int batch, CancellationToken cancellation)
    {
        BenchNetwork network = new(checkout, options, clients);
        try
        {
            await network.StartBankAsync(cancellation);
            foreach (string[] names in Share(clients))
            {
                network._loads.Add(network.StartLoad(names, batch));
                await network._loads[^1].JoinAsync(cancellation);
            }

            foreach (LoadProcess load in network._loads)
            {
                while (await load.MembersAsync(cancellation) < clients)
                {
                    await Task.Delay(LookAgain, cancellation);
                }
            }

            return network;
        }
        catch
        {
            await network.DisposeAsync();
            throw;
        }
    }

    private Task LoadAsync(Load load, CancellationToken cancellation) =>
        Task.WhenAll(_loads.Select(process => process.LoadAsync(load, cancellation)));

    /// <summary>Has all clients stop paying, and waits until everything has settled.</summary>
    public Task StopAsync(CancellationToken cancellation) =>
        Task.WhenAll(_loads.Select(load => load.StopAsync(cancellation)));

    private async Task<double> SettledAsync(CancellationToken cancellation) =>
        (await MarkAsync(cancellation)).Sum(mark => mark.Settled);

    /// <summary>How fast all clients together are.</summary>
    /// <param name="duration">How long to measure; longer when nothing settles in it, since whole queues settle at
    /// once.</param>
    public async Task<Pace> MeasureAsync(TimeSpan duration, CancellationToken cancellation)
    {
        Stopwatch watch = Stopwatch.StartNew();
        Mark[] before = await MarkAsync(cancellation);
        Mark[] after;
        do
        {
            await Task.Delay(duration, cancellation);
            after = await MarkAsync(cancellation);
        }
        while (after.Sum(mark => mark.Settled) == before.Sum(mark => mark.Settled) && watch.Elapsed < Patience);
        return new Pace(
            after.Zip(before, (b, a) => (b.Settled - a.Settled) / (b.Seconds - a.Seconds)).Sum(),
            after.Zip(before, (b, a) => (b.Compiled - a.Compiled) / (b.Seconds - a.Seconds)).Sum());
    }

    /// <summary>Works until the runtime has compiled what is used, and the rate no longer rises: cold processes are
    /// many times slower, and a dozen of them on two cores take half a minute to a minute and a half.</summary>
    /// <param name="window">How long one look at the rate takes.</param>
    /// <param name="most">How many looks at most.</param>
    public async Task WarmUpAsync(Load load, TimeSpan window, int most, CancellationToken cancellation)
    {
        await LoadAsync(load, cancellation);
        List<Pace> paces = [];
        while (paces.Count < most && !HasSettled(paces.TakeLast(SettledWindows).ToArray()))
        {
            paces.Add(await MeasureAsync(window, cancellation));
        }

        await StopAsync(cancellation);
    }

    /// <summary>Has all clients pay, and waits for as many transfers as a turn for each makes: the first find an empty
    /// pipeline, and everybody's queue goes to everybody at once.</summary>
    /// <param name="turn">Transfers of a client in one turn.</param>
    public async Task RampAsync(Load load, int turn, CancellationToken cancellation)
    {
        Stopwatch watch = Stopwatch.StartNew();
        double before = await SettledAsync(cancellation);
        await LoadAsync(load, cancellation);
        while (await SettledAsync(cancellation) - before < (double)_clients * turn)
        {
            if (watch.Elapsed > RampPatience)
            {
                throw new CliException(
                    ExitCode.Failed,
                    $"in {RampPatience.TotalMinutes:0} minutes {_clients} clients under load did not settle "
                        + $"{turn} transfers each. Measure fewer clients, or on a machine with less to do.");
            }

            await Task.Delay(LookAgain, cancellation);
        }
    }

    /// <summary>What has been counted, from the counters that the processes expose.</summary>
    public async Task<Counts> CountAsync(CancellationToken cancellation)
    {
        IReadOnlyDictionary<string, long> bank = await ReadAsync(_address, cancellation);
        Counts sum = new(0, 0, 0, bank["blockchain_commits_total"]);
        foreach (Uri address in _loads.SelectMany(load => load.Addresses))
        {
            IReadOnlyDictionary<string, long> client = await ReadAsync(address, cancellation);
            sum = new Counts(
                sum.Sections + client["blockchain_sections_total"],
                sum.Messages + client
                    .Where(pair => pair.Key.StartsWith("blockchain_messages_sent_total", StringComparison.Ordinal))
                    .Sum(pair => pair.Value),
                sum.Writes + client["blockchain_peer_writes_total"],
                sum.Commits);
        }

        return sum;
    }

    /// <summary>Ends all processes, and then has their own program audit the ledgers that they have stored.</summary>
    /// <returns>Whether all are good and have the same blocks; and how many those are.</returns>
    public async Task<(bool AreEqual, long Blocks)> EndAsync(CancellationToken cancellation)
    {
        await HaveSettledAsync(cancellation);
        await DisposeAsync();
        await using ChildProcess audit = _checkout.Start("the audit", "verify", _data, "--json");
        using JsonDocument report = JsonDocument.Parse(await audit.ReadAsync(AuditPatience, cancellation));
        JsonElement[] ledgers = [.. report.RootElement.GetProperty("sources").EnumerateArray()];
        long[] lengths =
        [
            .. ledgers.Select(
                ledger => ledger.TryGetProperty("blocks", out JsonElement blocks) ? blocks.GetInt64() : 0),
        ];
        bool areEqual = report.RootElement.GetProperty("holds").GetBoolean()
            && ledgers.Length == _clients + 1 && lengths.Distinct().Count() == 1;
        return (areEqual, lengths.Max());
    }

    /// <summary>Ends the bank first: it would note in its ledger who ends before it, and those would miss
    /// that.</summary>
    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        if (_bank is not null)
        {
            await _bank.DisposeAsync();
            _bank = null;
        }

        foreach (LoadProcess load in _loads)
        {
            await load.DisposeAsync();
        }

        _loads.Clear();
    }

    private static bool HasSettled(Pace[] paces) => paces.Length == SettledWindows
        && Stats.Median(paces.Select(pace => pace.Compiling)) < CompilingAtMost * Environment.ProcessorCount
        && Stats.Median(paces[(SettledWindows / 2)..].Select(pace => pace.Rate))
            < (1 + SettledWithin) * Stats.Median(paces[..(SettledWindows / 2)].Select(pace => pace.Rate));

    private static IEnumerable<string[]> Share(int clients) => Enumerable.Range(1, clients)
        .Select(number => string.Create(CultureInfo.InvariantCulture, $"client-{number}"))
        .Chunk(clients <= BenchOptions.MostAlone ? 1 : BenchOptions.Together);

    private async Task StartBankAsync(CancellationToken cancellation)
    {
        string[] tls = _tls ? ["--tls"] : [];
        _bank = _checkout.Start(
            "the bank",
            [
                "bank", "--with-parent", "--json", "--data", _data, "--listen", "127.0.0.1:0", "--deposit", Deposit,
                "--log-level", _level, .. tls,
            ]);
        using JsonDocument announced = JsonDocument.Parse(await _bank.ReadAsync(Patience, cancellation));
        _address = new Uri(announced.RootElement.GetProperty("address").GetString()!);
        if (_tls)
        {
            _address = new Invitation(new LedgerFolder(new DataFolders(_data).Bank)).Find()!;
        }
    }

    /// <summary>Starts a process with clients that are to join.</summary>
    public LoadProcess StartLoad(string[] names, int batch) => new(_checkout.StartLoad(
        names[0], "--data", _data, "--bank", $"{_address.GetLeftPart(UriPartial.Authority)}/{_address.Fragment}",
        "--names", string.Join(',', names), "--batch", string.Create(CultureInfo.InvariantCulture, $"{batch}"),
        "--log-level", _level));

    private Task<Mark[]> MarkAsync(CancellationToken cancellation) =>
        Task.WhenAll(_loads.Select(load => load.MarkAsync(cancellation)));

    // Lines of Prometheus, NAME{LABELS} VALUE; those of one name are added up.
    private async Task<IReadOnlyDictionary<string, long>> ReadAsync(Uri address, CancellationToken cancellation)
    {
        string text = await _http.GetStringAsync(new Uri(address, SharedRoutes.Metrics), cancellation);
        return text.Split('\n').Where(line => line.StartsWith("blockchain_", StringComparison.Ordinal))
            .GroupBy(line => line[..line.IndexOfAny(['{', ' '])])
            .ToDictionary(
                lines => lines.Key,
                lines => lines.Sum(
                    line => long.Parse(line[(line.LastIndexOf(' ') + 1)..], CultureInfo.InvariantCulture)));
    }

    /// <summary>Waits until every client has settled what the bank has; only a client that leaves misses the
    /// rest.</summary>
    private async Task HaveSettledAsync(CancellationToken cancellation)
    {
        using CancellationTokenSource patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        patience.CancelAfter(Patience);
        while (true)
        {
            HashSet<string> heads = [];
            foreach (LoadProcess load in _loads)
            {
                heads.UnionWith(await load.HeadsAsync(patience.Token));
            }

            if (heads.Count == 1)
            {
                return;
            }

            await Task.Delay(LookAgain, patience.Token);
        }
    }
}
