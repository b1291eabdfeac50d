using System.Text.Json.Serialization;
using Blockchain.Client.Application;
using Blockchain.Client.Links;
using Blockchain.Client.Prompt;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Lectures;

/// <param name="Payee">Whom the Pay button pays; null if there is nobody.</param>
/// <param name="WaitingFor">Whom the pending transfers wait for.</param>
/// <param name="Result">What became of the last tap.</param>
public sealed record ClassState(
    bool IsOnStage, LockStatus Lock, int DelayMs, string? Payee, IReadOnlyList<string> WaitingFor, string? Result,
    OwnRace? Race, Removal[] Removed, OwnVote? Vote);

/// <param name="IsCounted">Whether the bank has confirmed this choice.</param>
public sealed record OwnVote(long Id, Question Question, int? Choice, bool IsCounted);

public sealed record ClassAnswer(long Vote, [property: JsonRequired] int Choice);

/// <param name="LocalStartMs">When the countdown ends, by this device's clock.</param>
public sealed record OwnRace(RaceNotice Notice, long LocalStartMs, bool HasEntered);

/// <param name="Race">The <see cref="RaceNotice.StartMs"/> of the race that it enters; null for none.</param>
/// <param name="TappedMs">How long after the countdown the student tapped.</param>
public sealed record Tap(long? Race = null, int TappedMs = 0);

