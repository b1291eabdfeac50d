using System.Security.Cryptography;
using System.Text.Json;
using Blockchain.Infrastructure.Http;
using Blockchain.WebUi.Feed;

namespace Blockchain.WebUi.Lectures;

/// <summary>What the projector shows of a class.</summary>
/// <param name="CanRestart">Whether New class is available.</param>
internal sealed record LectureDto(
    long NowMs, string Code, int Size, bool IsOpen, bool CanRestart, Student[] Students, int[] Stage, RaceDto? Race,
    VoteDto? Vote)
{
    public Removal[] Removed => Removal.In(Students);
}

/// <summary>The state of one class: its code, the students, the stage, the race and the votes. It does no I/O, and any
/// thread may call it. A request that cannot be met throws <see cref="FormatException"/>.</summary>
/// <param name="show">Takes the stage's lines of the trace.</param>
internal sealed class Lecture(int size, Action<string> show, TimeProvider time)
{
    public const int MaxStage = 5;
    public const int RandomStage = 3;

    // Without the letters and digits that look alike on a projector.
    private const string CodeAlphabet = "ABCDEFGHJKMNPQRSTUVWXYZ23456789";

    private readonly Lock _gate = new();
    private readonly string _code = RandomNumberGenerator.GetString(CodeAlphabet, 6);
    private readonly Dictionary<int, StageSeat> _seats = [];
    private readonly Votes _votes = new();
    private ClassRoster _roster = new(IsOpen: true, 0, []);
    private int[] _stage = [];
    private bool _isBankAway;
    private int _delayResets;
    private Race? _race;
    private string? _lastView;

    /// <summary>Whether no students are performing, so that the built-in clients are the stage.</summary>
    public bool NeedsBuiltInClients => Locked(() => _stage.Length == 0 && _race is null);

    private long NowMs => time.GetUtcNow().ToUnixTimeMilliseconds();

    private int[] Awake => [.. _roster.Students.Where(student => student.IsAwake).Select(student => student.Id)];

    /// <summary>Strict turns and delays would slow the whole room, so its race suspends the stage.</summary>
    public ClassPlan Plan() => Locked(() => new ClassPlan(
        _code, size, _race is { IsForEveryone: true } ? [] : _stage, _delayResets, _race?.ToPlan(NowMs), _votes.Open));

    public LectureDto Describe(bool canRestart) => Locked(() => new LectureDto(
        NowMs, _code, size, _roster.IsOpen, canRestart, _roster.Students, _stage, _race?.Describe(NowMs),
        _votes.Describe()));

    public string VotesAsCsv() => Locked(_votes.ToCsv);

    public void ChangeVote(Action<Votes> change) => Change(() => change(_votes));

    public string[] RaceSteps() => Locked<string[]>(() => [.. _race?.Steps ?? []]);

    /// <returns>The race and its next block, if the ledger has blocks that it has not read.</returns>
    public (Race Race, long From)? Update(ClassRoster roster) => Locked<(Race, long)?>(() =>
    {
        // A bank can restart between two updates, without ever being found unreachable.
        UpdateSeats(roster.Stage ?? [], wasBankAway: _isBankAway || roster.IsFirst);
        (_roster, _isBankAway) = (roster, false);
        _stage = [.. _stage.Intersect(roster.Students.Where(each => !each.IsRemoved).Select(each => each.Id))];
        _votes.Count(roster.Tally);
        if (roster is { IsFirst: true, Tally: null })
        {
            _votes.OnBankRestarted();
        }

        _race?.TryEnd(_seats.Values, NowMs);
        return _race?.NextBlock < roster.Blocks ? (_race, _race.NextBlock) : null;
    });

    public void OnBankUnreachable() => Change(() => _isBankAway = true);

    public void Read(Race race, BlockDto[] blocks) => Change(() => race.Read(blocks));

    /// <summary>Takes each line of the bank's trace.</summary>
    public void Record(StepLine line) => Change(() =>
    {
        _lastView = line.IsView || line.Event == "view" ? line.Text : _lastView;
        _race?.Record(line.Text, NowMs);
        if (line.Event == "step" && _seats.Count > 0)
        {
            RelayStep step = JsonSerializer.Deserialize(line.Text, StepJson.Default.RelayStep)!;
            _seats.Values.ToList().ForEach(seat => seat.Observe(step, line.TimeMs));
        }
    });

    public void SetOnStage(int student, bool isOnStage) => Change(() =>
    {
        int[] others = Array.FindAll(_stage, id => id != student);
        Require(!isOnStage || Awake.Contains(student), "that student's phone is asleep");
        Require(!isOnStage || others.Length < MaxStage, $"the stage holds {MaxStage} students");
        _stage = isOnStage ? [.. others, student] : others;
    });

    public void DrawStage() => Change(() =>
    {
        Require(Awake.Length > 0, "no student's phone is awake");
        _stage = [.. Awake.Shuffle().Take(RandomStage)];
    });

    public void ClearStage() => Change(() => _stage = []);

    public void ClearDelays() => Change(() => _delayResets++);

    public void StartRace(bool isForEveryone) => Change(() =>
    {
        Require(!_isBankAway, "the bank is not running");
        Require(_race is null, "dismiss the last race first");
        Require(Awake.Length > 0, "no student's phone is awake");
        Require(isForEveryone || _stage.Length > 0, "put some students on the stage first");
        int[] entrants = [.. _stage.Intersect(Awake).Where(id => _seats.GetValueOrDefault(id)?.IsAsleep != true)];
        Require(isForEveryone || entrants.Length > 0, "every phone on the stage is asleep");
        _votes.Withdraw();
        _race = new Race(NowMs + Race.CountdownMs, isForEveryone ? null : entrants, Awake.Length, _roster.Blocks);
        foreach (string line in _seats.Values.Select(seat => seat.Introduce(NowMs)).Prepend(_lastView).OfType<string>())
        {
            _race.Record(line, NowMs);
        }
    });

    public void RevealRace() => Change(() => _race?.IsRevealed = true);

    public void DismissRace() => Change(() =>
    {
        _race = null;
        _votes.Withdraw();
    });

    private static void Require(bool condition, string otherwise)
    {
        if (!condition)
        {
            throw new FormatException(otherwise);
        }
    }

    private void UpdateSeats(SeatReport[] reports, bool wasBankAway)
    {
        foreach (int id in _seats.Keys.Except(reports.Select(report => report.Id)))
        {
            _seats[id].Leave(NowMs);
            _seats.Remove(id);
        }

        foreach (SeatReport report in reports)
        {
            _seats.TryAdd(report.Id, new StageSeat(report.Id, NowMs, Show));
            if (wasBankAway)
            {
                _seats[report.Id].ExcuseUntil(NowMs);
            }

            _seats[report.Id].Update(report, NowMs);
        }

        void Show(string line)
        {
            show(line);
            _race?.Record(line, NowMs);
        }
    }

    private void Change(Action change)
    {
        lock (_gate)
        {
            change();
        }
    }

    private T Locked<T>(Func<T> read)
    {
        lock (_gate)
        {
            return read();
        }
    }
}
