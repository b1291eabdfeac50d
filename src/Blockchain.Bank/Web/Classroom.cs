using Blockchain.Bank.Service;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Web;

/// <summary>The bank's part in a lecture: it holds the web UI's latest plan for the phones, and their attendance,
/// answers and steps for the web UI. Nothing here is stored, and the class ends when the web UI stops renewing the
/// plan.</summary>
internal sealed class Classroom(BankService service, TimeProvider time)
{
    /// <summary>Per phone between two renewals, which limits both memory and rate.</summary>
    public const int MaxHeldBatches = 4;

    public static readonly TimeSpan PlanLease = TimeSpan.FromSeconds(30);

    /// <summary>Several polls, because a phone that is verifying blocks polls late.</summary>
    public static readonly TimeSpan AsleepAfter = TimeSpan.FromSeconds(8);

    /// <summary>How long a sleeping phone counts toward the class size.</summary>
    public static readonly TimeSpan SeatKept = TimeSpan.FromMinutes(10);

    // Longer than a join takes. A newcomer that is still waiting asks again.
    private static readonly TimeSpan SeatReserved = TimeSpan.FromSeconds(15);

    private readonly Lock _gate = new();
    private readonly Dictionary<PublicKey, (long At, int DelayMs)> _polled = [];
    private readonly Dictionary<PublicKey, long> _reserved = [];
    private readonly List<(int Student, StepBatch Batch)> _held = [];
    private readonly Ballots _ballots = new();
    private volatile Renewal? _latest;

    /// <summary>Null if no class is in progress.</summary>
    public ClassPlan? Plan => Current?.Plan;

    public bool IsInUse => Current is not null;

    private Renewal? Current => _latest is { } latest && time.GetElapsedTime(latest.At) < PlanLease ? latest : null;

    public async Task<ClassRoster> RenewAsync(ClassPlan plan, CancellationToken cancel)
    {
        (Dictionary<PublicKey, Student> students, long blocks) = await service.ReadAsync(
            bank => (
                bank.Ledger.Accounts.Where(each => !each.IsClosed).ToDictionary(each => each.PublicKey, Describe),
                bank.DurableCount),
            cancel);
        bool isFirst = Current is null;
        lock (_gate)
        {
            _latest = new Renewal(time.GetTimestamp(), plan, students, Removal.In(students.Values));
            SeatReport[] stage = [.. students.Where(each => plan.Stage.Contains(each.Value.Id)).Select(DescribeSeat)];
            _held.Clear();
            return new ClassRoster(
                service.Policy.IsAdmissionOpen, blocks, [.. students.Values], isFirst, stage,
                _ballots.Renew(plan.Vote, _latest.Removed));
        }
    }

    /// <returns>The account with this key, if it is on the stage.</returns>
    public int? FindOnStage(PublicKey? key) => key is { } own && Current is { } current
        && current.Students.GetValueOrDefault(own) is { IsRemoved: false, Id: var id }
        && current.Plan.Stage.Contains(id) ? id : null;

    /// <summary>Keeps steps until the next renewal, unless this student has sent too many.</summary>
    public bool TryHold(int student, StepBatch batch)
    {
        lock (_gate)
        {
            if (_held.Count(each => each.Student == student) == MaxHeldBatches)
            {
                return false;
            }

            _held.Add((student, batch));
            return true;
        }
    }

    /// <param name="key">The account key that the caller has proved; null for none.</param>
    /// <returns>Null if no class is in progress.</returns>
    public ClassBoard? Attend(PublicKey? key, int delayMs, long? vote, int? choice)
    {
        if (Current is not { Plan: var plan } current)
        {
            return null;
        }

        long nowMs = time.GetUtcNow().ToUnixTimeMilliseconds();
        if (key is not { } own)
        {
            return new ClassBoard(nowMs);
        }

        // An account is unknown here until the next renewal.
        Student? student = current.Students.GetValueOrDefault(own);
        int id = student?.Id ?? 0;
        Ballot? ballot;
        lock (_gate)
        {
            _polled[own] = (time.GetTimestamp(), delayMs);
            ballot = student is { IsRemoved: false } ? _ballots.Cast(id, vote, choice) : null;
        }

        RaceNotice? notice = plan.Race is { } race
            ? new RaceNotice(
                race.StartMs, race.Entrants?.Contains(id) != false, race.IsRunning,
                Array.IndexOf(race.Finishers, id) + 1, race.Finishers.Length)
            : null;
        return new ClassBoard(
            nowMs, plan.Stage.Contains(id), plan.DelayResets, notice,
            Array.FindAll(current.Removed, other => other.Id != id), ballot);
    }

    /// <summary>Reserves a seat for a new account. A student who has an account needs none.</summary>
    /// <returns>False if the class is full.</returns>
    public bool TryReserve(PublicKey key)
    {
        if (Current is not { } current || !service.Policy.IsAdmissionOpen)
        {
            return true;
        }

        lock (_gate)
        {
            foreach (PublicKey old in _reserved.Keys.Where(each => time.GetElapsedTime(_reserved[each]) > SeatReserved))
            {
                _reserved.Remove(old);
            }

            int others = _polled.Keys.Where(each => time.GetElapsedTime(_polled[each].At) < SeatKept)
                .Union(_reserved.Keys)
                .Count(each => each != key && current.Students.GetValueOrDefault(each) is not { IsRemoved: true });
            if (others >= current.Plan.Size)
            {
                return false;
            }

            _reserved[key] = time.GetTimestamp();
            return true;
        }
    }

    public void CancelReservation(PublicKey key)
    {
        lock (_gate)
        {
            _reserved.Remove(key);
        }
    }

    private SeatReport DescribeSeat(KeyValuePair<PublicKey, Student> seat) => new(
        seat.Value.Id,
        _polled.TryGetValue(seat.Key, out (long At, int) last)
            ? (long)time.GetElapsedTime(last.At).TotalMilliseconds
            : null,
        [.. _held.Where(each => each.Student == seat.Value.Id).Select(each => each.Batch)]);

    private Student Describe(Account account)
    {
        lock (_gate)
        {
            bool isRemoved = service.Policy.IsSuspended(account);
            bool isAwake = _polled.TryGetValue(account.PublicKey, out (long At, int DelayMs) last) && !isRemoved
                && time.GetElapsedTime(last.At) < AsleepAfter;
            return new Student(account.Id, account.Name, isAwake, isRemoved, isAwake ? last.DelayMs : 0);
        }
    }

    private sealed record Renewal(long At, ClassPlan Plan, Dictionary<PublicKey, Student> Students, Removal[] Removed);
}
