using Blockchain.Simulator.Worlds;

namespace Blockchain.Tests.Overload;

/// <summary>Processors shared round-robin by single-threaded processes. Its schedule counts microseconds.</summary>
internal sealed class Machine(int cores, int slowdown)
{
    private const long TimeSliceUs = 3_000;

    private readonly Schedule _schedule = new();
    private readonly Queue<EventLoop> _runnable = new();
    private int _idleCores = cores;

    public long NowMs => _schedule.Now / 1_000;

    private int Slowdown => slowdown;

    public void After(long ms, Action action) => _schedule.After(ms * 1_000, action);

    public void RunFor(long ms)
    {
        long endMs = NowMs + ms;
        while (NowMs < endMs && _schedule.RunNext())
        {
        }
    }

    private void Dispatch()
    {
        while (_idleCores > 0 && _runnable.TryDequeue(out EventLoop? loop))
        {
            _idleCores--;
            loop.Run(TimeSliceUs);
        }
    }

    /// <summary>One process. Its work takes effect in order, once it has had the processor time for it.</summary>
    public sealed class EventLoop(Machine machine)
    {
        private readonly Queue<(long CostUs, Action Effect)> _inbox = new();
        private long _spentUs;
        private bool _isScheduled;

        /// <summary>While it is set, the process starts no work, and its inbox fills.</summary>
        public bool IsFrozen
        {
            get;
            set
            {
                field = value;
                Wake();
            }
        }

        public void Post(long costUs, Action effect)
        {
            _inbox.Enqueue((costUs * machine.Slowdown, effect));
            Wake();
        }

        /// <summary>Repeats some work. Like the hosts' ticks, at most one instance waits in the inbox.</summary>
        public void Repeat(long periodMs, long costUs, Action effect) => Post(costUs, () =>
        {
            effect();
            machine.After(periodMs, () => Repeat(periodMs, costUs, effect));
        });

        public void Run(long sliceUs)
        {
            if (sliceUs == 0 || IsFrozen || !_inbox.TryPeek(out (long CostUs, Action Effect) work))
            {
                machine._idleCores++;
                _isScheduled = false;
                Wake();
                return;
            }

            long stepUs = Math.Min(sliceUs, work.CostUs - _spentUs);
            machine._schedule.After(stepUs, () =>
            {
                _spentUs += stepUs;
                if (_spentUs == work.CostUs)
                {
                    _spentUs = 0;
                    _inbox.Dequeue().Effect();
                }

                Run(sliceUs - stepUs);
            });
        }

        private void Wake()
        {
            if (!_isScheduled && !IsFrozen && _inbox.Count > 0)
            {
                _isScheduled = true;
                machine._runnable.Enqueue(this);
            }

            machine.Dispatch();
        }
    }
}
