using Blockchain.Commands;
using Blockchain.Host;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;
using Blockchain.Host.Terminal;

namespace Blockchain.Bank.Admin;

/// <summary>The part of a command for a list that runs where the operator is: reading the file, and asking.</summary>
internal sealed record ListRequest(
    string File, ListOptions Options, bool IsDryRun, bool IsConfirmed, AdminConsole Console)
{
    public QuestionAction OnDoubt { get; init; }

    /// <summary>Whether the plan must be reviewed before anything is booked.</summary>
    public bool ReviewsFirst => OnDoubt != QuestionAction.Proceed || MayAsk;

    private bool MayAsk => Console.CanAsk && !IsDryRun && !IsConfirmed;

    /// <summary>Sends a request, and explains why an older bank refuses its options.</summary>
    /// <inheritdoc cref="BookingCall.SendAsync" path="/param"/>
    public static async Task<T> SendAsync<T>(
        WriteAttempt attempt, bool hasOptions, Func<Task<T>> send, string? advice, CancellationToken cancel)
    {
        try
        {
            return await BookingCall.SendAsync(attempt, send, advice, cancel);
        }
        catch (ApiException error) when (error.Status == 400 && hasOptions)
        {
            throw TooOld(error);
        }
    }

    public static CliException TooOld(ApiException error) => new(
        ExitCode.Failed,
        $"{error.Message.TrimEnd('.')}. The running bank may be too old for these options. Upgrade it.", error);

    /// <summary>Reads the file, and asks about its conflicts.</summary>
    /// <returns>The options are null if there are none, which a bank of any version accepts.</returns>
    public async Task<(byte[] Content, ListOptions? Options)> LoadAsync(
        Func<byte[], ListOptions, UnusedColumns> read, CancellationToken cancel)
    {
        byte[] content;
        try
        {
            content = await Task.Run(() => ListFile.Read(File), cancel).WaitAsync(cancel);
        }
        catch (InvalidDataException error)
        {
            throw new CliException(ExitCode.Failed, $"{File} cannot be read: {error.Message}", error);
        }

        ListOptions options = Options;
        if (Console.Ask is { } ask && !IsConfirmed)
        {
            ListDialog dialog = new(Console.Notices.WriteLine, ask);
            (options, _) = await dialog.ResolveAsync(options, chosen => read(content, chosen));
        }

        return (content, options == ListOptions.None ? null : options);
    }

    /// <summary>Shows the remarks and doubts, and asks whether to book the rows that are ready.</summary>
    /// <param name="warnings">They refuse the list whatever the answer, so with any there is no question.</param>
    /// <param name="plan">The rows as a table.</param>
    /// <exception cref="CliException">The operator declines, or --strict refuses ambiguous input.</exception>
    public async Task ReviewAsync(
        string[]? remarks, string[]? doubts, string[] warnings, IEnumerable<string> states, Func<string[]> plan,
        string verb)
    {
        // The bank repeats its doubts among the remarks, for older callers.
        remarks = Array.FindAll(remarks ?? [], line => doubts?.Contains(line) != true);
        Array.ForEach(remarks, Console.Notices.WriteLine);
        bool wouldBook = warnings is [] && states.Contains(RowStates.Ready);
        if (doubts is [_, ..])
        {
            await Console.SettleAsync(wouldBook ? OnDoubt : QuestionAction.Proceed, doubts, plan, verb);
        }

        // A job that has a terminal is asked only about unused columns. A person is not asked twice.
        bool hasQuestion = OnDoubt != QuestionAction.Ask
            ? remarks.Any(line => line.StartsWith(UnusedColumns.Subject, StringComparison.Ordinal))
            : remarks is [_, ..] && doubts is not [_, ..];
        if (MayAsk && hasQuestion && wouldBook && !await Console.ConfirmAsync($"{verb} anyway?"))
        {
            throw new CliException(ExitCode.Failed, $"{File} was not confirmed; nothing was booked.");
        }
    }
}
