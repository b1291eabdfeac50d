using System.Collections.Concurrent;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Web;
using Blockchain.Tests;
using Microsoft.Extensions.Logging;

namespace Blockchain.Open.Tests.Node;

public sealed class MedianTimeWarningTests
{
    // BlockMaker dates its blocks an hour back, so 7,200 s later is an hour ahead.
    [Theory]
    [InlineData(true, 7_200, 1)]
    [InlineData(true, 3_600, 0)]
    [InlineData(false, 7_200, 0)]
    public async Task A_node_warns_once_when_future_blocks_can_inflate_the_difficulty(
        bool retargets, uint later, int count)
    {
        using TemporaryFolder folder = new();
        using EventNames log = new();
        NodeOptions options = new()
        {
            Parameters = HostedNode.Easy with { Retargets = retargets },
            Folder = folder.Path,
            Listen = "127.0.0.1:0",
        };
        await using NodeHost host = NodeHost.Build(options, logging => logging.AddProvider(log));
        await host.StartAsync(default);

        BlockHash tip = host.Service.GenesisHash;
        for (int height = 1; height <= 12; height++)
        {
            Block block = BlockMaker.Make(tip, height, [], laterSeconds: later);
            await host.Service.SubmitAsync(block, default);
            tip = block.Hash;
        }

        (await host.Service.ReadAsync(node => node.Chain.Tip, default)).Should().Be(tip);
        log.Names.Count(name => name == "LogMedianAhead").Should().Be(count);
    }

    private sealed class EventNames : ILoggerProvider, ILogger
    {
        public ConcurrentQueue<string?> Names { get; } = [];

        public ILogger CreateLogger(string categoryName) => this;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter) => Names.Enqueue(eventId.Name);

        public void Dispose() => Names.Clear();
    }
}
