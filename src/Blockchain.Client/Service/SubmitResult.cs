using System.Threading.Channels;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Loop;

namespace Blockchain.Client.Service;

/// <summary>What became of a submitted transfer.</summary>
/// <param name="Fault">Why it was refused; null when it was accepted and is on disk.</param>
/// <param name="Settled">Completes when the transfer is settled. Cancelled when it was refused or is held, or when
/// the client stops first; then it is finished or reported the next time the client runs.</param>
public sealed record SubmitResult(TransferId Id, SubmitFault? Fault, Task<ClientEvent.Settled> Settled)
{
    /// <summary>Submits a transfer and follows what is told of it.</summary>
    /// <exception cref="OperationCanceledException">The client has stopped.</exception>
    public static async Task<SubmitResult> FollowAsync(
        Broadcast<ClientEvent> events, TransferId id, Func<ValueTask> submit) =>
        (await TryFollowAsync(events, id, _ => submit()).ConfigureAwait(false))!;

    /// <summary>The same for a transfer that is decided on later.</summary>
    /// <param name="submit">If it submits nothing, it calls its argument: with an exception to throw, or null.</param>
    /// <returns>Null if nothing was submitted.</returns>
    internal static async Task<SubmitResult?> TryFollowAsync(
        Broadcast<ClientEvent> events, TransferId id, Func<Action<Exception?>, ValueTask> submit)
    {
        // Before the transfer is submitted, and of nothing but this transfer: so nothing is missed.
        Broadcast<ClientEvent>.Listener told = events.Follow(happened => IsAbout(happened, id));
        bool isDeclined = false;
        await submit(fault =>
        {
            isDeclined = true;
            told.Dispose();
            told.Complete(fault);
        }).ConfigureAwait(false);
        await PrepareAsync(told).ConfigureAwait(false);
        if (!await told.Reader.WaitToReadAsync().ConfigureAwait(false) && isDeclined)
        {
            return null;
        }

        ClientEvent answer = await NextAsync(told).ConfigureAwait(false);
        if (answer is ClientEvent.Rejected rejected)
        {
            told.Dispose();
            return new SubmitResult(
                id, rejected.Reason, Task.FromCanceled<ClientEvent.Settled>(new CancellationToken(canceled: true)));
        }

        return new SubmitResult(id, null, SettledAsync(told));
    }

    /// <summary>Submits several transfers and follows them to their end.</summary>
    /// <returns>For each, in order, that it has settled, is refused or is held.</returns>
    /// <exception cref="OperationCanceledException">The client has stopped.</exception>
    public static async Task<ClientEvent[]> FollowAllAsync(
        Broadcast<ClientEvent> events, IReadOnlyList<TransferId> ids, Func<ValueTask> submit)
    {
        Dictionary<TransferId, int> places = ids.Select((id, place) => (id, place))
            .ToDictionary(each => each.id, each => each.place);
        using Broadcast<ClientEvent>.Listener told = events.Follow(
            happened => EndOfWait(happened) is { } id && places.ContainsKey(id));
        await submit().ConfigureAwait(false);
        ClientEvent[] ends = new ClientEvent[ids.Count];
        for (int open = ends.Length; open > 0;)
        {
            // A held transfer ends a second time if it is sent or canceled.
            ClientEvent end = await NextAsync(told).ConfigureAwait(false);
            int place = places[EndOfWait(end)!.Value];
            open -= ends[place] is null ? 1 : 0;
            ends[place] = end;
        }

        return ends;
    }

    internal static TransferId? EndOf(ClientEvent happened) => happened switch
    {
        ClientEvent.Rejected rejected => rejected.Id,
        ClientEvent.Settled settled => settled.Block.Transfer.Id,
        _ => null,
    };

    /// <summary>Also a held transfer, for which nobody should wait.</summary>
    internal static TransferId? EndOfWait(ClientEvent happened) =>
        happened is ClientEvent.Held held ? held.Transfer.Id : EndOf(happened);

    private static bool IsAbout(ClientEvent happened, TransferId id) => happened switch
    {
        ClientEvent.Accepted accepted => accepted.Transfer.Id == id,
        _ => EndOfWait(happened) == id,
    };

    private static async Task<ClientEvent.Settled> SettledAsync(Broadcast<ClientEvent>.Listener told)
    {
        using (told)
        {
            await PrepareAsync(told).ConfigureAwait(false);
            return await NextAsync(told).ConfigureAwait(false) as ClientEvent.Settled
                ?? throw new OperationCanceledException("the transfer was cancelled");
        }
    }

    // After this wait, the read finds its event at once. A read that waits itself continues on the pool.
    private static Task PrepareAsync(Broadcast<ClientEvent>.Listener told) =>
        LoopThread.CallerNeverBlocks ? told.WaitInlineAsync() : Task.CompletedTask;

    private static async Task<ClientEvent> NextAsync(Broadcast<ClientEvent>.Listener told)
    {
        try
        {
            return await told.Reader.ReadAsync().ConfigureAwait(false);
        }
        catch (ChannelClosedException)
        {
            throw new OperationCanceledException("the client has stopped");
        }
    }
}
