using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Tests.Overload;

/// <summary>The outcome of one scenario at a distance. Times are in round trips, and cover the payments whose client
/// stayed awake; one that never settled counts with the time that it has waited.</summary>
/// <param name="SettledOnce">Payments that their client saw settle, and that have one block at the bank.</param>
/// <param name="Interrupted">Payments during which their client slept.</param>
/// <param name="LockMessages">REQUEST, REPLY and RELEASE frames per payment.</param>
/// <param name="Unreachable">How often a client said that the bank is unreachable.</param>
/// <param name="Faults">Alarms, refused joins, rejected transfers and accusations of peers.</param>
/// <param name="Agreeing">Clients whose chain ends with the bank's last block, after all have woken.</param>
public sealed record DistanceOutcome(
    int Payments, int SettledOnce, int Interrupted, double P50, double P99, double Worst, double LockMessages,
    int Views, int Unreachable, int Faults, int Agreeing);

/// <summary>Simulates followers on phones, each with its own processor, at one round-trip time from their bank. The
/// scenarios can run one after another, and are deterministic for a seed.</summary>
public sealed class DistanceSimulation
{
    private const int TimeoutMs = 600_000;
    private const int PollMs = 100;
    private const int SecondMs = 1_000;
    private const int MinuteMs = 60_000;

    // Longer than a follower stays in the lock group.
    private const int PauseMs = 15_000;

    private readonly Dictionary<TransferId, Payment> _payments = [];
    private readonly Dictionary<Phone, long> _sleptMs = [];
    private readonly Prng _random;
    private readonly Machine _machine;
    private readonly ClassBank _bank;
    private readonly Phone[] _phones;
    private readonly int _roundTripMs;
    private ulong _lastId;
    private int _unreachable;
    private int _faults;

    /// <summary>Starts the bank and the followers, and runs until all have an account.</summary>
    /// <param name="slowdown">Multiplies the processor time of all work.</param>
    public DistanceSimulation(ulong seed, int followers, int roundTripMs, int slowdown = 1)
    {
        (_random, _machine, _roundTripMs) = (new Prng(seed), new Machine(followers + 1, slowdown), roundTripMs);
        _bank = new ClassBank(_machine);
        _phones = [.. Enumerable.Range(1, followers).Select(
            i => new Phone(FormattableString.Invariant($"phone-{i}"), _machine, _bank, roundTripMs, OnEvent))];
        Array.ForEach(_phones, phone => _machine.After(_random.Between(0, SecondMs), phone.Start));
        RunUntil(AllAreCurrent);
    }

    /// <summary>One follower pays, and the others are idle.</summary>
    public DistanceOutcome PayAlone() => Measure(0, () => Pay(_phones[0]));

    /// <summary>All followers pay at the same moment.</summary>
    public DistanceOutcome PayAtOnce() => Measure(0, () => Array.ForEach(_phones, phone => Pay(phone)));

    /// <summary>One follower a second pays, on average. Each falls asleep a second after its payment.</summary>
    public DistanceOutcome PayAndFreeze() => Measure(_phones.Length * SecondMs, () => Array.ForEach(
        _phones,
        phone => _machine.After(_random.Between(0, _phones.Length * SecondMs), () => Pay(phone, freezes: true))));

    /// <summary>Every follower pays once a minute unless it is asleep. It falls asleep at random moments, for between a
    /// second and four minutes.</summary>
    /// <param name="meanAwakeMs">The mean time between waking and falling asleep.</param>
    /// <param name="midPaymentPerMille">The share of sleeps that are put off until just after the next payment starts.
    /// Few hit a payment by chance.</param>
    public DistanceOutcome PayAndSleep(int minutes, int meanAwakeMs = 10 * MinuteMs, int midPaymentPerMille = 0) =>
        Measure(minutes * MinuteMs, () => Array.ForEach(
            _phones, phone => Plan(phone, minutes * MinuteMs, meanAwakeMs, midPaymentPerMille)));

