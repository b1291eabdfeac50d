using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Core.Protocol.Client;
using Microsoft.Extensions.Hosting;

namespace Blockchain.Client.Service;

/// <summary>Renews the folder's snapshot as the chain grows.</summary>
public sealed class SnapshotService(ClientFolder folder, Inbox inbox, TimeProvider time) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using PeriodicTimer timer = new(Interval, time);
        while (folder.Snapshot is { } file && await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                if (SnapshotFile.IsDue(file.Count, folder.Chain.Count, isDownloading: false))
                {
                    await inbox.AskAsync(process => TryWrite(file, process));
                }
            }
            catch (Exception fault) when (fault is IOException or OutOfMemoryException or OperationCanceledException)
            {
                // The next start replays more blocks.
            }
        }
    }

    // It runs on the loop, so the state stands still. So does the file, once the writer has stored every block.
    private bool TryWrite(SnapshotFile file, ClientProcess process)
    {
        long count = process.Ledger.Count;
        if (process.Phase == ClientPhase.Stopped || count != folder.Chain.Count
            || !SnapshotFile.IsDue(file.Count, count, process.IsDownloading))
        {
            return false;
        }

        file.Write(folder.Chain.SnapshotOf(process.Ledger));
        return true;
    }
}
