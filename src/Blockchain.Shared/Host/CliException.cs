namespace Blockchain.Host;

/// <summary>Ends the process with one line on standard error and an exit code.</summary>
/// <param name="exitCode">One of <see cref="Host.ExitCode"/>.</param>
/// <param name="message">The cause and, where there is one, the remedy: "cause. Remedy."</param>
public sealed class CliException(int exitCode, string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>Begins every line that the process says of its end.</summary>
    public const string Prefix = "blockchain: ";

    /// <summary>The code to end with.</summary>
    public int ExitCode { get; } = exitCode;

    /// <summary>The cause alone, if the message ends with <see cref="Advice"/>.</summary>
    internal string? Summary { get; private init; }

    internal Advice? Advice { get; private init; }

    /// <summary>Whether the message already says what became of a write.</summary>
    internal bool StatesOutcome { get; init; }

    internal static CliException Failed(string summary, Advice advice) =>
        Advised(Host.ExitCode.Failed, summary, advice);

    internal static CliException Advised(int exitCode, string summary, Advice advice, Exception? inner = null) =>
        new(exitCode, $"{summary} {advice.Text}", inner) { Summary = summary, Advice = advice };
}
