using System.Text.Json.Nodes;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Infrastructure.Errors;

/// <summary>Tracks the writes of one command or request, so that its failure has the right outcome whatever the cause.
/// It is applied once any write is; otherwise unknown while any write is unresolved; otherwise not applied.</summary>
public sealed class WriteAttempt
{
    public const string Interrupted = "the command was interrupted";

    private int _unresolved;
    private volatile bool _isApplied;

    public WriteOutcome Outcome => (Volatile.Read(ref _unresolved), _isApplied) switch
    {
        (_, true) => WriteOutcome.Applied,
        (0, _) => WriteOutcome.NotApplied,
        _ => WriteOutcome.Unknown,
    };

    /// <summary>What is safe to do if the outcome is unknown.</summary>
    public string? Advice { get; set; }

    /// <summary>Whether it has several rows or steps, so that the advice also holds after some were applied.</summary>
    public bool IsList { get; set; }

    /// <summary>The ID of its transaction on the open network; null if there is none.</summary>
    public string? Txid { get; set; }

    /// <summary>The outcome and its advice, for people.</summary>
    public string Sentence => Outcome switch
    {
        WriteOutcome.Unknown => $"{WriteOutcome.Unknown.Sentence()} {Advice}".TrimEnd(),
        WriteOutcome.Applied when IsList => $"The order was applied wholly or in part before this failure. {Advice}",
        var outcome => outcome.Sentence(),
    };

    /// <summary>The outcome of one request that threw.</summary>
    public static WriteOutcome OutcomeOf(Exception error) =>
        error is ApiException response ? response.Outcome : WriteOutcomes.OfTransport(error);

    /// <summary>Call it before a write can take effect.</summary>
    public void Begin() => Interlocked.Increment(ref _unresolved);

    /// <summary>Reports what became of a write that has begun.</summary>
    public void End(WriteOutcome outcome)
    {
        if (outcome == WriteOutcome.Applied)
        {
            _isApplied = true;
        }
        else if (outcome == WriteOutcome.NotApplied)
        {
            Interlocked.Decrement(ref _unresolved);
        }
    }

    /// <summary>Includes a write whose outcome was tracked elsewhere.</summary>
    public void Add(WriteOutcome outcome)
    {
        Begin();
        End(outcome);
    }

    /// <summary>Reports whether a node has the attempt's only transaction now. A node can lose one that it has
    /// accepted, which makes the outcome unknown again.</summary>
    public void Observe(bool isAtNode)
    {
        Volatile.Write(ref _unresolved, 1);
        _isApplied = isAtNode;
    }

    /// <summary>Sends one request that writes, once.</summary>
    public async Task<T> SendAsync<T>(Func<Task<T>> send)
    {
        Begin();
        try
        {
            T result = await send().ConfigureAwait(false);
            End(WriteOutcome.Applied);
            return result;
        }
        catch (Exception error)
        {
            End(OutcomeOf(error));
            throw;
        }
    }

    /// <inheritdoc cref="SendAsync{T}"/>
    public Task SendAsync(Func<Task> send) => SendAsync(async () =>
    {
        await send().ConfigureAwait(false);
        return true;
    });

    /// <summary>A cause, followed by <see cref="Sentence"/>.</summary>
    public string Describe(string cause) => $"{cause.TrimEnd('.')}. {Sentence}";

    /// <summary>Sets the outcome in the JSON object of a failure, which is a problem or a result such as an abort.
    /// </summary>
    public string AddTo(string json)
    {
        JsonNode failure = JsonNode.Parse(json)!;
        failure[WriteOutcomes.Field] = Outcome.Name();
        return failure.ToJsonString();
    }

    /// <summary>A failure that states the outcome so far.</summary>
    public CliException Fail(int exitCode, string cause, Exception? inner = null) =>
        new(exitCode, Describe(cause), inner) { StatesOutcome = true };

    /// <summary>Explains any failure of this attempt. A refusal needs no sentence about its outcome.</summary>
    public (int ExitCode, string Line) Explain(Exception error)
    {
        (int exitCode, string line) = Failures.Explain(error);
        bool mayPass = error is IOException or ApiException { Status: 429 or >= 500 }
            or ApiException { Outcome: WriteOutcome.Unknown };
        bool isRefusal = Outcome == WriteOutcome.NotApplied && !mayPass
            && exitCode is not (ExitCode.Unreachable or ExitCode.Interrupted);
        return (exitCode, isRefusal || error is CliException { StatesOutcome: true } ? line : Describe(line));
    }
}
