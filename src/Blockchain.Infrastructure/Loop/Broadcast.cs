using System.Collections.Concurrent;
using System.Threading.Channels;

namespace Blockchain.Infrastructure.Loop;

/// <summary>Tells everybody who listens what happens in a process. A listener that does not keep up is cut
/// off.</summary>
public sealed class Broadcast<T>(int capacity = Broadcast<T>.Capacity)
    where T : class
{
    /// <summary>Events kept for one listener, unless the process says otherwise.</summary>
    public const int Capacity = 1024;

    /// <summary>Listeners from outside at a time.</summary>
    public const int MaxListeners = 64;

    private readonly Lock _gate = new();
    private readonly List<Listener> _listeners = [];
    private readonly ConcurrentQueue<TaskCompletionSource> _due = new();
    private T? _end;
    private bool _completed;

    /// <summary>Whether anybody listens.</summary>
    public bool HasListeners
    {
        get
        {
            lock (_gate)
            {
                return _listeners.Count > 0;
            }
        }
    }

    /// <summary>Listens from outside of the process to every event from now on, until the listener is disposed of,
    /// falls behind, or the process stops.</summary>
    /// <param name="hears">Which events it hears, so that the others do not fill its place; null for all.</param>
    /// <returns>Null when too many listen already.</returns>
    public Listener? Subscribe(Func<T, bool>? hears = null)
    {
        lock (_gate)
        {
            return _listeners.Count < MaxListeners ? Add(hears) : null;
        }
    }

    /// <summary>The same for a part of the process, of which there are as many as it wants.</summary>
    public Listener Follow(Func<T, bool>? hears = null)
    {
        lock (_gate)
        {
            return Add(hears);
        }
    }

    /// <summary>Tells.</summary>
    /// <param name="isEnd">Whether this ended the process's part for good: then it is told to later listeners,
    /// too.</param>
    public void Publish(T happened, bool isEnd = false)
    {
        lock (_gate)
        {
            _end = isEnd ? happened : _end;
            for (int i = _listeners.Count - 1; i >= 0; i--)
            {
                if (!_listeners[i].TryTell(happened))
                {
                    _listeners[i].Complete();
                    _listeners.RemoveAt(i);
                }
            }
        }
    }

    /// <summary>Ends every listener: nothing more happens.</summary>
    public void Complete()
    {
        lock (_gate)
        {
            _completed = true;
            _listeners.ForEach(static listener => listener.Complete());
            _listeners.Clear();
        }

        ResumeWaiters();
    }

    /// <summary>Continues, on this thread, each <see cref="Listener.WaitInlineAsync"/> that has news. The loop calls
    /// it when it has flushed its links.</summary>
    public void ResumeWaiters()
    {
        while (_due.TryDequeue(out TaskCompletionSource? waiter))
        {
            waiter.SetResult();
        }
    }

    private Listener Add(Func<T, bool>? hears)
    {
        Listener listener = new(this, hears, capacity);
        if (_end is not null)
        {
            listener.TryTell(_end);
        }

        if (_completed)
        {
            listener.Complete();
        }
        else
        {
            _listeners.Add(listener);
        }

        return listener;
    }

    private void Remove(Listener listener)
    {
        lock (_gate)
        {
            _listeners.Remove(listener);
        }
    }

    /// <summary>One listener's place.</summary>
    public sealed class Listener : IDisposable
    {
        private readonly Broadcast<T> _events;
        private readonly Func<T, bool>? _hears;
        private readonly Channel<T> _channel;
        private TaskCompletionSource? _waiter;

        internal Listener(Broadcast<T> events, Func<T, bool>? hears, int capacity)
        {
            _events = events;
            _hears = hears;
            _channel = Channel.CreateBounded<T>(capacity);
        }

        /// <summary>What happens.</summary>
        public ChannelReader<T> Reader => _channel.Reader;

        /// <inheritdoc/>
        public void Dispose() => _events.Remove(this);

        /// <summary>Waits until <see cref="Reader"/> has an event or has ended. What follows runs in
        /// <see cref="ResumeWaiters"/>, so it must not block.</summary>
        public Task WaitInlineAsync()
        {
            lock (_events._gate)
            {
                return Reader.Count > 0 || Reader.Completion.IsCompleted ? Task.CompletedTask : (_waiter = new()).Task;
            }
        }

        public void Complete(Exception? fault = null)
        {
            lock (_events._gate)
            {
                _channel.Writer.TryComplete(fault);
                MarkDue();
            }
        }

        internal bool TryTell(T happened)
        {
            if (_hears?.Invoke(happened) == false)
            {
                return true;
            }

            bool isTold = _channel.Writer.TryWrite(happened);
            MarkDue();
            return isTold;
        }

        private void MarkDue()
        {
            if (_waiter is not null)
            {
                _events._due.Enqueue(_waiter);
                _waiter = null;
            }
        }
    }
}
