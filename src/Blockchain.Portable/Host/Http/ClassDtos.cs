using System.Globalization;
using System.Text.Json.Serialization;
using Refit;

namespace Blockchain.Host.Http;

// A lecture's state belongs to the web UI. It posts a plan to the bank, where the phones poll their part of it. These
// types are private to the program, not a public API.

internal static class ClassRoutes
{
    /// <summary>GET on the web listener: a <see cref="ClassBoard"/>, or 204 if no class is in progress.</summary>
    public const string Board = "/class";

    /// <summary>POST on the web listener: exchanges a <see cref="TypedCode"/> for the invitation.</summary>
    public const string Code = "/class/code";

    /// <summary>POST with the admin token: renews the <see cref="ClassPlan"/>.</summary>
    public const string Plan = "/admin/class";
}

/// <summary>What the lecturer has decided.</summary>
/// <param name="Code">The join code, in capitals.</param>
/// <param name="Size">How many students may attend at a time.</param>
/// <param name="Stage">The accounts that take strict turns.</param>
/// <param name="DelayResets">How often the lecturer has cleared the delays.</param>
internal sealed record ClassPlan(string Code, int Size, int[] Stage, int DelayResets, RacePlan? Race);

/// <param name="StartMs">When the countdown ends, in Unix time. It also identifies the race.</param>
/// <param name="Entrants">Null if everyone may enter.</param>
/// <param name="IsRunning">Whether the diagram is still being recorded.</param>
/// <param name="Finishers">Accounts in the order of their blocks.</param>
internal sealed record RacePlan(long StartMs, int[]? Entrants, bool IsRunning, int[] Finishers);

/// <param name="Blocks">How many are durable.</param>
/// <param name="IsFirst">The bank had no plan until now, as after a restart, so no phone could tell it that it is
/// awake.</param>
internal sealed record ClassRoster(bool IsOpen, long Blocks, Student[] Students, bool IsFirst = false);

/// <param name="DelayMs">Its longest artificial delay, as its phone reports it.</param>
internal sealed record Student(int Id, string Name, bool IsAwake, bool IsRemoved, int DelayMs);

/// <summary>One phone's part of the plan. A caller without an account gets only the time.</summary>
/// <param name="Removed">The other accounts whose names must not be shown.</param>
internal sealed record ClassBoard(
    long NowMs, bool IsOnStage = false, int DelayResets = 0, RaceNotice? Race = null, Removal[]? Removed = null);

/// <summary>A name that pages must hide. Its field is not "name", which they would mask.</summary>
internal sealed record Removal(int Id, string HiddenName)
{
    public static Removal[] In(IEnumerable<Student> students) =>
        [.. students.Where(each => each.IsRemoved).Select(each => new Removal(each.Id, each.Name))];
}

/// <param name="Place">From 1; 0 until this account's block is durable.</param>
internal sealed record RaceNotice(long StartMs, bool IsEntrant, bool IsRunning, int Place, int Finished);

internal sealed record TypedCode(string Code);

/// <param name="Fragment">The part of the browser link from '#' on.</param>
internal sealed record CodeAnswer(string Fragment);

/// <summary>An entry in a race is an ordinary transfer, so anyone can check the result in the ledger.</summary>
internal static class RaceEntry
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

internal interface IClassApi : IDisposable
{
    /// <returns>Null if no class is in progress.</returns>
    [Get(ClassRoutes.Board)]
    Task<ClassBoard?> GetBoardAsync(int delayMs, CancellationToken cancellationToken);
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(ClassPlan))]
[JsonSerializable(typeof(ClassRoster))]
[JsonSerializable(typeof(ClassBoard))]
[JsonSerializable(typeof(TypedCode))]
[JsonSerializable(typeof(CodeAnswer))]
internal sealed partial class ClassJson : JsonSerializerContext;
