using System.Security.Cryptography;
using Blockchain.Host.Http;
using Blockchain.Web.Feed;

namespace Blockchain.Web.Lectures;

/// <summary>What the projector shows of a class.</summary>
/// <param name="CanRestart">Whether New class is available.</param>
internal sealed record LectureDto(
    long NowMs, string Code, int Size, bool IsOpen, bool CanRestart, Student[] Students, int[] Stage, RaceDto? Race)
{
    public Removal[] Removed => Removal.In(Students);
}

/// <summary>The state of one class: its code, the students, the stage and the race. It does no I/O, and any thread may
/// call it. A request that cannot be met throws <see cref="FormatException"/>.</summary>
internal sealed class Lecture(int size, TimeProvider time)
{
    public const int MaxStage = 5;
    public const int RandomStage = 4;
    public const int ReconnectMs = 10_000;

    // Without the letters and digits that look alike on a projector.
    private const string CodeAlphabet = "ABCDEFGHJKMNPQRSTUVWXYZ23456789";

    private readonly Lock _gate = new();
    private readonly string _code = RandomNumberGenerator.GetString(CodeAlphabet, 6);
    private ClassRoster _roster = new(IsOpen: true, 0, []);
    private int[] _stage = [];
    private long _keepStageUntilMs;
    private bool _isBankAway;
    private int _delayResets;
    private Race? _race;
    private string? _lastView;

    /// <summary>Whether no students are performing, so that the built-in clients are the stage.</summary>
    public bool NeedsBuiltInClients => Locked(() => _stage.Length == 0 && _race is null);

    private long NowMs => time.GetUtcNow().ToUnixTimeMilliseconds();

    private int[] Awake => [.. _roster.Students.Where(student => student.IsAwake).Select(student => student.Id)];

    /// <summary>Strict turns and delays would slow the whole room, so its race suspends the stage.</summary>
    public ClassPlan Plan() => Locked(() =>
        new ClassPlan(_code, size, _race is { IsForEveryone: true } ? [] : _stage, _delayResets, _race?.ToPlan(NowMs)));

    public LectureDto Describe(bool canRestart) => Locked(() => new LectureDto(
        NowMs, _code, size, _roster.IsOpen, canRestart, _roster.Students, _stage, _race?.Describe(NowMs)));

    public string[] RaceSteps() => Locked<string[]>(() => [.. _race?.Steps ?? []]);

    /// <returns>The race and its next block, if the ledger has blocks that it has not read.</returns>
    public (Race Race, long From)? Update(ClassRoster roster) => Locked<(Race, long)?>(() =>
    {
        (_roster, _isBankAway) = (roster, false);

        // A bank can restart between two updates, without ever being found unreachable.
        _keepStageUntilMs = roster.IsFirst && _stage.Length > 0 ? NowMs + ReconnectMs : _keepStageUntilMs;
        _stage = NowMs < _keepStageUntilMs ? _stage : [.. _stage.Intersect(Awake)];
        return _race?.NextBlock < roster.Blocks ? (_race, _race.NextBlock) : null;
    });

    /// <summary>A bank that was away takes every phone for asleep until it has polled again.</summary>
    public void OnBankUnreachable() =>
        Change(() => (_isBankAway, _keepStageUntilMs) = (true, NowMs + ReconnectMs));

    public void Read(Race race, BlockDto[] blocks) => Change(() => race.Read(blocks, NowMs));

    /// <summary>Takes each line of the bank's trace.</summary>
    public void Record(StepLine line) => Change(() =>
    {
        _lastView = line.IsView || line.Event == "view" ? line.Text : _lastView;
        _race?.Record(line.Text, NowMs);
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
        _race = new Race(NowMs + Race.CountdownMs, isForEveryone ? null : _stage, Awake.Length, _roster.Blocks);
        if (_lastView is not null)
        {
            _race.Record(_lastView, NowMs);
        }
    });

    public void DismissRace() => Change(() => _race = null);

    private static void Require(bool condition, string otherwise)
    {
        if (!condition)
        {
            throw new FormatException(otherwise);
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
