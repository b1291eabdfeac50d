using System.Collections.Concurrent;
using System.Net;
using System.Web;
using Blockchain.Benchmarks.Joining;
using Blockchain.Cli.Ledgers;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Client.Hosting.Prompt;
using Blockchain.Core;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests.Listener;
using Blockchain.Tests.Terminal;

namespace Blockchain.Tests.Client;

/// <summary>Clients of a real bank whose ledger has two pages, of which the second may be withheld.</summary>
[Slow]
public sealed class InterruptedDownloadTests : IAsyncLifetime
{
    private const int Page = Limits.FetchBlocks;

    private readonly SmallNetwork _network = new();
    private readonly PageGate _gate = new();

    public async ValueTask InitializeAsync()
    {
        RealisticLedger.Write(_network.DataDirectory, Page + 500, accounts: 3);
        await _network.StartBankAsync();
    }

    public async ValueTask DisposeAsync() => await _network.DisposeAsync();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_partial_copy_says_so_and_resumes_after_its_last_page(bool follows)
    {
        string folder = ClientFolder.PathOf(_network.DataDirectory, "ann");
        ClientHost ann = await StartAsync(follows);
        await SmallNetwork.UntilAsync(ann, process => process.Ledger.Count == Page);
        const string Incomplete = "this copy is incomplete: the client has downloaded 4096 of at least 4598 blocks";
        using UrlSource running = new("ann", ann.Address);
        await running.ExportAsync(Stream.Null, default);
        running.PartialCopyNote.Should().Be(Incomplete);
        VerifiedLedger served = await VerifiedLedger.AuditAsync(running, null, default);
        (served.Caveat, served.Notes[^1]).Should().Be((Incomplete, Incomplete));
        await ann.DisposeAsync();

        using ClientFolderSource source = new("ann", folder);
        VerifiedLedger stored = await VerifiedLedger.AuditAsync(source, null, default);
        (stored.Caveat, stored.Notes[^1]).Should().Be((Incomplete, Incomplete));
        using IBankApi bank = Rest.Bank(_network.Bank.Address);
        (await bank.GetMembersAsync(default)).Members.Should().BeEmpty();

        _gate.Open();
        ann = await StartAsync(follows);
        await SmallNetwork.UntilAsync(ann, process => process.IsReady);
        await SmallNetwork.PayAsync(ann, to: 1, minor: 1);

        _gate.Starts.Min().Should().Be(Page);
        DownloadMark.Read(folder).Should().BeNull();
    }

    [Fact]
    public async Task A_partial_copy_gives_no_closing_list_but_a_stale_one_does()
    {
        string folder = ClientFolder.PathOf(_network.DataDirectory, "ann");
        string list = Path.Combine(_network.DataDirectory, "closing.csv");
        ClientHost ann = await StartAsync(follows: true);
        await SmallNetwork.UntilAsync(ann, process => process.Ledger.Count == Page);
        await ann.DisposeAsync();

        (await Cli.CommandLine.RunAsync(["closing-list", folder, "--output", list])).Should().Be(1);
        File.Exists(list).Should().BeFalse();
        (await Cli.CommandLine.RunAsync(["reconcile", folder, "-1"])).Should().Be(1);

        // As after a crash between storing the last page and deleting the mark.
        new DownloadMark(From: 0, Target: Page).Write(folder);
        (await Cli.CommandLine.RunAsync(["closing-list", folder, "--output", list])).Should().Be(1);
        File.Exists(list).Should().BeTrue();
        (await Cli.CommandLine.RunAsync(["reconcile", folder, "-1"])).Should().Be(1);
    }

    [Fact]
    public async Task A_restore_between_two_pages_raises_no_alarm_although_it_loses_the_account()
    {
        using TemporaryFolder elsewhere = new();
        string[] backup = [elsewhere.File("backup"), "--data", _network.DataDirectory];
        (await Cli.CommandLine.RunAsync(["backup", .. backup])).Should().Be(0);
        ClientHost ann = await StartAsync(follows: true);
        await SmallNetwork.UntilAsync(ann, process => process.Ledger.Count == Page);

        await _network.StopBankAsync();
        Directory.Delete(Path.Combine(_network.DataDirectory, "bank"), recursive: true);
        (await Cli.CommandLine.RunAsync(["restore", .. backup])).Should().Be(0);
        await _network.StartBankAsync();
        _gate.Open();
        (await Cli.CommandLine.RunAsync(["admin", "release", "--yes", .. backup[1..]])).Should().Be(0);

        await SmallNetwork.UntilAsync(ann, process => process.IsReady);
        await SmallNetwork.PayAsync(ann, to: 1, minor: 1);
        _gate.Starts.Min().Should().Be(Page);
    }

    [Fact]
    public async Task An_audit_that_a_restore_interrupts_says_so_and_blames_nobody()
    {
        using TemporaryFolder elsewhere = new();
        string[] backup = [elsewhere.File("backup"), "--data", _network.DataDirectory];
        (await Cli.CommandLine.RunAsync(["backup", .. backup])).Should().Be(0);
        await (await _network.MemberAsync("ann")).DisposeAsync();
        await _network.StopBankAsync();
        await _network.StartBankAsync();
        _gate.Open();
        _gate.BeforeSecondPage = async () =>
        {
            await _network.StopBankAsync();
            Directory.Delete(Path.Combine(_network.DataDirectory, "bank"), recursive: true);
            await Cli.CommandLine.RunAsync(["restore", .. backup]);
            await _network.StartBankAsync();
        };
        using UrlSource bank = new("bank", _network.Bank.Address);

        Func<Task> audit = () => ScopedTransport.RunAsync(_gate, () => VerifiedLedger.AuditAsync(bank, null, default));

        await audit.Should().ThrowAsync<CliException>().WithMessage("*became shorter*restored*");
    }

