using System.Globalization;
using System.Net;
using Blockchain.Benchmarks.Network;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.Benchmarks.Recovery;

/// <summary>A bank and three clients that pay all the time, each a process, and what can happen to them.</summary>
/// <param name="data">A folder for all of them.</param>
/// <param name="store">PostgreSQL for the ledger, so that a second bank stands by; null for none.</param>
internal sealed class RecoveryNetwork(string data, string? store) : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Cut = TimeSpan.FromMilliseconds(500);
    private static readonly string[] Names = ["ann", "ben", "cay"];
    private static readonly IPAddress Proxied = IPAddress.Parse("127.0.0.2");
    private readonly int[] _ports = [Ports.Free(), Ports.Free()];
    private readonly List<CutProxy> _links = [];
    private readonly List<Payer> _payers = [];
    private ChildProcess? _bank;
    private ChildProcess? _standby;
    private int _active;
    private int _strangers;

    /// <summary>The client that things happen to.</summary>
    public Payer Victim => _payers[0];

    /// <summary>The other clients.</summary>
    public IEnumerable<Payer> Others => _payers.Skip(1);

    private Uri Address => new(Text($"http://127.0.0.1:{_ports[_active]}"));

    /// <summary>Starts everything, and waits until everybody has paid.</summary>
    public async Task StartAsync(CancellationToken cancellation)
    {
        await StartBankAsync(cancellation);
        if (store is not null)
        {
            string key = Path.Combine("bank", "bank.key");
            Directory.CreateDirectory(Path.Combine(data, "1", "bank"));
            File.Copy(Path.Combine(data, "0", key), Path.Combine(data, "1", key));
            _standby = RunBank(1);
            await HearAsync(_standby, "is active", cancellation);
        }

        for (int i = 0; i < Names.Length; i++)
        {
            int port = Ports.Free();
            string second = store is null ? string.Empty : Text($",127.0.0.1:{_ports[1]}");
            string bank = Text($"http://127.0.0.1:{_ports[0]}{second}");
            string advertised = IPAddress.Loopback.ToString();
            if (i == 0 && store is null)
            {
                _links.Add(new CutProxy(Local(0), Local(_ports[0]), 1));
                bank = Text($"http://{_links[0].EndPoint}");
            }

            if (i == 0 && OperatingSystem.IsLinux())
            {
                // The others dial the first client, and every address of 127.0.0.0/8 is this machine.
                _links.Add(new CutProxy(new IPEndPoint(Proxied, port), Local(port), 2));
                advertised = Proxied.ToString();
            }

            string[] arguments =
            [
                "client", "--json", "--keep-going", "--data", data, "--name", Names[i], "--bank", bank, "--listen",
                Text($"127.0.0.1:{port}"), "--advertise", advertised,
            ];
            Payer payer = new(() => Checkout.Own.Start("a client", arguments), Names[(i + 1) % Names.Length]);
            _payers.Add(payer);
            payer.Start();
            while (await CountAccountsAsync(cancellation) <= i)
            {
                await Task.Delay(Cut / 10, cancellation);
            }
        }
    }

    /// <summary>Ends the bank as a loss of power would, and starts it again.</summary>
    public async Task RestartBankAsync(CancellationToken cancellation)
    {
        await _bank!.KillAsync();
        await _bank.DisposeAsync();
        await StartBankAsync(cancellation);
    }

    /// <summary>Makes the active bank stand still. The other one will be active.</summary>
    public async Task HangBankAsync()
    {
        await _bank!.PauseAsync();
        (_bank, _standby, _active) = (_standby, _bank, 1 - _active);
    }

    /// <summary>Lets the bank that stood still go on, and waits until it stands by.</summary>
    public async Task WakeBankAsync(CancellationToken cancellation)
    {
        await _standby!.ResumeAsync();
        await HearAsync(_standby, "is active", cancellation);
        await HearAsync(_bank!, "listening", cancellation);
    }

    /// <summary>Somebody asks for an account and opens no link.</summary>
    public async Task SendStrangerAsync(CancellationToken cancellation)
    {
        using KeyPair keys = KeyPair.Create();
        using IBankApi bank = Rest.Bank(Address, keys);
        Hash.TryParse((await bank.GetLedgerAsync(0, 1, cancellation)).Blocks[0].Hash, out Hash ledger);
        JoinRequest request = new(
            Text($"stranger-{++_strangers}"), keys.PublicKey, 1, 1, "http://127.0.0.1:1", null);
        await bank.JoinAsync(
            JoinBody.Signed(ledger, request, keys.Sign), cancellation);
    }

    /// <summary>Cuts the links of the first client for half a second.</summary>
    public async Task CutAsync(CancellationToken cancellation)
    {
        _links.ForEach(static link => link.Refuse(true));
        _links.ForEach(static link => link.Cut());
        await Task.Delay(Cut, cancellation);
        _links.ForEach(static link => link.Refuse(false));
    }

    /// <summary>The number of the view.</summary>
    public async Task<int> ReadEpochAsync(CancellationToken cancellation)
    {
        using IBankApi bank = Rest.Bank(Address);
        return (await bank.GetMembersAsync(cancellation)).Epoch;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        // The bank first: it would note who ends before it.
        foreach (ChildProcess? bank in (ChildProcess?[])[_standby, _bank])
        {
            await (bank?.DisposeAsync() ?? default);
        }

        foreach (Payer payer in _payers)
        {
            await payer.DisposeAsync();
        }

        foreach (CutProxy link in _links)
        {
            await link.DisposeAsync();
        }
    }

    private static IPEndPoint Local(int port) => new(IPAddress.Loopback, port);

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    private static async Task HearAsync(ChildProcess bank, string word, CancellationToken cancellation)
    {
        while (!(await bank.ReadAsync(Patience, cancellation)).Contains(word, StringComparison.Ordinal))
        {
        }
    }

    private async Task StartBankAsync(CancellationToken cancellation)
    {
        _bank = RunBank(_active);
        await HearAsync(_bank, "listening", cancellation);
    }

    private ChildProcess RunBank(int place) => Checkout.Own.Start(
        "a bank",
        [
            "bank", "--with-parent", "--json", "--deposit", "1000000", "--data", Path.Combine(data, Text($"{place}")),
            "--listen", Text($"127.0.0.1:{_ports[place]}"), .. store is null ? (string[])[] : ["--store", store],
        ]);

    private async Task<int> CountAccountsAsync(CancellationToken cancellation)
    {
        using IBankApi bank = Rest.Bank(Address);
        return (await bank.GetAccountsAsync(cancellation)).Length;
    }
}
