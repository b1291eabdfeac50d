namespace Blockchain.Infrastructure;

/// <summary>Ends the process with one line on standard error and an exit code.</summary>
/// <param name="exitCode">One of <see cref="Infrastructure.ExitCode"/>.</param>
/// <param name="message">The cause and, where there is one, the remedy: "cause. Remedy."</param>
public sealed class CliException(int exitCode, string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>Begins every line that the process says of its end.</summary>
    public const string Prefix = "blockchain: ";

    /// <summary>The code to end with.</summary>
    public int ExitCode { get; } = exitCode;

    /// <summary>The cause alone, if the message ends with <see cref="Advice"/>.</summary>
    public string? Summary { get; private init; }

    public Advice? Advice { get; private init; }

    /// <summary>Whether the message already says what became of a write.</summary>
    public bool StatesOutcome { get; init; }

    public static CliException Failed(string summary, Advice advice) =>
        Advised(Infrastructure.ExitCode.Failed, summary, advice);

    public static CliException Advised(int exitCode, string summary, Advice advice, Exception? inner = null) =>
        new(exitCode, $"{summary} {advice.Text}", inner) { Summary = summary, Advice = advice };
}
