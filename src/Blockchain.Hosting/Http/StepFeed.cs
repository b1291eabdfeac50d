using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Core.Tracing;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Loop;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Hosting.Http;

/// <summary>The steps of a running process, for whoever draws them (<see cref="SharedRoutes.Steps"/>). The process
/// never waits for a listener: one that falls behind is cut off.</summary>
public sealed class StepFeed(TimeProvider time) : IStepObserver
{
    private readonly Broadcast<TraceEvent> _steps = new();
    private int _listeners;

    /// <summary>Milliseconds since 1970, as steps say when they were.</summary>
    public double NowMs => (time.GetUtcNow() - DateTimeOffset.UnixEpoch).TotalMilliseconds;

    bool IStepObserver.IsHeard => IsHeard;

    // A step that nobody hears costs no more than to ask this.
    private bool IsHeard => Volatile.Read(ref _listeners) > 0;

    /// <summary>Tells the step that the bank has just made.</summary>
    public void Tell(BankInput input, IReadOnlyList<BankOutput> outputs)
    {
        if (IsHeard)
        {
            Publish(BankStep.Of(NowMs, input, outputs));
        }
    }

    /// <summary>Tells the step that a client has just made.</summary>
    /// <param name="process">The client, after the step.</param>
    public void Tell(
        ClientProcess process, long clockBefore, ClientInput input, IReadOnlyList<ClientOutput> outputs)
    {
        if (IsHeard)
        {
            Publish(ClientStep.Of(process, NowMs, clockBefore, input, outputs));
        }
    }

    /// <summary>Ends every listener: the process stops.</summary>
    public void Complete() => _steps.Complete();

    /// <summary>Answers a listener with how things stand, and then with every step, as server-sent events.</summary>
    /// <param name="describe">Says who the process is, and what else a listener must know at first.</param>
    public IResult Follow(Func<Task<IReadOnlyList<TraceEvent>>> describe, CancellationToken cancel) =>
        _steps.Subscribe() is { } listener
            ? EventStream.Of(ReadAsync(listener, describe, cancel))
            : Problems.Unavailable(
                $"{Broadcast<TraceEvent>.MaxListeners} subscribers are already connected, which is the limit. Try "
                    + "again later.");

    private void Publish(ProcessStep? step)
    {
        if (step is not null)
        {
            _steps.Publish(step);
        }
    }

    private async IAsyncEnumerable<SseItem<string>> ReadAsync(
        Broadcast<TraceEvent>.Listener listener,
        Func<Task<IReadOnlyList<TraceEvent>>> describe,
        [EnumeratorCancellation] CancellationToken cancel)
    {
        Interlocked.Increment(ref _listeners);
        try
        {
            foreach (TraceEvent standing in await describe().ConfigureAwait(false))
            {
                yield return Item(standing);
            }

            await foreach (TraceEvent happened in listener.Reader.ReadAllAsync(cancel).ConfigureAwait(false))
            {
                yield return Item(happened);
            }
        }
        finally
        {
            listener.Dispose();
            Interlocked.Decrement(ref _listeners);
        }
    }

    private static SseItem<string> Item(TraceEvent happened) =>
        new(TraceJson.Write(happened), TraceJson.NameOf(happened));
}
