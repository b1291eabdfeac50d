using Blockchain.Client.Service;

namespace Blockchain.Client.Prompt;

/// <summary>How a script runs.</summary>
/// <param name="KeepGoing">A command that fails does not stop the rest.</param>
/// <param name="Prompt">For a person at a terminal that cannot move its cursor: stands before each line, and what fails
/// ends nothing. Null for a script.</param>
public sealed record ScriptOptions(bool Json, bool KeepGoing, string? Prompt = null);

/// <summary>
/// Commands from <c>-c</c> or a pipe: one after another, each waits for its outcome, the first failure stops the rest
/// unless told otherwise.
/// </summary>
/// <param name="errors">For what goes wrong, unless JSON is wanted: then errors are objects on the output. And for the
/// word that a command waits for its bank.</param>
public sealed class ScriptSession(
    IClientSession session, TextReader input, TextWriter output, TextWriter errors, ScriptOptions options,
    TimeProvider time)
{
    /// <summary>Runs to the end of the input, to <c>exit</c>, or to the first failure.</summary>
    /// <returns>The exit code: of the first command that failed, else 0.</returns>
    public Task<int> RunAsync(CancellationToken cancellationToken) =>
        new LocalTarget(session, new Script(input, output, errors, options), time).RunScriptAsync(cancellationToken);
}
