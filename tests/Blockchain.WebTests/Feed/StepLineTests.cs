using System.IO.Pipelines;
using System.Text;
using Blockchain.WebUi.Feed;

namespace Blockchain.WebTests.Feed;

public sealed class StepLineTests
{
    [Slow]
    [Fact]
    public async Task Events_are_read_as_they_come_and_one_without_an_end_is_given_up()
    {
        Pipe pipe = new();
        await using IAsyncEnumerator<StepLine> lines =
            StepLine.ReadAllAsync(pipe.Reader.AsStream(), CancellationToken.None).GetAsyncEnumerator();
        await pipe.Writer.WriteAsync(Encoding.UTF8.GetBytes("event: hello\ndata: {\"t\":5,\"p\":2}\n\nevent: st"));
        (await lines.MoveNextAsync()).Should().BeTrue();
        lines.Current.Should().Be(new StepLine("hello", "{\"t\":5,\"p\":2}", 5, 2));
        await pipe.Writer.WriteAsync(Encoding.UTF8.GetBytes("ep\ndata: {\"t\":6,\"p\":0}\n"));
        (await lines.MoveNextAsync()).Should().BeTrue();
        lines.Current.Event.Should().Be("step");

        Task flood = FloodAsync(pipe.Writer);
        Func<Task> next = () => lines.MoveNextAsync().AsTask();
        (await next.Should().ThrowAsync<IOException>()).WithMessage("an event is longer than*");
        pipe.Reader.Complete();
        await flood;
    }

    private static async Task FloodAsync(PipeWriter writer)
    {
        byte[] some = new byte[1 << 20];
        for (int sent = 0; sent <= StepLine.LongestLine; sent += some.Length)
        {
            await writer.WriteAsync(some);
        }
    }
}
