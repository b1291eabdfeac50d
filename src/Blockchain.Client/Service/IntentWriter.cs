using System.Threading.Channels;
using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Files;
using Microsoft.Extensions.Hosting;

namespace Blockchain.Client.Service;

/// <summary>Writes intents beside the loop, since a flush blocks. One flush covers whatever was accepted since the
/// last.</summary>
public sealed class IntentWriter(ClientFolder folder, Inbox inbox, IFolderStore? store = null) : BackgroundService
{
    // Not bounded here but by the process, which takes 100,000 transfers at most: waiting for room could lock the loop
    // and this writer, which posts to the loop, into each other.
    private readonly Channel<Note> _notes = Channel.CreateUnbounded<Note>(
        new UnboundedChannelOptions { SingleReader = true });

    private readonly WriterPause _pause = new();

    public long Writes { get; private set; }

    public long Flushes { get; private set; }

    /// <summary>Takes an accepted transfer, to be written and flushed.</summary>
    /// <param name="mayWait">Whether a kill may lose it for a moment longer, because its idempotency key makes a retry
    /// safe. It then usually settles first, and needs no flush.</param>
    public void Accept(long number, Transfer transfer, BlockRef? anchor = null, bool mayWait = false) =>
        Add(new Note(number, transfer, transfer.Id, Anchor: anchor), mayWait);

    /// <summary>Takes a settled transfer, to be noted. A crash may lose the note: the ledger says it, too.</summary>
    public void Settle(TransferId id, bool mayWait = false) => Add(new Note(0, null, id), mayWait);

    /// <summary>Takes cancelled transfers, whose removal is flushed before the process hears of it.</summary>
    public void Erase(IReadOnlyList<TransferId> ids) => Add(new Note(0, null, default, ids), mayWait: false);

    /// <summary>Writes until told to stop, and then what was taken before.</summary>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using CancellationTokenRegistration end = stoppingToken.Register(() =>
        {
            _notes.Writer.TryComplete();
            _pause.End();
        });
        while (await _notes.Reader.WaitToReadAsync(CancellationToken.None).ConfigureAwait(false))
        {
            await _pause.WaitAsync().ConfigureAwait(false);
            long upTo = 0;
            List<TransferId> erased = [];
            while (_notes.Reader.TryRead(out Note note))
            {
                upTo = Math.Max(upTo, Write(note));
                erased.AddRange(note.Erased ?? []);
            }

            erased.ForEach(folder.Intents.Settle);

            // What has settled meanwhile is durable at the bank.
            upTo = folder.Intents.Unsettled.Count > 0 ? upTo : 0;
            bool durably = upTo > 0 || erased.Count > 0;
            folder.Intents.Flush(durably);
            if (durably && store is not null)
            {
                await store.CommitAsync().ConfigureAwait(false);
            }

            (Writes, Flushes) = (Writes + 1, Flushes + (durably ? 1 : 0));
            if (erased.Count > 0)
            {
                await inbox.PostAsync(new ClientInput.IntentsErased(erased), CancellationToken.None)
                    .ConfigureAwait(false);
            }

            if (upTo > 0)
            {
                await inbox.PostAsync(new ClientInput.IntentsPersisted(upTo), CancellationToken.None)
                    .ConfigureAwait(false);
            }
        }

        folder.Intents.EnsurePendingAreKept();
    }

    private void Add(Note note, bool mayWait)
    {
        _notes.Writer.TryWrite(note);
        if (!mayWait)
        {
            _pause.End();
        }
    }

    /// <returns>The number of the intent; 0 when the note needs no flush.</returns>
    private long Write(Note note)
    {
        if (note.Transfer is { } transfer)
        {
            folder.Intents.Accept(transfer, note.Anchor);
        }
        else if (note.Erased is null)
        {
            folder.Intents.Settle(note.Id);
        }

        return note.Number;
    }

    private readonly record struct Note(
        long Number, Transfer? Transfer, TransferId Id, IReadOnlyList<TransferId>? Erased = null,
        BlockRef? Anchor = null);
}
