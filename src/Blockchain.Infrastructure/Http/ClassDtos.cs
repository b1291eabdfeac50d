using System.Globalization;
using System.Text.Json.Serialization;
using Refit;

namespace Blockchain.Infrastructure.Http;

// A lecture's state belongs to the web UI. It posts a plan to the bank, where the phones poll their part of it. These
// types are private to the program, not a public API.

public static class ClassRoutes
{
    /// <summary>GET on the web listener: a <see cref="ClassBoard"/>, or 204 if no class is in progress.</summary>
    public const string Board = "/class";

    /// <summary>POST on the web listener: exchanges a <see cref="TypedCode"/> for the invitation.</summary>
    public const string Code = "/class/code";

    /// <summary>POST on the web listener, from the stage: a <see cref="StepBatch"/>.</summary>
    public const string Steps = "/class/steps";

    /// <summary>POST with the admin token: renews the <see cref="ClassPlan"/>.</summary>
    public const string Plan = "/admin/class";
}

/// <summary>What the lecturer has decided.</summary>
/// <param name="Code">The join code, in capitals.</param>
/// <param name="Size">How many students may attend at a time.</param>
/// <param name="Stage">The accounts that take strict turns.</param>
/// <param name="DelayResets">How often the lecturer has cleared the delays.</param>
public sealed record ClassPlan(
    string Code, int Size, int[] Stage, int DelayResets, RacePlan? Race, OpenVote? Vote = null);

public sealed record Question(string Text, string[] Choices);

/// <param name="Id">Changes when the question is asked again.</param>
public sealed record OpenVote(long Id, Question Question);

/// <param name="Totals">The number of answers for each choice.</param>
public sealed record Tally(long Id, int[] Totals);

/// <summary>One phone's part of the open vote.</summary>
/// <param name="Question">Null if the phone has said that it knows this vote.</param>
/// <param name="Counted">The choice that the bank holds for this account.</param>
public sealed record Ballot(
    long Id, [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] Question? Question = null,
    int? Counted = null);

/// <summary>Consecutive steps of a phone, in the trace format. The bank does not read them.</summary>
/// <param name="First">The number of the first, from which the web UI detects gaps and retries.</param>
public sealed record StepBatch(long First, string[] Lines)
{
    public const int MaxLines = 24;
    public const int MaxLength = 16 << 10;

    public bool Fits() => Lines is { Length: > 0 and <= MaxLines } && !Lines.Contains(null)
        && Lines.Sum(line => line.Length) <= MaxLength;
}

/// <summary>What a phone on the stage has sent since the last renewal.</summary>
/// <param name="SilentMs">The time since its last poll; null if this bank has had none.</param>
public sealed record SeatReport(int Id, long? SilentMs, StepBatch[] Batches);

/// <param name="StartMs">When the countdown ends, in Unix time. It also identifies the race.</param>
/// <param name="Entrants">Null if everyone may enter.</param>
/// <param name="IsRunning">Whether the diagram is still being recorded.</param>
/// <param name="Finishers">Accounts in the order of their blocks; none until the result is revealed.</param>
public sealed record RacePlan(long StartMs, int[]? Entrants, bool IsRunning, int[] Finishers);

/// <param name="Blocks">How many are durable.</param>
/// <param name="IsFirst">The bank had no plan until now, as after a restart, so no phone could tell it that it is
/// awake.</param>
public sealed record ClassRoster(
    bool IsOpen, long Blocks, Student[] Students, bool IsFirst = false, SeatReport[]? Stage = null,
    Tally? Tally = null);

/// <param name="DelayMs">Its longest artificial delay, as its phone reports it.</param>
public sealed record Student(int Id, string Name, bool IsAwake, bool IsRemoved, int DelayMs);

/// <summary>One phone's part of the plan. A caller without an account gets only the time.</summary>
/// <param name="Removed">The other accounts whose names must not be shown.</param>
public sealed record ClassBoard(
    long NowMs, bool IsOnStage = false, int DelayResets = 0, RaceNotice? Race = null, Removal[]? Removed = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] Ballot? Ballot = null);

/// <summary>A name that pages must hide. Its field is not "name", which they would mask.</summary>
public sealed record Removal(int Id, string HiddenName)
{
    public static Removal[] In(IEnumerable<Student> students) =>
        [.. students.Where(each => each.IsRemoved).Select(each => new Removal(each.Id, each.Name))];
}

/// <param name="Place">From 1; 0 until this account's block is durable and the result is revealed.</param>
public sealed record RaceNotice(long StartMs, bool IsEntrant, bool IsRunning, int Place, int Finished);

public sealed record TypedCode(string Code);

/// <param name="Fragment">The part of the browser link from '#' on.</param>
public sealed record CodeAnswer(string Fragment);

/// <summary>An entry in a race is an ordinary transfer, so anyone can check the result in the ledger.</summary>
public static class RaceEntry
{
    private const string Prefix = "race, tapped at ";
    private const string Suffix = " ms";

    /// <summary>The idempotency key, which lets each account enter once.</summary>
    public static string KeyOf(long startMs) => string.Create(CultureInfo.InvariantCulture, $"race-{startMs}");

    public static string MemoOf(int tappedMs) => Prefix + tappedMs.ToString(CultureInfo.InvariantCulture) + Suffix;

    /// <returns>Null if the class screen did not write this memo.</returns>
    public static int? TappedMsIn(string? memo) =>
        memo?.Split(' ') is [.., var number, _]
        && int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out int ms) && memo == MemoOf(ms)
            ? ms
            : null;
}

public interface IClassApi : IDisposable
{
    /// <summary>Every poll repeats the phone's answer until it is counted, so a failed one does not lose it.</summary>
    /// <returns>Null if no class is in progress.</returns>
    [Get(ClassRoutes.Board)]
    Task<ClassBoard?> GetBoardAsync(int delayMs, long? vote, int? choice, CancellationToken cancellationToken);

    [Post(ClassRoutes.Steps)]
    Task ReportAsync([Body] StepBatch batch, CancellationToken cancellationToken);
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(ClassPlan))]
[JsonSerializable(typeof(ClassRoster))]
[JsonSerializable(typeof(ClassBoard))]
[JsonSerializable(typeof(StepBatch))]
[JsonSerializable(typeof(TypedCode))]
[JsonSerializable(typeof(CodeAnswer))]
public sealed partial class ClassJson : JsonSerializerContext;
