using System.Runtime.InteropServices;
using Blockchain.Client.Files;
using Blockchain.Client.Service;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Client;
using Microsoft.Extensions.Logging.Abstractions;

namespace Blockchain.Tests.Platforms;

/// <summary>A client whose checkpoint file cannot be replaced. A folder in the place of the temporary file gives the
/// same error on every platform as an open file does on Windows.</summary>
public sealed class BusyCheckpointTests : IDisposable
{
    private static readonly Checkpoint First = new(0, Hash.Empty, default);
    private static readonly Checkpoint Second = new(1, Hash.Empty, default);
    private readonly TemporaryFolder _data = new();
    private readonly ClientFolder _folder;

    public BusyCheckpointTests()
    {
        _folder = ClientFolder.Open(_data.Path, "anna", "http://127.0.0.1:8000/");
        _folder.WriteMark(new StoredMark(0, Hash.Empty, First));
        Directory.CreateDirectory(Obstacle);
    }

    private string Obstacle => ClientFolder.MarkPath(_folder.Path) + ".new";

    private Checkpoint? Saved => CheckpointFile.Read(ClientFolder.MarkPath(_folder.Path))!.Checkpoint;

    public void Dispose()
    {
        _folder.Dispose();
        _data.Dispose();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task On_Windows_the_client_keeps_the_old_checkpoint_and_saves_the_new_one_later(bool stops)
    {
        using ChainWriter writer = await KeepSecondAsync(OSPlatform.Windows);
        await writer.DrainAsync().WaitAsync(SmallNetwork.Patience);
        Saved.Should().Be(First);

        Directory.Delete(Obstacle);
        using CancellationTokenSource timeout = new(SmallNetwork.Patience);
        while (!stops && Saved != Second)
        {
            await Task.Delay(20, timeout.Token);
        }

        await writer.StopAsync(default);
        await writer.ExecuteTask!;
        Saved.Should().Be(Second);
    }

    [Fact]
    public async Task A_checkpoint_that_is_still_unsaved_when_the_client_stops_is_an_error()
    {
        using ChainWriter writer = await KeepSecondAsync(OSPlatform.Windows);
        await writer.DrainAsync().WaitAsync(SmallNetwork.Patience);

        await writer.StopAsync(default);

        await writer.ExecuteTask!.Invoking(running => running.WaitAsync(SmallNetwork.Patience))
            .Should().ThrowAsync<StoreFaultException>().WithMessage("*access is denied*");
    }

    [Fact]
    public async Task Elsewhere_the_error_is_a_lack_of_permission_and_stops_the_client()
    {
        using ChainWriter writer = await KeepSecondAsync(OSPlatform.Linux);

        await writer.ExecuteTask!.Invoking(running => running.WaitAsync(SmallNetwork.Patience))
            .Should().ThrowAsync<StoreFaultException>().WithMessage("*access is denied*");
    }

    private async Task<ChainWriter> KeepSecondAsync(OSPlatform platform)
    {
        ChainWriter writer = new(_folder, NullLogger<ChainWriter>.Instance)
        {
            Retry = new SharingRetry(platform, TimeSpan.Zero),
        };
        await writer.KeepAsync(Second, default);
        await writer.StartAsync(default);
        return writer;
    }
}
