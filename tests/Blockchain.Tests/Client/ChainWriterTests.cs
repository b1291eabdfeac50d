using Blockchain.Client.Files;
using Blockchain.Client.Service;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Tests.Core.Ledger;
using Microsoft.Extensions.Logging.Abstractions;

namespace Blockchain.Tests.Client;

/// <summary>The writer of a client's chain: what it is given is on disk when it is asked for, and whoever gives it more
/// after a fault is told the fault.</summary>
public sealed class ChainWriterTests : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);
    private readonly TemporaryFolder _data = new();

    public void Dispose() => _data.Dispose();

    [Fact]
    public async Task What_was_asked_for_is_written_before_a_drain_completes_and_before_the_writer_ends()
    {
        using ClientFolder folder = ClientFolder.Open(_data.Path, "anna", "http://127.0.0.1:8000/");
        using ChainWriter writer = new(folder, NullLogger<ChainWriter>.Instance);
        await writer.StartAsync(default);
        ClientOutput.Store[] stores = Stores();

        foreach (ClientOutput.Store store in stores[..^1])
        {
            await writer.AppendAsync(store, default);
        }

        await writer.DrainAsync().WaitAsync(Patience);
        folder.Chain.Count.Should().Be(stores.Length - 1);
        await writer.AppendAsync(stores[^1], default);
        await writer.StopAsync(default);
        folder.Chain.Count.Should().Be(stores.Length);
        await writer.Invoking(ended => ended.DrainAsync()).Should().ThrowAsync<OperationCanceledException>();
    }

    [Fact]
    public async Task Who_asks_for_more_after_a_fault_is_told_the_fault_and_not_that_a_channel_is_shut()
    {
        ClientFolder folder = ClientFolder.Open(_data.Path, "anna", "http://127.0.0.1:8000/");
        using ChainWriter writer = new(folder, NullLogger<ChainWriter>.Instance);
        ClientOutput.Store[] stores = Stores();
        folder.Dispose();
        await writer.AppendAsync(stores[0], default);
        await writer.StartAsync(default);
        await writer.ExecuteTask!.Invoking(running => running.WaitAsync(Patience))
            .Should().ThrowAsync<ObjectDisposedException>();

        Func<Task> more = () => writer.AppendAsync(stores[1], default).AsTask();

        await more.Should().ThrowAsync<ObjectDisposedException>();
    }

    private static ClientOutput.Store[] Stores()
    {
        Hash head = Hash.Empty;
        return
        [
            .. LedgerScript.TwoMembers.Split('\n').Select((line, index) =>
            {
                Block block = LedgerScript.Parse(line.Replace("ok", string.Empty, StringComparison.Ordinal).Trim());
                head = block.HashAfter(head);
                return new ClientOutput.Store(index, [block], [head]);
            }),
        ];
    }
}