    [Fact]
    public async Task A_query_whose_response_is_cut_is_repeated()
    {
        using HttpClient http = new() { BaseAddress = _network.Bank.Address };
        int length = (await http.GetByteArrayAsync(new Uri("/ledger?limit=1000", UriKind.Relative))).Length;
        await using CutProxy proxy = new(
            new IPEndPoint(IPAddress.Loopback, 0), new IPEndPoint(IPAddress.Loopback, _network.Bank.Address.Port), 1)
        {
            CutEveryBytes = length * 3 / 2,
        };
        using IBankApi bank = Rest.Bank(new Uri($"http://{proxy.EndPoint}"));
        await bank.GetLedgerAsync(0, 1000, default);

        (await bank.GetLedgerAsync(0, 1000, default)).Blocks.Should().HaveCount(1000);
    }

    [Fact]
    public async Task A_running_client_is_incomplete_before_its_first_page()
    {
        _gate.WithholdsFirst = true;
        ClientHost ann = await StartAsync(follows: true);
        await SmallNetwork.UntilAsync(ann, process => process.KnownCount > Page);
        using UrlSource running = new("ann", ann.Address);

        await running.ExportAsync(Stream.Null, default);

        running.PartialCopyNote.Should().Contain("downloaded 0 of at least");
    }

    [Fact]
    public async Task A_copy_stays_incomplete_when_it_passes_the_target_of_an_earlier_attempt()
    {
        ClientFolder.Open(_network.DataDirectory, "ann", $"{_network.Bank.Address}").Dispose();
        string folder = ClientFolder.PathOf(_network.DataDirectory, "ann");
        new DownloadMark(From: 0, Target: 100).Write(folder);

        ClientHost ann = await StartAsync(follows: true);
        await SmallNetwork.UntilAsync(ann, process => process.Ledger.Count == Page);

        DownloadMark.Read(folder).Should().Match<DownloadMark>(mark => mark.From == 0 && mark.Target > Page);
    }

    [Fact]
    public async Task An_idle_prompt_says_how_far_the_download_is()
    {
        ClientHost ann = await StartAsync(follows: true);
        using FakeTerminal terminal = new(columns: 200);
        using PromptSession session = new(ann.Session, terminal, null, TimeProvider.System);
        Task<int> prompt = Task.Run(() => session.RunAsync(default));

        await terminal.Screen.UntilRowAsync("catching up with the ledger: 4096 of 4598 blocks");

        terminal.Type("q\r");
        await prompt;
    }

    [Fact]
    public async Task A_download_finishes_although_all_connections_are_cut_long_before_a_page_ends()
    {
        await using CutProxy proxy = new(
            new IPEndPoint(IPAddress.Loopback, 0), new IPEndPoint(IPAddress.Loopback, _network.Bank.Address.Port), 1)
        {
            CutEveryBytes = 60_000,
        };
        _gate.Open();

        ClientHost ann = await ScopedTransport.RunAsync(
            _gate, () => _network.ClientAsync(_network.Options("ann") with { Bank = new($"http://{proxy.EndPoint}") }));

        await SmallNetwork.UntilAsync(ann, process => process.IsReady);
        _gate.Starts.Should().Contain(start => start % Page != 0);
    }

    [Fact]
    public async Task A_page_is_compressed_only_for_a_caller_that_accepts_it()
    {
        using HttpClient http = new() { BaseAddress = _network.Bank.Address };
        http.DefaultRequestHeaders.Accept.ParseAdd(BlockStream.ContentType);
        Uri page = new($"/ledger?limit={Page}", UriKind.Relative);
        byte[] plain = await http.GetByteArrayAsync(page);
        BlockStream.Read(plain).Should().HaveCount(Page);

        http.DefaultRequestHeaders.AcceptEncoding.ParseAdd("br, gzip");

        (await http.GetByteArrayAsync(page)).Length.Should().BeLessThan(plain.Length * 6 / 10);
    }

    private Task<ClientHost> StartAsync(bool follows) =>
        ScopedTransport.RunAsync(_gate, () => _network.ClientAsync(_network.Options("ann") with { Follow = follows }));

    /// <summary>Records where pages start, and fails all but the first until it is opened.</summary>
    private sealed class PageGate : ITransport
    {
        private volatile bool _isOpen;

        public ConcurrentQueue<long> Starts { get; } = [];

        public bool WithholdsFirst { get; set; }

        public Func<Task> BeforeSecondPage { get; set; } = () => Task.CompletedTask;

        public bool ReachesPeers => true;

        public void Open()
        {
            Starts.Clear();
            _isOpen = true;
        }

        public HttpMessageHandler CreateHandler(Uri address, KeyPair? self) =>
            new Handler(this) { InnerHandler = DirectTransport.Instance.CreateHandler(address, self) };

        public Task<DialedLink> DialAsync(Uri address, LinkParties parties, CancellationToken cancel) =>
            DirectTransport.Instance.DialAsync(address, parties, cancel);

        private sealed class Handler(PageGate gate) : DelegatingHandler
        {
            protected override async Task<HttpResponseMessage> SendAsync(
                HttpRequestMessage request, CancellationToken cancel)
            {
                var query = HttpUtility.ParseQueryString(request.RequestUri!.Query);
                if (query["limit"] == $"{Page}" && long.TryParse(query["from"], out long from))
                {
                    gate.Starts.Enqueue(from);
                    if (!gate._isOpen && (from > 0 || gate.WithholdsFirst))
                    {
                        throw new HttpRequestException("the page is withheld");
                    }

                    await (from == Page ? gate.BeforeSecondPage() : Task.CompletedTask);
                }

                return await base.SendAsync(request, cancel);
            }
        }
    }
}
