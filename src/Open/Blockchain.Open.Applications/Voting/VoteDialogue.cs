using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Voting;

/// <summary>The dialogue of the voting machine: add a record, display the tally, quit.</summary>
/// <param name="session">Casts the votes.</param>
/// <param name="asJson">Whether an answer is an object of JSON.</param>
internal sealed class VoteDialogue(VoteSession session, IVoteConsole console, bool asJson)
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(1);
    private int _exit = ExitCode.Done;
    private bool _isChangeTold;

    /// <inheritdoc cref="Questions.Options"/>
    public IReadOnlyCollection<string> Answers { get; init; } = [];

    /// <summary>Whether a person enters the lines. A script's next line must not be taken for an answer.</summary>
    public bool IsAttended { get; init; }

    /// <summary>Whether a line has only commands that cast no ballot.</summary>
    public static bool OnlyReads(string line) => CommandTokenizer.Split(line).All(command =>
        command.Words is [var word]
        && word.ToLowerInvariant() is "d" or "display" or "tally" or "q" or "quit" or "exit");

    /// <summary>Asks until the person quits or the lines are used up.</summary>
    /// <returns>The exit code: of the first vote that did not count, else 0.</returns>
    public async Task<int> RunAsync(CancellationToken cancellation)
    {
        try
        {
            return await AskAsync(cancellation);
        }
        finally
        {
            session.Conclude();
        }
    }

    private async Task<int> AskAsync(CancellationToken cancellation)
    {
        await TryAsync(() => session.ReportReversalsAsync(cancellation));
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        Task watching = WatchAsync(stop.Token);
        while (await console.AskAsync(VoteText.Option, cancellation) is { } line
            && await ExecuteAsync(line, cancellation))
        {
        }

        await stop.CancelAsync();
        await watching;
        await TryAsync(() => session.ReportReversalsAsync(cancellation));
        await FinishAsync(cancellation);
        return _exit;
    }

    /// <returns>False to quit.</returns>
    private async Task<bool> ExecuteAsync(string line, CancellationToken cancellation)
    {
        foreach (CommandWords command in CommandTokenizer.Split(line))
        {
            if (!await ExecuteAsync(command, cancellation))
            {
                return false;
            }
        }

        return true;
    }

    /// <returns>False to quit.</returns>
    private async Task<bool> ExecuteAsync(CommandWords command, CancellationToken cancellation)
    {
        IReadOnlyList<string> words = command.Words;
        switch (words.FirstOrDefault()?.ToLowerInvariant())
        {
            case null:
                FailUsage(command.Fault!.Message);
                return true;
            case "a" or "add":
                string? choice = words.Count > 2 ? string.Join(' ', words.Skip(2)) : null;
                await AddAsync(words.ElementAtOrDefault(1), choice, cancellation);
                return true;
            case "d" or "display" or "tally" when words.Count == 1:
                await DisplayAsync(cancellation);
                return true;
            case "q" or "quit" or "exit" when words.Count == 1:
                return false;
            default:
                string shown = PlainText.Of(Secrets.HideInValue(string.Join(' ', words)));
                FailUsage($"no such option: {shown}. Enter a, d or q.");
                return true;
        }
    }

    private async Task AddAsync(string? voter, string? choice, CancellationToken cancellation)
    {
        voter ??= await console.AskAsync(VoteText.Voter, cancellation);
        choice ??= string.IsNullOrWhiteSpace(voter) ? voter : await console.AskAsync(VoteText.Choice, cancellation);
        if (voter is null || choice is null)
        {
            FailUsage("the input ended before the vote was complete.");
            return;
        }

        (voter, choice) = (VotingNames.Of(voter.Trim()), VotingNames.Of(choice.Trim()));
        if (voter.Length == 0 || choice.Length == 0)
        {
            FailUsage("nothing was entered, so no vote was cast.");
            return;
        }

        await CastAsync(voter, choice, cancellation);
    }

    private async Task<bool> ConfirmAsync(string warning, CancellationToken cancellation)
    {
        console.Complain(warning);
        return await YesNo.AskAsync("Cast this ballot anyway?", prompt => console.AskAsync(prompt, cancellation));
    }

    private async Task CastAsync(string voter, string choice, CancellationToken cancellation)
    {
        // A question that is shown must get its line, so the end of a wait does not withdraw it.
        Questions questions = new(Answers, IsAttended ? (warning, _) => ConfirmAsync(warning, cancellation) : null);
        int watched = session.Cast.Count;
        VoteOutcome? outcome = null;
        bool waited;
        try
        {
            waited = await console.WaitAsync(
                async token => outcome = await session.AddAsync(voter, choice, token, questions), cancellation);
        }
        catch (Exception fault) when (fault is CliException or StoreFaultException or ApiException)
        {
            // A key that cannot be used, or an answer that is none: of this voter alone.
            (int exitCode, string line) = session.LastAttempt.Explain(fault);
            Fail(exitCode, line, session.LastAttempt);
            return;
        }

        if (!waited)
        {
            console.Tell("stopped waiting; a vote that was already sent may still be counted");
            _exit = _exit == ExitCode.Done && session.Cast.Count == watched ? ExitCode.Unreachable : _exit;
            return;
        }

        string text =
            asJson ? VoteText.ToJson(voter, choice, outcome!, session.LastAttempt) : VoteText.Describe(outcome!);
        console.Tell(text);
        _exit = _exit == ExitCode.Done ? outcome!.Code : _exit;
    }

    private async Task DisplayAsync(CancellationToken cancellation)
    {
        await TryAsync(() => session.ReportReversalsAsync(cancellation));
        try
        {
            ElectionDto? election = await session.TallyAsync(cancellation);
            foreach (string line in asJson
                ? [VoteText.ToJson(session.Election, election)]
                : VoteText.Describe(election))
            {
                console.Tell(line);
            }
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException or CliException)
        {
            (int exitCode, string line) = Failures.Explain(fault);
            Fail(exitCode, line, attempt: null);
        }
    }

    private void FailUsage(string message) => Fail(ExitCode.Usage, message, new WriteAttempt());

    private void Fail(int code, string message, WriteAttempt? attempt)
    {
        message = Secrets.Hide(message);
        if (asJson)
        {
            Reply error = Reply.Error(code, "command", message);
            ProblemDto problem = (ProblemDto)error.Json;
            error = error with { Json = problem with { Outcome = attempt?.Outcome.Name(), Txid = attempt?.Txid } };
            console.Tell(error.JsonText);
        }
        else
        {
            console.Complain(message);
        }

        _exit = _exit == ExitCode.Done ? code : _exit;
    }

    private async Task WatchAsync(CancellationToken cancellation)
    {
        try
        {
            while (true)
            {
                await Task.Delay(LookEvery, cancellation);
                await TryAsync(() => session.LookAsync(
                    ballot => console.Tell(asJson ? VoteText.ToJson(ballot) : VoteText.Describe(ballot)),
                    cancellation));
            }
        }
        catch (OperationCanceledException)
        {
            // The dialogue is over.
        }
    }

    private async Task TryAsync(Func<Task> query)
    {
        try
        {
            await query();
        }
        catch (NetworkChangedException changed) when (!_isChangeTold)
        {
            _isChangeTold = true;
            console.Complain($"Warning: {changed.Message}.");
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException or CliException)
        {
            // The node may come back. If not, the next vote or tally reports it.
        }
    }

    /// <summary>Says where the ballots are in the end.</summary>
    private async Task FinishAsync(CancellationToken cancellation)
    {
        if (session.Cast.Count == 0)
        {
            return;
        }

        try
        {
            await session.LookAsync(static _ => { }, cancellation);
            foreach (CastBallot ballot in session.Cast)
            {
                console.Tell(asJson ? VoteText.ToJson(ballot) : VoteText.DescribeFinal(ballot));
                int code = ballot.State == BallotState.Replaced || ballot.IsMissing ? ExitCode.Failed
                    : ballot.Confirmations < session.Depth ? ExitCode.Unreachable
                    : ExitCode.Done;
                _exit = _exit == ExitCode.Done ? code : _exit;
            }
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException)
        {
            WriteAttempt all = session.Conclude();
            Fail(ExitCode.Unreachable, all.Describe($"cannot get the status of the ballots: {fault.Message}"), all);
        }
    }
}
