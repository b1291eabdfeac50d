using System.Collections.Concurrent;
using System.Web;
using Blockchain.Benchmarks.Joining;
using Blockchain.Cli;
using Blockchain.Cli.Ledgers;
using Blockchain.Core;
using Blockchain.Core.Audit;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;
using Blockchain.Tests.Listener;
using Blockchain.Tests.Scenarios.Operations;
using Microsoft.Extensions.Time.Testing;

namespace Blockchain.Tests.Core.Audit;

/// <summary>What the subcommands request from a running bank whose ledger has two pages.</summary>
public sealed class RemoteLedgerTests : IAsyncLifetime
{
    private const int Blocks = Limits.FetchBlocks + 500;

    private readonly Site _site = new();
    private readonly Recorder _recorder = new();

    private string Bank => _site.Bank.Address.AbsoluteUri;

    public async ValueTask InitializeAsync()
    {
        RealisticLedger.Write(_site.Data, Blocks, accounts: 5);
        await _site.StartBankAsync(bank => bank.Tls = false);
    }

    public async ValueTask DisposeAsync() => await _site.DisposeAsync();

    [Slow]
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

    [Fact]
    public async Task A_download_that_is_cut_resumes_after_its_last_whole_block()
    {
        _recorder.CutsAfter = 50_000;

        (await RunAsync("export", Bank, "--output", _site.PathOf("export"))).Should().Be(0);

        _recorder.PageStarts.Should().HaveCountGreaterThan(2).And.BeInAscendingOrder().And.OnlyHaveUniqueItems();
        await ExpectWholeLedgerAsync("export");
    }

    [Fact]
    public async Task A_backup_resumes_too()
    {
        _recorder.CutsAfter = 50_000;

        (await RunAsync("backup", _site.PathOf("backup"))).Should().Be(0);

        _recorder.PageStarts.Should().HaveCountGreaterThan(2).And.OnlyHaveUniqueItems();
        await ExpectWholeLedgerAsync("backup");
    }

    [Fact]
    public void Progress_is_reported_only_every_few_seconds()
    {
        (FakeTimeProvider time, StringWriter output) = (new(), new() { NewLine = "\n" });
        DownloadProgress progress = new("bank", output, time);

        for (int blocks = 1; blocks <= 4; blocks++)
        {
            time.Advance(TimeSpan.FromSeconds(1));
            progress.Report(blocks, expected: 3);
        }

        output.ToString().Should().Be("downloading bank: 2 of 3 blocks\ndownloading bank: 4 blocks so far\n");
    }

    private async Task ExpectWholeLedgerAsync(string name)
    {
        using LedgerSource source = LedgerSources.FindOne(_site.PathOf(name), new(_site.Data));
        (await Verification.AuditAsync(source, default)).Report.Should()
            .Match<AuditReport>(report => report.Holds && report.Count >= Blocks);
    }

    private Task<int> RunAsync(params string[] arguments) =>
        ScopedTransport.RunAsync(_recorder, () => CommandLine.RunAsync([.. arguments, "--data", _site.Data]));

    private sealed class Recorder : ITransport
    {
        public ConcurrentQueue<long> PageStarts { get; } = [];

        /// <summary>The bytes of a page that arrive before its connection fails.</summary>
        public int CutsAfter { get; set; } = int.MaxValue;

        public bool ReachesPeers => true;

        public HttpMessageHandler CreateHandler(Uri address, KeyPair? self) =>
            new Handler(this) { InnerHandler = DirectTransport.Instance.CreateHandler(address, self) };

        public Task<DialedLink> DialAsync(Uri address, LinkParties parties, CancellationToken cancel) =>
            throw new NotSupportedException();
    }

    private sealed class Handler(Recorder recorder) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            HttpResponseMessage response = await base.SendAsync(request, cancellationToken);
            var query = HttpUtility.ParseQueryString(request.RequestUri!.Query);
            if (query["limit"] is null or "1" || !long.TryParse(query["from"], out long from))
            {
                return response;
            }

            recorder.PageStarts.Enqueue(from);
            using HttpContent whole = response.Content;
            byte[] body = await whole.ReadAsByteArrayAsync(cancellationToken);
            response.Content = new StreamContent(
                body.Length > recorder.CutsAfter ? new CutStream(body[..recorder.CutsAfter]) : new MemoryStream(body));
            whole.Headers.ContentEncoding.ToList().ForEach(response.Content.Headers.ContentEncoding.Add);
            return response;
        }
    }

    private sealed class CutStream(byte[] bytes) : MemoryStream(bytes)
    {
        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            Position < Length
                ? base.ReadAsync(buffer, cancellationToken)
                : throw new IOException("the connection was reset");
    }
}
