using System.IO.Compression;
using System.Net;
using System.Web;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;
using Microsoft.Extensions.Time.Testing;

namespace Blockchain.Tests.Infrastructure.Links;

/// <summary>Downloads of 10,000 blocks over links that are slow or cut, against a timeout of 15 s.</summary>
public sealed class SlowDownloadTests
{
    private static readonly Block[] Ledger =
    [
        .. Enumerable.Range(1, 10_000).Select(epoch => new Block.View(
            epoch, new BlockKey(new Token(epoch, Limits.Bank), 0), epoch, [],
            new PublicKey(Hash.Of(BitConverter.GetBytes(epoch)).Value, default))),
    ];

    private readonly PauseSkippingTime _time = new();
    private readonly List<int> _requests = [];

    [Fact]
    public async Task A_page_may_take_as_long_as_it_keeps_arriving()
    {
        using LedgerDownload download = Connect(bitsPerSecond: 16_000);

        (await ReadAllAsync(download)).Should().Equal(Ledger.Select(block => block.Epoch));
        _requests.Should().Equal(0, 4_096, 8_192);
    }

    [Fact]
    public async Task The_next_page_is_requested_before_the_caller_asks_for_it()
    {
        using LedgerDownload download = Connect();

        await download.ReadPageAsync(0, default);

        _requests.Should().Equal(0, 4_096);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_download_that_is_cut_resumes_after_its_last_whole_block(bool compresses)
    {
        using LedgerDownload download = Connect(cutAfter: 30_000, compresses: compresses);

        (await ReadAllAsync(download)).Should().Equal(Ledger.Select(block => block.Epoch));
        _requests.Should().HaveCountGreaterThan(10).And.OnlyHaveUniqueItems();
    }

    [Fact]
    public async Task A_page_that_trickles_times_out_and_keeps_its_whole_blocks()
    {
        using LedgerDownload download = Connect(bitsPerSecond: 1_000, compresses: false);

        BlockPage page = await download.Pages.ReadAsync(0, default);

        page.IsCut.Should().BeTrue();
        page.Blocks.Count.Should().BeInRange(1, 30);
    }

    [Fact]
    public async Task A_download_that_gets_no_block_fails()
    {
        using LedgerDownload download = Connect(cutAfter: 10);

        await download.Awaiting(ReadAllAsync).Should().ThrowAsync<HttpRequestException>().WithMessage("*was lost*");
    }

    [Theory]
    [InlineData(null)]
    [InlineData(HttpStatusCode.BadGateway)]
    public async Task A_download_survives_an_outage_that_is_shorter_than_the_timeout(HttpStatusCode? status)
    {
        using LedgerDownload download = ConnectWithOutage(TimeSpan.FromSeconds(14), status);

        (await ReadAllAsync(download)).Should().Equal(Ledger.Select(block => block.Epoch));
    }

    [Fact]
    public async Task A_download_fails_in_a_longer_outage()
    {
        using LedgerDownload download = ConnectWithOutage(TimeSpan.FromSeconds(17), status: null);

        await download.Awaiting(ReadAllAsync).Should().ThrowAsync<HttpRequestException>();
    }

    [Fact]
    public async Task A_page_is_not_decompressed_beyond_the_size_limit()
    {
        Link? link = null;
        using LedgerDownload download = Connect(_ => link = new(Compress(new byte[2 * Rest.MaxAnswerBytes]), _time));

        await download.Awaiting(ReadAllAsync).Should().ThrowAsync<ApiException>()
            .Where(fault => fault.Type == ProblemTypes.InvalidAnswer);
        link!.Left.Should().BePositive();
    }

    private static async Task<List<int>> ReadAllAsync(LedgerDownload download) =>
        await download.ReadAllAsync(0, default).SelectMany(page => page).Select(block => block.Epoch).ToListAsync();

    private static byte[] Compress(byte[] bytes)
    {
        using MemoryStream compressed = new();
        using (GZipStream gzip = new(compressed, CompressionLevel.Fastest))
        {
            gzip.Write(bytes);
        }

        return compressed.ToArray();
    }

    private LedgerDownload Connect(int bitsPerSecond = int.MaxValue, int? cutAfter = null, bool compresses = true) =>
        Connect(
            from =>
            {
                _requests.Add(from);
                byte[] page = BlockStream.Write([.. Ledger.Skip(from).Take(Limits.FetchBlocks)]);
                return new Link(compresses ? Compress(page) : page, _time, bitsPerSecond, cutAfter);
            },
            compresses);

    private LedgerDownload Connect(Func<int, Stream> serve, bool compresses = true) => new(
        new HttpClient(new Server(serve, compresses)) { BaseAddress = new("http://127.0.0.1") }, "/ledger", _time);

    /// <param name="status">What a proxy answers after the first page; null if the connection fails.</param>
    private LedgerDownload ConnectWithOutage(TimeSpan length, HttpStatusCode? status) => Connect(
        from => from > 0 && _time.GetUtcNow() < _time.Start + length
            ? throw new HttpRequestException("unreachable", null, status)
            : new MemoryStream(BlockStream.Write([.. Ledger.Skip(from).Take(Limits.FetchBlocks)])),
        compresses: false);

    /// <summary>Jumps to the end of each pause between retries.</summary>
    private sealed class PauseSkippingTime : FakeTimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            ITimer timer = base.CreateTimer(callback, state, dueTime, period);
            Advance(dueTime < Rest.OverallTimeout ? dueTime : TimeSpan.Zero);
            return timer;
        }
    }

    private sealed class Server(Func<int, Stream> serve, bool compresses) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            string from = HttpUtility.ParseQueryString(request.RequestUri!.Query)["from"]!;
            try
            {
                StreamContent content = new(serve(int.Parse(from, System.Globalization.CultureInfo.InvariantCulture)));
                content.Headers.ContentEncoding.Add(compresses ? "gzip" : "identity");
                return Task.FromResult(new HttpResponseMessage { Content = content });
            }
            catch (HttpRequestException fault) when (fault.StatusCode is { } status)
            {
                return Task.FromResult(new HttpResponseMessage(status));
            }
        }
    }

    private sealed class Link(
        byte[] body, FakeTimeProvider time, int bitsPerSecond = int.MaxValue, int? cutAfter = null) : MemoryStream(body)
    {
        public int Left { get; private set; } = body.Length;

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            int size = (int)Math.Min(Math.Min(buffer.Length, 1_000), (cutAfter ?? int.MaxValue) - Position);
            time.Advance(TimeSpan.FromSeconds(8.0 * size / bitsPerSecond));
            int count = size > 0 ? await base.ReadAsync(buffer[..size], cancellationToken) : throw new IOException();
            Left -= count;
            return count;
        }
    }
}
