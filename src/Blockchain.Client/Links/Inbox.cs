using System.Threading.Channels;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Loop;

namespace Blockchain.Client.Links;

/// <summary>One thing for the loop to do when it comes to it.</summary>
/// <returns>What the process is to be told; null for nothing.</returns>
public delegate ClientInput? InboxItem(ClientProcess process);

/// <summary>
/// What waits for the loop that owns the process, in order and bounded. Whoever produces faster than the loop works
/// waits here: a socket that is not read makes its sender wait in turn, so nothing grows and nothing is lost.
/// </summary>
public sealed class Inbox
{
    /// <summary>Things that may wait.</summary>
    public const int Capacity = 8_192;

    private readonly Channel<InboxItem> _items = Channel.CreateBounded<InboxItem>(
        new BoundedChannelOptions(Capacity) { SingleReader = true, AllowSynchronousContinuations = true });

    /// <summary>What waits; for the loop.</summary>
    public ChannelReader<InboxItem> Items => _items.Reader;

    /// <summary>Adds an input when there is room; dropped when the client has stopped.</summary>
    public ValueTask PostAsync(ClientInput input, CancellationToken cancellationToken) =>
        PostAsync(_ => input, cancellationToken);

    /// <summary>Adds something that is done on the loop; dropped when the client has stopped.</summary>
    public async ValueTask PostAsync(InboxItem item, CancellationToken cancellationToken)
    {
        try
        {
            await _items.Writer.WriteAsync(item, cancellationToken).ConfigureAwait(false);
        }
        catch (ChannelClosedException)
        {
            // Nobody is left to hear it.
        }
    }

    /// <summary>The same for a step of a payment, which an idle loop takes on this thread (<see cref="LoopThread"/>).
    /// </summary>
    public ValueTask LendAsync(InboxItem item, CancellationToken cancellationToken)
    {
        using LoopThread.Loan loan = LoopThread.Lend();
        return PostAsync(item, cancellationToken);
    }

    /// <summary>Adds an item if there is room now.</summary>
    public bool TryPost(InboxItem item) => _items.Writer.TryWrite(item);

    /// <summary>Reads the process when the loop has come to here.</summary>
    /// <param name="look">Takes a snapshot: short, changes nothing, keeps no reference to live state.</param>
    /// <exception cref="OperationCanceledException">The client has stopped.</exception>
    public async Task<T> AskAsync<T>(Func<ClientProcess, T> look)
    {
        TaskCompletionSource<T> answer = new(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            await _items.Writer.WriteAsync(process => Answer(answer, look, process)).ConfigureAwait(false);
        }
        catch (ChannelClosedException)
        {
            throw new OperationCanceledException("the client has stopped");
        }

        await Task.WhenAny(answer.Task, _items.Reader.Completion).ConfigureAwait(false);
        return answer.Task.IsCompleted
            ? await answer.Task.ConfigureAwait(false)
            : throw new OperationCanceledException("the client has stopped");
    }

    /// <summary>Takes nothing more. A fault ends the loop, when it has come to here.</summary>
    /// <param name="fault">What stops the client; null when it was told to.</param>
    public void Close(Exception? fault = null) => _items.Writer.TryComplete(fault);

    /// <summary>The loop has ended: whoever still waits for an answer gets none.</summary>
    public void Drop()
    {
        Close();
        while (_items.Reader.TryRead(out _))
        {
        }
    }

    private static ClientInput? Answer<T>(
        TaskCompletionSource<T> answer, Func<ClientProcess, T> look, ClientProcess process)
    {
        try
        {
            answer.TrySetResult(look(process));
        }
        catch (Exception fault)
        {
            // The fault of who asks, not of the client.
            answer.TrySetException(fault);
        }

        return null;
    }
}
