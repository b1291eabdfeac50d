using System.Collections.Concurrent;
using System.Web;
using Blockchain.Benchmarks.Joining;
using Blockchain.Cli;
using Blockchain.Core;
using Blockchain.Host.Keys;
using Blockchain.Host.Links;
using Blockchain.Tests.Listener;
using Blockchain.Tests.Operations;

namespace Blockchain.Tests.Audit;

/// <summary>What the subcommands request from a running bank whose ledger has two pages.</summary>
public sealed class RemoteLedgerTests : IAsyncLifetime
{
    private const int Blocks = Limits.FetchBlocks + 500;

    private readonly Site _site = new();
    private readonly Recorder _recorder = new();

    private string Bank => _site.Bank.Address.AbsoluteUri;

    public Task InitializeAsync()
    {
        RealisticLedger.Write(_site.Data, Blocks, accounts: 5);
        return _site.StartBankAsync(bank => bank.Tls = false);
    }

    public async Task DisposeAsync() => await _site.DisposeAsync();

    [Theory]
    [InlineData("report")]
    [InlineData("statement", "member-2")]
    public async Task The_ledger_is_downloaded_once_and_gives_the_same_document_as_its_export(params string[] command)
    {
        (await RunAsync([.. command, Bank, "--output", _site.PathOf("remote")])).Should().Be(0);

        _recorder.PageStarts.Should().Equal(0, Limits.FetchBlocks);
        await RunAsync("export", Bank, "--output", _site.PathOf("export"));
        await RunAsync([.. command, _site.PathOf("export"), "--output", _site.PathOf("local")]);
        File.ReadAllText(_site.PathOf("remote")).Should().Be(File.ReadAllText(_site.PathOf("local")));
    }

    private Task<int> RunAsync(params string[] arguments) =>
        ScopedTransport.RunAsync(_recorder, () => CommandLine.RunAsync([.. arguments, "--data", _site.Data]));

    private sealed class Recorder : ITransport
    {
        public ConcurrentQueue<long> PageStarts { get; } = [];

        public bool ReachesPeers => true;

        public HttpMessageHandler CreateHandler(Uri address, KeyPair? self) =>
            new Handler(this) { InnerHandler = DirectTransport.Instance.CreateHandler(address, self) };

        public Task<DialedLink> DialAsync(Uri address, LinkParties parties, CancellationToken cancel) =>
            throw new NotSupportedException();
    }

    private sealed class Handler(Recorder recorder) : DelegatingHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancel)
        {
            var query = HttpUtility.ParseQueryString(request.RequestUri!.Query);
            if (query["limit"] is not (null or "1") && long.TryParse(query["from"], out long from))
            {
                recorder.PageStarts.Enqueue(from);
            }

            return base.SendAsync(request, cancel);
        }
    }
}