/// <summary>The client's side of the class screen. Reading it polls the lecturer's plan, which is how the bank knows
/// that this phone is awake.</summary>
public sealed class ClassView(ClientService session, ClientApplication app, AlgorithmView algorithm, BankCalls calls)
    : IDisposable
{
    public static readonly Money Amount = new(10);

    private static readonly TimeSpan StageInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan AudienceInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PollTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeProvider Time = TimeProvider.System;

    private readonly IClassApi _bank = calls.Connect<IClassApi>(ClassJson.Default);
    private readonly BankClock _bankClock = new(Time);
    private volatile ClassBoard _board = new(0);
    private volatile ClassAnswer? _answer;
    private ClassAnswer? _sentAnswer;
    private StepReporter? _reporter;
    private volatile string? _result;
    private ClassBoard? _applied;
    private Task _poll = Task.CompletedTask;
    private long _polledAt;

    // The bank's clock minus this device's, from the poll with the shortest round trip since the last race.
    private (long OffsetMs, TimeSpan RoundTrip) _clock = (0, TimeSpan.MaxValue);

    private int DelayMs => (int)session.Delays.Delays.Longest.TotalMilliseconds;

    /// <summary>Only the first call waits for the bank. Calls must not overlap.</summary>
    public async Task<ClassState> ReadAsync(CancellationToken cancellation)
    {
        TimeSpan interval = _board.IsOnStage ? StageInterval : AudienceInterval;
        if (_poll.IsCompleted && (Time.GetElapsedTime(_polledAt) > interval || _answer != _sentAnswer))
        {
            await _poll;
            _poll = PollAsync();
        }

        await (_applied is null ? _poll : Task.CompletedTask);
        ClassBoard board = _board;
        await ApplyAsync(board, cancellation);
        LockStatus status = await LockStatus.ReadAsync(session);
        OwnRace? race = board.Race is { } notice
            ? new OwnRace(
                notice, notice.StartMs - _clock.OffsetMs,
                await HasRacedAsync(notice.StartMs))
            : null;
        return new ClassState(
            board.IsOnStage, status, DelayMs, (await FindPayeeAsync())?.Name,
            status.Pending > 0 ? await app.Queries.WaitingForAsync() : [], _result, race, board.Removed ?? [],
            VoteOn(board));
    }

    /// <summary>The next read sends it.</summary>
    /// <exception cref="FormatException">It is not a choice of the open question.</exception>
    public void Answer(ClassAnswer answer) => _answer =
        VoteOn(_board) is { } vote && vote.Id == answer.Vote && (uint)answer.Choice < vote.Question.Choices.Length
            ? answer
            : throw new FormatException("that choice is no longer offered.");

    /// <summary>Pays, and waits only until the transfer is stored.</summary>
    /// <exception cref="FormatException">Nothing was paid.</exception>
    public async Task PayAsync(Tap tap, CancellationToken cancellation)
    {
        Account payee = await FindPayeeAsync() ?? throw new FormatException("there is nobody to pay yet.");
        TransferOrder order = tap.Race is { } race
            ? new($"{payee.Id}", Amount, RaceEntry.MemoOf(tap.TappedMs), RaceEntry.KeyOf(race))
            : new($"{payee.Id}", Amount, string.Empty, string.Empty);
        _result = null;
        switch (await RunAsync(Requirement.Transfer, op => op.Transfers.PayAsync(order, wait: null, cancellation)))
        {
            case TransferResult.Accepted accepted:
                _ = ReportAsync(accepted.Submission.Settled, payee.Name);
                break;
            case TransferResult.Rejected rejected:
                throw new FormatException(rejected.Reason.Summary);
        }
    }

    public void Dispose()
    {
        SetReporting(false);
        _bank.Dispose();
    }

    private async Task<bool> HasRacedAsync(long startMs) =>
        await RunAsync(Requirement.KnownTransfer, op => op.Transfers.FindIdAsync(RaceEntry.KeyOf(startMs))) is not null;

    private async Task<T> RunAsync<T>(Requirement requirement, Func<Operation, Task<T>> run) =>
        (await app.RunAsync(requirement, default, run, refusal => throw new FormatException(refusal.Summary))).Answer;

    private OwnVote? VoteOn(ClassBoard board)
    {
        if (board.Ballot is not (var id, { } question, var counted))
        {
            return null;
        }

        int? choice = _answer is { } own && own.Vote == id ? own.Choice : counted;
        return new OwnVote(id, question, choice, choice is not null && choice == counted);
    }

    private void SetReporting(bool isOn)
    {
        _reporter?.Stop();
        _reporter = isOn ? new StepReporter(_bank, _bankClock, Time) : null;
        session.OnStep = _reporter is { } reporter ? reporter.Record : null;
        _ = _reporter?.RunAsync();
    }

    // The account opened before this one, so that the money goes round and the button keeps its label.
    private Task<Account?> FindPayeeAsync() =>
        app.Accounts.FindPreviousAsync(except: _board.Removed?.Select(student => student.Id) ?? []);

    private async Task ReportAsync(Task<ClientEvent.Settled> settled, string payee)
    {
        await ((Task)settled).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (settled.IsCompletedSuccessfully && await settled is { Block: var block, Index: var index })
        {
            _result = block.Outcome == Outcome.Success
                ? $"Paid {Amount} to {payee} with timestamp {block.Key.Token}, in block {index}."
                : $"Not paid: {Wording.Of(block.Outcome)}.";
        }
    }

    private async Task ApplyAsync(ClassBoard board, CancellationToken cancellation)
    {
        if (board.IsOnStage != _applied?.IsOnStage)
        {
            SetReporting(board.IsOnStage);
            await session.ReplyAlwaysAsync(board.IsOnStage);
        }

        if (board.Race is null && _applied?.Race is not null)
        {
            // The device's clock may have been set since.
            _clock.RoundTrip = TimeSpan.MaxValue;
        }

        bool clearsDelays = board.DelayResets != _applied?.DelayResets;
        await algorithm.AttendAsync(board.IsOnStage, clearsDelays, cancellation);
        _applied = board;
    }

    private async Task PollAsync()
    {
        (_polledAt, _sentAnswer) = (Time.GetTimestamp(), _answer);
        DateTimeOffset asked = Time.GetUtcNow();
        OwnVote? vote = VoteOn(_board);
        int? uncounted = vote is { IsCounted: false } ? vote.Choice : null;
        using CancellationTokenSource timeout = new(PollTimeout, Time);
        try
        {
            if (await _bank.GetBoardAsync(DelayMs, vote?.Id, uncounted, timeout.Token) is not { } board)
            {
                // A bank that has just restarted has no plan, and a removed name must not reappear meanwhile.
                _board = new ClassBoard(0, Removed: _board.Removed);
                return;
            }

            TimeSpan roundTrip = Time.GetElapsedTime(_polledAt);
            _bankClock.Observe(board.NowMs, asked, roundTrip);
            if (roundTrip < _clock.RoundTrip)
            {
                _clock = (board.NowMs - (Time.GetUtcNow() - (roundTrip / 2)).ToUnixTimeMilliseconds(), roundTrip);
            }

            _board = board.Ballot is { Question: null } known
                ? board with { Ballot = known with { Question = vote?.Question } }
                : board;
        }
        catch (Exception fault) when (BankCalls.IsExpected(fault))
        {
            // The last plan holds, and the page shows whether the bank can be reached.
        }
    }
}
