using Blockchain.Host.Http;
using Microsoft.Extensions.Time.Testing;

namespace Blockchain.Tests.Links;

/// <summary>A body of 1 MB, which takes 16 s at 500 kbit/s, against a timeout of 15 s.</summary>
public sealed class SlowDownloadTests
{
    private const int BodyBytes = 1_000_000;
    private readonly FakeTimeProvider _time = new();
    private readonly List<long> _progress = [];

    [Fact]
    public async Task A_page_of_blocks_may_take_as_long_as_it_keeps_arriving()
    {
        (await GetAsync(BlockStream.ContentType, bitsPerSecond: 500_000)).Should().HaveCount(BodyBytes);

        _progress.TakeLast(2).Should().Equal(BodyBytes, 0);
    }

    [Theory]
    [InlineData(BlockStream.ContentType, 1_000)]
    [InlineData("application/json", 500_000)]
    public async Task A_page_that_trickles_and_any_other_slow_body_time_out(string type, int bitsPerSecond) =>
        await this.Awaiting(test => test.GetAsync(type, bitsPerSecond)).Should().ThrowAsync<TaskCanceledException>()
            .Where(fault => fault.InnerException is TimeoutException);

    [Fact]
    public async Task A_page_that_is_too_long_is_not_read() =>
        await this.Awaiting(test => test.GetAsync(BlockStream.ContentType, 500_000, maxBytes: 10_000)).Should()
            .ThrowAsync<HttpRequestException>().WithMessage("*10000 bytes");

    private async Task<byte[]> GetAsync(string type, int bitsPerSecond, long maxBytes = BodyBytes)
    {
        using HttpMessageInvoker http = new(
            new DownloadTimeoutHandler(TimeSpan.FromSeconds(15), maxBytes, _time, _progress.Add)
            {
                InnerHandler = new Server(type, new SlowStream(_time, bitsPerSecond)),
            });
        using HttpRequestMessage request = new();
        using HttpResponseMessage response = await http.SendAsync(request, default);
        return await response.Content.ReadAsByteArrayAsync();
    }

    private sealed class Server(string type, Stream body) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken) => Task.FromResult(
            new HttpResponseMessage { Content = new StreamContent(body) { Headers = { ContentType = new(type) } } });
    }

    private sealed class SlowStream(FakeTimeProvider time, int bitsPerSecond) : MemoryStream(new byte[BodyBytes])
    {
        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            Memory<byte> packet = buffer[..Math.Min(buffer.Length, 1_000)];
            time.Advance(TimeSpan.FromSeconds(8.0 * packet.Length / bitsPerSecond));
            return base.ReadAsync(packet, cancellationToken);
        }
    }
}
