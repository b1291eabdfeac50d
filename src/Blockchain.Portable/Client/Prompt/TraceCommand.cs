using Blockchain.Client.Service;
using Blockchain.Host.Terminal;

namespace Blockchain.Client.Prompt;

/// <summary><c>trace</c>: its grammar, handler and output.</summary>
internal static class TraceCommand
{
    public static readonly CommandSpec Spec =
        new("trace", [], "[on|off]", "show each REQUEST, REPLY and RELEASE", 1, Read)
        {
            Details = "Each line has the request's timestamp (clock,account), the sender's clock after '@', this "
                + "client's clock before and after, and the resulting queue. Each block that is inserted into the "
                + "chain gets a line with its previous hash and its hash, up to 20 at a time.",
        };

    public static Reply Run(Command.Trace command, IClientSession session)
    {
        ProtocolTrace trace = session.Trace ?? throw new NotSupportedException();
        trace.IsOn = command.On ?? trace.IsOn;
        return Replies.Text("trace", trace.IsOn ? "trace is on" : "trace is off; 'trace on' starts it");
    }

    private static ReadResult Read(IReadOnlyList<string> words) => string.Concat(words).ToLowerInvariant() switch
    {
        "" => new Command.Trace(On: null),
        "on" => new Command.Trace(true),
        "off" => new Command.Trace(false),
        _ => new ParseFault($"trace: expected on or off. Usage: {Spec.Usage}"),
    };
}
