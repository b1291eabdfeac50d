using System.Collections.Immutable;
using System.Globalization;
using System.Net;
using System.Text.Json;
using Blockchain.Bank.Web;
using Blockchain.Cli.Ledgers;
using Blockchain.Client.AccountPage;
using Blockchain.Client.Files;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Cli.Demo;

/// <summary>What the demonstration runs with.</summary>
/// <param name="Deposit">What each starts with.</param>
/// <param name="Delay">How long clients hold each other's messages.</param>
/// <param name="Hold">How long a client stays inside before it asks the bank.</param>
/// <param name="IsPortGiven">Whether it must be that port.</param>
internal sealed record DemoOptions(
    string Data, IReadOnlyList<string> Names, Money Deposit, TimeSpan Delay, TimeSpan Hold, int Port, bool IsPortGiven)
{
    /// <summary>If set, the first client is a <see cref="PromptClient"/>.</summary>
    public PromptLauncher? Prompt { get; init; }

    /// <summary>Whether the data is deleted afterward, so the processes need not stop cleanly.</summary>
    public bool IsThrowaway { get; init; }

    /// <summary>If set, the bank also serves browsers, including those on other machines.</summary>
    public WebListenerOptions? Web { get; init; }
}

/// <summary>A bank and its clients, each a process of its own.</summary>
internal sealed class DemoNetwork : IAsyncDisposable
{
    /// <summary>What clients are called when nobody names them.</summary>
    public static readonly string[] Names =
    [
        "alice", "bob", "carol", "dave", "erin", "frank", "grace", "heidi", "ivan", "judy", "kim", "laura", "mike",
        "nina", "oscar", "peggy",
    ];

    private const int PortsTried = 100;
    private const int DelaysPerAnswer = 20;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LookAgain = TimeSpan.FromMilliseconds(50);

    private ImmutableList<DemoClient> _clients = [];
    private readonly DemoOptions _options;
    private readonly TimeSpan _patience;
    private ChildProcess? _bank;
    private WebListenerOptions? _web;

    private DemoNetwork(DemoOptions options)
    {
        _options = options;
        _web = options.Web;
        _patience = Patience + (options.Delay * DelaysPerAnswer);
    }

    /// <summary>Where the bank listens.</summary>
    public Uri Bank { get; private set; } = new("http://127.0.0.1");

    /// <summary>The clients, by number; also those that have ended.</summary>
    public IReadOnlyList<DemoClient> Clients => _clients;

    /// <summary>The bank's process.</summary>
    public ChildProcess BankProcess => _bank ?? throw new InvalidOperationException("the bank was never started");

    /// <summary>Starts everything and waits until all clients are members of one view.</summary>
    /// <param name="cancellation">Ends the start; what was started ends as well.</param>
    public static async Task<DemoNetwork> StartAsync(
        DemoOptions options, Action<string> tell, CancellationToken cancellation)
    {
        DemoNetwork network = new(options);
        try
        {
            await network.StartBankAsync(tell, cancellation);
            await network.StartClientsAsync(options.Names, cancellation);
            return network;
        }
        catch
        {
            await network.DisposeAsync();
            throw;
        }
    }

    /// <summary>Starts the bank again where it was; its clients find it.</summary>
    public async Task RestartBankAsync(CancellationToken cancellation)
    {
        await BankProcess.DisposeAsync();
        await LaunchBankAsync(Bank.Port, cancellation);
    }

    /// <summary>Stops everything, and starts a bank at the same addresses with these clients.</summary>
    /// <param name="stopped">Called while nothing runs. The bank starts again even if it throws.</param>
    public async Task RestartAsync(Action stopped, IReadOnlyList<string> names, CancellationToken cancellation)
    {
        await Task.WhenAll(_clients.Select(client => client.DisposeAsync().AsTask()));
        _clients = [];
        await BankProcess.DisposeAsync();
        try
        {
            stopped();
        }
        finally
        {
            await LaunchBankAsync(Bank.Port, cancellation);
            await StartClientsAsync(names, cancellation);
        }
    }

    /// <summary>Starts a client, or one that has ended again: it has its account and its chain.</summary>
    public async Task StartClientAsync(string name, CancellationToken cancellation)
    {
        DemoClient? ended = _clients.Find(client => client.Name == name);
        if (ended is not null)
        {
            _clients = _clients.Remove(ended);
            await ended.DisposeAsync();
        }

        DemoClient client = _options.Prompt is { } prompt && name == _options.Names[0]
            ? LaunchHere(name, prompt)
            : LaunchChild(name);
        _clients = _clients.Add(client);
        try
        {
            await client.JoinAsync(RequireBank, cancellation);
        }
        catch (CliException) when (ended is null)
        {
            _clients = _clients.Remove(client);
            await client.DisposeAsync();
            throw;
        }
    }

