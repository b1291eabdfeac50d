using System.Runtime.ExceptionServices;
using System.Threading.Channels;
using Blockchain.Client.Files;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Files;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Blockchain.Client.Service;

/// <summary>
/// Writes settled blocks and checkpoints beside the loop, in order. Whatever has come meanwhile is one write. When the
/// disk is slower than the network the loop waits for room here.
/// </summary>
public sealed partial class ChainWriter(ClientFolder folder, ILogger<ChainWriter> logger) : BackgroundService
{
    private const int Capacity = 1_024;
    private static readonly TimeSpan MarkRetryInterval = TimeSpan.FromMilliseconds(500);

    private readonly Channel<Work> _work = Channel.CreateBounded<Work>(
        new BoundedChannelOptions(Capacity) { SingleReader = true });

    private readonly WriterPause _pause = new();
    private readonly List<Block> _blocks = [];
    private readonly List<Hash> _hashes = [];
    private StoredMark _mark = folder.Mark ?? new StoredMark(0, Hash.Empty, null);
    private Hash _head = folder.Ledger.Head;
    private bool _isMarkUnsaved;

    /// <summary>How long to wait for a reader of the checkpoint file. It is short, because blocks wait too.</summary>
    public SharingRetry Retry { get; init; } = SharingRetry.Default with { Timeout = TimeSpan.FromMilliseconds(50) };

    /// <summary>Asks for settled blocks to be appended.</summary>
    public ValueTask AppendAsync(ClientOutput.Store store, CancellationToken cancellationToken) =>
        AddAsync(new Work(store, null, null), cancellationToken);

    /// <summary>Asks for a checkpoint to be kept.</summary>
    public ValueTask KeepAsync(Checkpoint checkpoint, CancellationToken cancellationToken) =>
        AddAsync(new Work(null, checkpoint, null), cancellationToken);

    /// <summary>Waits until all that was asked for before is written.</summary>
    /// <exception cref="OperationCanceledException">The client has stopped.</exception>
    public async Task DrainAsync()
    {
        TaskCompletionSource done = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await AddAsync(new Work(null, null, done), CancellationToken.None).ConfigureAwait(false);
        _pause.End();
        await done.Task.ConfigureAwait(false);
    }

    /// <summary>Writes until told to stop, then what was asked for before, and a last mark that covers it.</summary>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using CancellationTokenRegistration end = stoppingToken.Register(() =>
        {
            _work.Writer.TryComplete();
            _pause.End();
        });
        try
        {
            while (await WaitForWorkAsync().ConfigureAwait(false))
            {
                while (_work.Reader.TryRead(out Work work))
                {
                    Do(work);
                }

                WriteBlocks();
                await _pause.WaitAsync().ConfigureAwait(false);
            }

            if (folder.Chain.Count > _mark.Count)
            {
                Mark(_mark.Checkpoint);
            }

            // There is no later attempt, so this one waits longer, and a failure is reported.
            if (_isMarkUnsaved)
            {
                folder.WriteMark(_mark);
            }
        }
        catch (Exception fault)
        {
            // Whoever asks for more before the fault has stopped the client is told it, and nobody may go on waiting
            // for what will not be written.
            _work.Writer.TryComplete(fault);
            while (_work.Reader.TryRead(out Work work))
            {
                work.Done?.TrySetCanceled(CancellationToken.None);
            }

            throw;
        }
    }

    private ValueTask<bool> WaitForWorkAsync()
    {
        ValueTask<bool> next = _work.Reader.WaitToReadAsync(CancellationToken.None);
        return _isMarkUnsaved ? RetryMarkUntilAsync(next.AsTask()) : next;
    }

    private async ValueTask<bool> RetryMarkUntilAsync(Task<bool> next)
    {
        while (_isMarkUnsaved && await Task.WhenAny(next, Task.Delay(MarkRetryInterval)).ConfigureAwait(false) != next)
        {
            SaveMark();
        }

        return await next.ConfigureAwait(false);
    }

    private async ValueTask AddAsync(Work work, CancellationToken cancellationToken)
    {
        try
        {
            await _work.Writer.WriteAsync(work, cancellationToken).ConfigureAwait(false);
        }
        catch (ChannelClosedException closed)
        {
            ExceptionDispatchInfo.Throw(
                closed.InnerException ?? new OperationCanceledException("the client has stopped"));
        }
    }

    private void Do(Work work)
    {
        if (work.Store is { } store)
        {
            Invariant.Holds(store.From == folder.Chain.Count + _blocks.Count, "blocks are stored in order");
            _blocks.AddRange(store.Blocks);
            _hashes.AddRange(store.Hashes);
        }
        else if (work.Checkpoint is { } checkpoint)
        {
            WriteBlocks();
            Mark(checkpoint);
        }
        else
        {
            Finish(work.Done!);
        }
    }

    private void Finish(TaskCompletionSource done)
    {
        try
        {
            WriteBlocks();
            done.TrySetResult();
        }
        finally
        {
            done.TrySetCanceled(CancellationToken.None);
        }
    }

    private void WriteBlocks()
    {
        if (_blocks.Count == 0)
        {
            return;
        }

        folder.Chain.Append(folder.Chain.Count, _blocks, _hashes);
        _head = _hashes[^1];
        _blocks.Clear();
        _hashes.Clear();
    }

    private void Mark(Checkpoint? checkpoint)
    {
        folder.Chain.Flush();
        _mark = new StoredMark(folder.Chain.Count, _head, checkpoint);
        SaveMark();
    }

    // The previous mark stays valid, just as after a crash, so a reader of the file need not stop the client.
    private void SaveMark()
    {
        try
        {
            CheckpointFile.Write(ClientFolder.MarkPath(folder.Path), _mark, Retry);
            _isMarkUnsaved = false;
        }
        catch (StoreFaultException fault) when (Retry.IsConflict(fault.InnerException))
        {
            if (!_isMarkUnsaved)
            {
                LogDeferred(fault.Message);
            }

            _isMarkUnsaved = true;
        }
    }

    [LoggerMessage(
        2027, LogLevel.Warning, "the checkpoint will be saved later: {Reason}", EventName = "CheckpointDeferred")]
    private partial void LogDeferred(string reason);

    private readonly record struct Work(ClientOutput.Store? Store, Checkpoint? Checkpoint, TaskCompletionSource? Done);
}
