using Blockchain.Client.Hosting.Prompt;
using Blockchain.Client.Service;

namespace Blockchain.Tests.Client.Terminal;

/// <summary>Runs a script in a session, as <c>-c</c> does.</summary>
internal sealed class ScriptSession(
    IClientSession session, TextReader input, TextWriter output, TextWriter errors, ScriptOptions options,
    TimeProvider time)
{
    /// <summary>Runs to the end of the input, to <c>exit</c>, or to the first failure.</summary>
    /// <returns>The exit code: of the first command that failed, else 0.</returns>
    public Task<int> RunAsync(CancellationToken cancellationToken) =>
        new LocalTarget(session, new Script(input, output, errors, options), time).RunScriptAsync(cancellationToken);
}