    /// <summary>Whether the bank has an account of this name whose key is not in this network's folder.</summary>
    public async Task<bool> IsAnothersNameAsync(string name, CancellationToken cancellation)
    {
        if (HasAccount(_options.Data, name))
        {
            return false;
        }

        RequireBank();
        ReadAccess access = await KnownBanks.FindAccessAsync(Bank, new DataFolders(_options.Data), cancellation);
        using KeyPair? key = access.Key;
        using IBankApi bank = access.Bank();
        return Array.Exists(
            await bank.GetAccountsAsync(cancellation),
            account => account.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>A client that the bank has refused leaves a folder, but has no account.</summary>
    public static bool HasAccount(string data, string name) =>
        LocalAccounts.Read(ClientFolder.PathOf(data, name)) is { Id: > 0 };

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_options.IsThrowaway)
        {
            await Task.WhenAll(_clients.Select(client => client.Process).Append(_bank).OfType<ChildProcess>()
                .Select(process => process.KillAsync()));
        }

        await Task.WhenAll(_clients.Select(client => client.DisposeAsync().AsTask()));
        _clients = [];
        if (_bank is not null)
        {
            await _bank.DisposeAsync();
            _bank = null;
        }
    }

    private void RequireBank()
    {
        if (BankProcess.HasEnded || BankProcess.IsPaused)
        {
            throw new CliException(ExitCode.Failed, "a new client needs the bank, which is not running.");
        }
    }

    private PromptClient LaunchHere(string name, PromptLauncher prompt) => new(
        new ClientOptions
        {
            Bank = Bank,
            Name = name,
            DataDirectory = _options.Data,
            Delay = _options.Delay,
            Hold = _options.Hold,
            AlwaysReplies = true,
        },
        prompt);

    private ChildClient LaunchChild(string name) => new(
        ChildProcess.Start(
            name, "client", "--json", "--keep-going", "--with-parent", "--name", name, "--data", _options.Data,
            "--bank", Bank.GetLeftPart(UriPartial.Authority), "--delay", Text(_options.Delay),
            "--hold", Text(_options.Hold), "--replies", "always"),
        name,
        _patience);

    private static bool IsFree(int port) => !PortProbe.IsBusy(new IPEndPoint(IPAddress.Loopback, port));

    private async Task StartBankAsync(Action<string> tell, CancellationToken cancellation)
    {
        int port = _options.Port;
        if (_options.IsPortGiven && !IsFree(port))
        {
            throw new CliException(
                ExitCode.Failed,
                $"port {port} is in use by another process. Choose another with --port, or omit the option.");
        }

        bool isChoosing = !_options.IsPortGiven && port != 0;
        for (int tried = 1; ; tried++)
        {
            if (isChoosing)
            {
                int first = port;
                int left = Math.Max(0, _options.Port + PortsTried - first);
                port = Enumerable.Range(first, left).Where(IsFree).FirstOrDefault();
                isChoosing = port != 0;
                if (port != first)
                {
                    tell($"Port {first} is in use, so the bank takes {(port == 0 ? "any free one" : port)}.");
                }
            }

            try
            {
                await LaunchBankAsync(port, cancellation);
                return;
            }
            catch (CliException) when (isChoosing && tried < PortsTried && _bank is { HasEnded: true } && !IsFree(port))
            {
                // Another process took the port between the look at it and the bank's start.
                await _bank.DisposeAsync();
                _bank = null;
                tell($"Port {port} was just taken by another process; trying the next one.");
                port++;
            }
        }
    }

    private async Task LaunchBankAsync(int port, CancellationToken cancellation)
    {
        // The children trust their data folder, which may be inside this process's, and would race to create this one.
        FolderOwner.CreateFolder(new DataFolders(_options.Data).Clients);
        _bank = ChildProcess.Start(
            "the bank",
            [
                "bank", "--with-parent", "--json", "--data", _options.Data,
                "--listen", string.Create(CultureInfo.InvariantCulture, $"127.0.0.1:{port}"),
                "--deposit", _options.Deposit.ToString(), .. WebArguments(),
            ]);
        string line = await _bank.ReadAsync(_patience, cancellation);
        using JsonDocument announced = JsonDocument.Parse(line);
        Bank = new Uri(announced.RootElement.GetProperty("address").GetString()!);
        if (_web is not null)
        {
            // Open tabs must find a restarted bank, even if it first took any free port.
            Uri bound = new(announced.RootElement.GetProperty("web").GetString()!);
            _web = _web with { Listen = $"{new IPEndPoint(IPEndPoint.Parse(_web.Listen).Address, bound.Port)}" };
        }
    }

    private string[] WebArguments()
    {
        if (_web is null)
        {
            return [];
        }

        string[] arguments =
            ["--allow-remote", "--web", _web.Listen, "--web-class", $"{_web.ClassSize}", "--web-lecture"];
        arguments = _web.Proxies.Count > 0 ? [.. arguments, "--web-proxy", string.Join(',', _web.Proxies)] : arguments;
        return _web.Url is { } url ? [.. arguments, "--web-url", url.AbsoluteUri] : arguments;
    }

    /// <summary>A duration as a client reads it.</summary>
    public static string Text(TimeSpan duration) =>
        string.Create(CultureInfo.InvariantCulture, $"{duration.TotalMilliseconds:0}ms");

    private async Task StartClientsAsync(IReadOnlyList<string> names, CancellationToken cancellation)
    {
        foreach (string name in names)
        {
            // One after another, so that numbers and names go together.
            await StartClientAsync(name, cancellation);
        }

        foreach (DemoClient client in _clients)
        {
            int members = 0;
            while (members < names.Count)
            {
                ClockAnswer clock = await client.AskAsync("clock", WireJson.Default.ClockAnswer, cancellation);
                members = clock.Phase == nameof(ClientPhase.Member) ? clock.Members.Length : 0;
                await Task.Delay(members < names.Count ? LookAgain : TimeSpan.Zero, cancellation);
            }
        }
    }
}
