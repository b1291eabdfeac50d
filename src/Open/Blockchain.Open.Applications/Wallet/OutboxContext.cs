using System.Collections.Concurrent;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Text;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>What a command's <see cref="Outbox"/> needs besides a node.</summary>
/// <param name="data">The data folder.</param>
/// <param name="write">Receives warnings and notes, a line each.</param>
internal sealed class OutboxContext(string data, Action<string> write)
{
    private readonly ConcurrentDictionary<string, bool> _written = [];

    public string Data => data;

    /// <summary>Whether the folder came from <c>--data</c>, which an advised command must then repeat.</summary>
    public bool IsDataGiven { get; init; }

    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Tracks the outcome of the command.</summary>
    public WriteAttempt Attempt { get; init; } = new();

    public Questions Questions { get; init; } = new([]);

    /// <param name="option">The value of <c>--data</c>.</param>
    public static OutboxContext OfConsole(string? option, WriteAttempt attempt, Questions? questions = null) =>
        new(DataFolders.Find(option).Root, Console.Error.WriteLine)
        {
            IsDataGiven = option is not null,
            Attempt = attempt,
            Questions = questions ?? new([]),
        };

    /// <summary>Returns if there is no question, or each is answered with yes.</summary>
    /// <exception cref="CliException">Nothing must be sent.</exception>
    public async Task SettleAsync(IEnumerable<Question> questions, CancellationToken cancellationToken)
    {
        if (await Questions.FindRefusalAsync(questions, cancellationToken) is { } refusal)
        {
            throw new CliException(ExitCode.Failed, $"this attempt sent nothing. {refusal}");
        }
    }

    /// <summary>Writes a line unless this command has written it before.</summary>
    public void Tell(string line)
    {
        if (_written.TryAdd(line, true))
        {
            write(PlainText.Line(line));
        }
    }

    /// <summary>Uses the store for something that a command can do without.</summary>
    public bool Try(Action access)
    {
        try
        {
            access();
            return true;
        }
        catch (StoreFaultException fault)
        {
            Warn(fault);
            return false;
        }
    }

    public void Warn(StoreFaultException fault)
    {
        if (_written.TryAdd(nameof(StoreFaultException), true))
        {
            Tell($"Warning: unconfirmed transactions are not being tracked: {Cause(fault)}.");
        }
    }

    /// <summary>Leaves out the general advice to use another data folder, where a key would pay again.</summary>
    public static string Cause(StoreFaultException fault) =>
        (fault.InnerException is IOException or UnauthorizedAccessException ? fault.InnerException : fault)
            .Message.TrimEnd('.');

    /// <summary>How to submit a stored transaction again.</summary>
    public string AdviseResend(Transaction transaction, string? node) =>
        transaction is Transaction.Ballot or Transaction.Election
            ? $"It is safe to repeat this {transaction.Kind}, because it counts only once."
            : $"To resubmit this same transaction, run: {ResendCommand(transaction.Id, node)}";

    public string ResendCommand(TransactionId id, string? node)
    {
        string options = (node is null ? string.Empty : $" --node {Quote(node)}")
            + (IsDataGiven ? $" --data {Quote(data)}" : string.Empty);
        return $"{Invocation.Command()} wallet resend {id}{options}";

        static string Quote(string text) => ShellText.Quote(text, OperatingSystem.IsWindows());
    }
}
