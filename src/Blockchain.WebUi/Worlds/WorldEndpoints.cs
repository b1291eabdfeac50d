using System.Globalization;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Simulator;
using Blockchain.Simulator.Lessons;
using Blockchain.Simulator.Recordings;
using Blockchain.Simulator.Worlds;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.WebUi.Worlds;

/// <summary>A lesson: a scripted world with a question.</summary>
/// <param name="Name">Names it in an address.</param>
/// <param name="Title">What it is about, in a few words.</param>
/// <param name="Guesses">Answers to choose from first.</param>
/// <param name="LookAt">Where in the picture the answer is.</param>
/// <param name="Try">What to try next.</param>
/// <param name="Text">The script.</param>
public sealed record LessonDto(
    string Name, string Title, string Question, IReadOnlyList<string> Guesses, string LookAt, string Answer, string Try,
    string Text)
{
    /// <summary>The index of the correct choice in <see cref="Guesses"/>, if one is marked.</summary>
    public int? Correct { get; init; }

    internal static LessonDto From(Lesson lesson) => new(
        lesson.Name, lesson.Script.Title, lesson.Script.Question, lesson.Script.Guesses, lesson.Script.LookAt,
        lesson.Script.Answer, lesson.Script.Try, lesson.Text)
    {
        Correct = lesson.Script.CorrectGuess,
    };
}

/// <summary>What a search among many seeds has found.</summary>
/// <param name="Seed">The seed of the shortest world that breaks an invariant; null when none does.</param>
public sealed record FoundDto(ulong? Seed);

/// <summary>Simulated worlds. A world follows from what is asked for, so nothing is kept.</summary>
internal static class WorldEndpoints
{
    private const ulong SearchedSeeds = 1_000;
    private static readonly TimeSpan MostTime = TimeSpan.FromSeconds(10);

    /// <summary>One world at a time: a simulation takes whole processors.</summary>
    private static readonly SemaphoreSlim Turn = new(1);

    /// <summary>Adds them.</summary>
    public static void Map(IEndpointRouteBuilder app)
    {
        app.MapGet("/api/lessons", () => TypedResults.Ok(Lesson.All.Select(LessonDto.From).ToArray()));
        RouteGroupBuilder worlds = app.MapGroup("/api/worlds");
        worlds.MapGet("/seed", (
                string seed, string? clients, string? faults, string? without, CancellationToken cancel) =>
            SimulateAsync(stop => Record(Read(seed, clients, faults, without), stop), cancel));
        worlds.MapGet("/search", (string? clients, string? faults, string? without, CancellationToken cancel) =>
            SimulateAsync(stop => Search(Read($"1..{SearchedSeeds}", clients, faults, without), stop), cancel));
        worlds.MapGet("/lesson", (string text) => TypedResults.Ok(LessonDto.From(new Lesson(string.Empty, text))));
        worlds.MapGet("/script", (string text, CancellationToken cancel) =>
            SimulateAsync(stop => Write(Trace(Script.Read(text), stop)), cancel));
    }

    private static async Task<IResult> SimulateAsync(
        Func<CancellationToken, IResult> simulate, CancellationToken cancel)
    {
        await Turn.WaitAsync(cancel);
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        stop.CancelAfter(MostTime);
        try
        {
            return await Task.Run(() => simulate(stop.Token), cancel);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return Problems.Unavailable(
                $"the simulation timed out after {MostTime.TotalSeconds:0} s. Try fewer clients or another seed.");
        }
        finally
        {
            Turn.Release();
        }
    }

    private static IResult Search(SoakOptions options, CancellationToken stop)
    {
        ulong? found = Recorder.FindShortest(options, cancel: stop)?.Seed;
        if (found is null)
        {
            // Not all were looked at, so it is not known that none breaks anything.
            stop.ThrowIfCancellationRequested();
        }

        return TypedResults.Ok(new FoundDto(found));
    }

    /// <summary>Runs a scenario and returns the lines of its trace.</summary>
    public static IEnumerable<string> Trace(Script script, CancellationToken stop) => script.IsOpen
        ? OpenFilm.Play(script, out string? violation, stop).Select(happened => EventJson.Write([
            ("event", happened.Event), ("t", happened.TimeMs), ("n", happened.Node == 0 ? null : happened.Node),
            ("text", happened.Text), ("violation", happened.Event == "verdict" ? violation : null),
            .. happened.Fields]))
        : Lines(Recorder.Play(script, stop), "soak --play FILE");

    private static IResult Record(SoakOptions options, CancellationToken stop) =>
        Write(Lines(Recorder.Record(options, stop), $"soak --seeds {options.First} {options.Words}"));

    /// <summary>The same lines as in a file of steps, so that the page can save them.</summary>
    private static IEnumerable<string> Lines(Recording recording, string command) =>
        recording.Events.Select(TraceJson.Write).Prepend(TraceJson.Header(command));

    private static IResult Write(IEnumerable<string> lines) =>
        TypedResults.Text(string.Concat(lines.Select(line => line + "\n")), "application/jsonl");

    private static SoakOptions Read(string seeds, string? clients, string? faults, string? without)
    {
        if (!SoakOptions.TryParseSeeds(seeds, out ulong first, out ulong last))
        {
            throw new FormatFaultException("a seed must be a non-negative integer");
        }

        if (!int.TryParse(clients ?? "3", NumberStyles.None, CultureInfo.InvariantCulture, out int count)
            || count is < 1 or > SoakOptions.MaxClients)
        {
            throw new FormatFaultException($"a simulation needs 1 to {SoakOptions.MaxClients} clients");
        }

        if (!Faults.TryParse(faults ?? "all", out Fault chosen, out string unknown))
        {
            throw new FormatFaultException($"unknown fault '{unknown}'");
        }

        return SoakOptions.TryParseWithout(without ?? string.Empty, out ProtocolRules rules)
            ? new SoakOptions { First = first, Last = last, Clients = count, Faults = chosen, Rules = rules }
            : throw new FormatFaultException(
                $"the rules are {string.Join(", ", RuleWords.Each(ProtocolRules.All))}");
    }
}
