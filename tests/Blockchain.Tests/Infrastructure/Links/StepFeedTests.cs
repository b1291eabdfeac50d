using System.Text;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Core.Tracing;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Loop;
using Blockchain.Tests.Core.Network;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Blockchain.Tests.Infrastructure.Links;

/// <summary>What it costs a process to be watched, and not to be.</summary>
public sealed class StepFeedTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);
    private readonly StepFeed _feed = new(TimeProvider.System);
    private readonly ClientProcess _client = new TestNetwork(clients: 2).Clients[0].Process;
    private readonly ClientInput _input = new ClientInput.LocalEvent();
    private readonly BankInput _bankInput = new BankInput.FetchFailed();

    [Fact]
    public void A_step_that_nobody_hears_allocates_nothing()
    {
        TellMany(times: 10);
        long before = GC.GetAllocatedBytesForCurrentThread();

        TellMany(times: 1_000);

        (GC.GetAllocatedBytesForCurrentThread() - before).Should().Be(0);
    }

    [Fact]
    public async Task A_listener_that_falls_behind_is_cut_off_and_nobody_waits_for_it()
    {
        using SlowBody body = new();
        Task listening = Listen(body);
        await body.Written.Task.WaitAsync(Patience);

        TellMany(times: 2 * Broadcast<TraceEvent>.Capacity);
        body.Reads.SetResult();
        await listening.WaitAsync(Patience);

        string text = Encoding.UTF8.GetString(body.ToArray());
        text.Should().StartWith(
            "event: hello\ndata: {\"event\":\"hello\",\"t\":5,\"p\":1,\"name\":\"alice\",\"c\":3}\n\n");
        text.Split("event: step\n").Should().HaveCountLessThan(2 * Broadcast<TraceEvent>.Capacity);
        long before = GC.GetAllocatedBytesForCurrentThread();
        TellMany(times: 1_000);
        (GC.GetAllocatedBytesForCurrentThread() - before).Should().Be(0, "nobody is left who hears it");
    }

    private void TellMany(int times)
    {
        for (int i = 0; i < times; i++)
        {
            _feed.Tell(_client, clockBefore: 0, _input, []);
            _feed.Tell(_bankInput, []);
        }
    }

    private Task Listen(Stream body)
    {
        DefaultHttpContext context = new()
        {
            RequestServices = new ServiceCollection().AddLogging().BuildServiceProvider(),
        };
        context.Response.Body = body;
        IReadOnlyList<TraceEvent> hello = [new TraceEvent.Started(5, 1, "alice", 3)];
        return _feed.Follow(() => Task.FromResult(hello), default).ExecuteAsync(context);
    }

    /// <summary>Somebody who does not read on before he is told to.</summary>
    private sealed class SlowBody : MemoryStream
    {
        public TaskCompletionSource Written { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Reads { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public override async ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
        {
            Write(buffer.Span);
            Written.TrySetResult();
            await Reads.Task;
        }
    }
}
