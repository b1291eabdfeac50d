using Blockchain.Infrastructure.Http;

namespace Blockchain.WebUi.Lectures;

/// <summary>An entry that the bank has ordered.</summary>
/// <param name="TappedMs">By the student's own phone; null if the entry was typed at the prompt.</param>
internal sealed record Finisher(int Id, long Clock, int View, long Block, int? TappedMs, bool IsPaid);

/// <param name="Entrants">Null if everyone may enter.</param>
/// <param name="Lanes">The entrants, or the first to finish.</param>
/// <param name="Steps">How many steps have been recorded.</param>
internal sealed record RaceDto(
    long StartMs, int[]? Entrants, bool IsRunning, int[] Lanes, int Steps, Finisher[] Finishers);

/// <summary>A race's finishing order, read from the ledger, and the steps while its leaders were running. The
/// live feed would sample those steps, and soon drop them. It is not thread-safe.</summary>
/// <param name="entrants">Null for everyone.</param>
/// <param name="expected">How many students can tap.</param>
/// <param name="firstBlock">No entry is before this index.</param>
internal sealed class Race(long startMs, int[]? entrants, int expected, long firstBlock)
{
    public const int CountdownMs = 5_000;
    public const int LongestRunMs = 20_000;

    // The time for their blocks to become final.
    private const int AfterLeadersMs = 1_000;
    private const int Leaders = 5;
    private const int MaxSteps = 20_000;

    private readonly List<Finisher> _finishers = [];
    private readonly List<string> _steps = [];
    private long _endMs = startMs + LongestRunMs;

    public bool IsForEveryone => entrants is null;

    /// <summary>Whether the phones may know their places. The room first votes on the stage's winner.</summary>
    public bool IsRevealed { get; set; } = entrants is null;

    /// <summary>The next block to read.</summary>
    public long NextBlock { get; private set; } = firstBlock;

    public IReadOnlyList<string> Steps => _steps;

    public void Record(string step, long nowMs)
    {
        if (nowMs < _endMs && _steps.Count < MaxSteps)
        {
            _steps.Add(step);
        }
    }

    /// <summary>Takes the blocks from <see cref="NextBlock"/> on. Late entries count until the race is dismissed.
    /// </summary>
    public void Read(IEnumerable<BlockDto> blocks)
    {
        foreach (BlockDto block in blocks)
        {
            NextBlock = block.Index + 1;
            if (block.PaymentKey == RaceEntry.KeyOf(startMs) && entrants?.Contains(block.Client) != false
                && !_finishers.Exists(each => each.Id == block.Client))
            {
                _finishers.Add(new Finisher(
                    block.Client, block.Clock, block.Epoch, block.Index, RaceEntry.TappedMsIn(block.Memo),
                    block.Status == "SUCCESS"));
            }
        }
    }

    /// <summary>Ends the recording once the leaders have paid, and the stage has received all its messages.</summary>
    public void TryEnd(IEnumerable<StageSeat> stage, long nowMs)
    {
        if (_finishers.Count >= (entrants?.Length ?? Math.Min(Leaders, expected))
            && !stage.Any(seat => seat.AwaitsMessagesFrom(startMs)))
        {
            _endMs = Math.Min(_endMs, nowMs + AfterLeadersMs);
        }
    }

    public RacePlan ToPlan(long nowMs) =>
        new(startMs, entrants, nowMs < _endMs, IsRevealed ? [.. _finishers.Select(one => one.Id)] : []);

    public RaceDto Describe(long nowMs) => new(
        startMs, entrants, nowMs < _endMs, entrants ?? [.. _finishers.Take(Leaders).Select(one => one.Id)],
        _steps.Count, [.. _finishers]);
}