    private void Plan(Phone phone, int durationMs, int meanAwakeMs, int midPaymentPerMille)
    {
        int firstMs = _random.Between(0, MinuteMs - 1);
        for (int atMs = firstMs; atMs < durationMs; atMs += MinuteMs)
        {
            _machine.After(atMs, () => Pay(phone));
        }

        // Every second has the same chance, so sleep is independent of the payments.
        for (int atMs = _random.Between(0, SecondMs); atMs < durationMs; atMs += SecondMs)
        {
            if (_random.Between(1, meanAwakeMs) > SecondMs)
            {
                continue;
            }

            if (_random.PerMille(midPaymentPerMille))
            {
                atMs += MinuteMs - ((atMs + MinuteMs - firstMs) % MinuteMs) + _random.Between(0, 4 * _roundTripMs);
            }

            _machine.After(Math.Min(atMs, durationMs), () => Sleep(phone));
            atMs += _random.Between(SecondMs, 2 * SecondMs) << _random.Between(0, 7);
            _machine.After(Math.Min(atMs, durationMs), () => phone.IsAsleep = false);
        }
    }

    private DistanceOutcome Measure(int durationMs, Action start)
    {
        _machine.RunFor(PauseMs);
        _payments.Clear();
        (_unreachable, _faults) = (0, 0);
        (long messages, int epoch) = (_phones.Sum(phone => phone.LockMessages), _bank.Process.Ledger.Epoch);
        start();
        _machine.RunFor(durationMs + PollMs);
        RunUntil(() => _payments.Values.All(payment => payment.SettledMs is not null));
        double[] times = [.. _payments.Values.Where(payment => !payment.IsInterrupted)
            .Select(payment => (double)((payment.SettledMs ?? _machine.NowMs) - payment.StartMs) / _roundTripMs)
            .DefaultIfEmpty().Order()];
        int views = _bank.Process.Ledger.Epoch - epoch;

        _machine.RunFor(SecondMs + PollMs);
        Array.ForEach(_phones, phone => phone.IsAsleep = false);
        RunUntil(AllAreCurrent);
        ILookup<TransferId, Block.Payment> blocks =
            _bank.Blocks.OfType<Block.Payment>().ToLookup(block => block.Transfer.Id);
        return new DistanceOutcome(
            _payments.Count, _payments.Count(each => each.Value.SettledMs is not null && blocks[each.Key].Count() == 1),
            _payments.Values.Count(payment => payment.IsInterrupted), Percentile(0.5), Percentile(0.99), times[^1],
            (double)(_phones.Sum(phone => phone.LockMessages) - messages) / Math.Max(1, _payments.Count), views,
            _unreachable, _faults, _phones.Count(Agrees));

        double Percentile(double share) => times[(int)Math.Ceiling(share * times.Length) - 1];
    }

    private void Pay(Phone phone, bool freezes = false)
    {
        if (!phone.IsAsleep)
        {
            TransferId id = new((UInt128)(++_lastId));
            _payments[id] = new Payment(phone, _machine.NowMs, freezes);
            phone.Pay(id, (phone.Process.Id % _phones.Length) + 1);
        }
    }

    private void Sleep(Phone phone) => (phone.IsAsleep, _sleptMs[phone]) = (true, _machine.NowMs);

    private void OnEvent(ClientEvent happened)
    {
        switch (happened)
        {
            case ClientEvent.Settled settled when _payments.TryGetValue(settled.Block.Transfer.Id, out Payment? paid):
                paid.SettledMs = _machine.NowMs;
                paid.IsInterrupted = _sleptMs.GetValueOrDefault(paid.Phone, -1) >= paid.StartMs;
                if (paid.Freezes)
                {
                    _machine.After(SecondMs, () => Sleep(paid.Phone));
                }

                break;
            case ClientEvent.BankUnreachable:
                _unreachable++;
                break;
            case ClientEvent.Alarm or ClientEvent.JoinRefused or ClientEvent.Rejected or ClientEvent.PeerFault:
                _faults++;
                break;
        }
    }

    private bool Agrees(Phone phone) => phone.Process.Ledger.Head == _bank.Process.Ledger.Head;

    private bool AllAreCurrent() => _phones.All(phone => phone.Process.IsReady && Agrees(phone));

    private void RunUntil(Func<bool> isDone)
    {
        for (long endMs = _machine.NowMs + TimeoutMs; _machine.NowMs < endMs && !isDone();)
        {
            _machine.RunFor(PollMs);
        }
    }

    private sealed record Payment(Phone Phone, long StartMs, bool Freezes)
    {
        public long? SettledMs { get; set; }

        public bool IsInterrupted { get; set; }
    }
}
