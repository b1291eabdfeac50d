using Blockchain.Client.Application;
using Blockchain.Client.Service;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary><c>trace</c>.</summary>
/// <param name="On">Null only to show the setting.</param>
internal sealed record TraceCommand(bool? On) : Command
{
    public static readonly CommandSpec Spec =
        new("trace", [], "[on|off]", "show each REQUEST, REPLY and RELEASE", 1, Read)
        {
            Details = "Each line has the request's timestamp (clock,account), the sender's clock after '@', this "
                + "client's clock before and after, and the resulting queue. Each block that is inserted into the "
                + "chain gets a line with its previous hash and its hash, up to 20 at a time.",
        };

    public override Requirement Requirement => Requirement.Nothing;

    internal override Task<Reply> RunAsync(CommandContext context)
    {
        ProtocolTrace trace = context.Op.Session.Trace ?? throw new NotSupportedException();
        trace.IsOn = On ?? trace.IsOn;
        string state = trace.IsOn ? "trace is on" : "trace is off; 'trace on' starts it";
        return Task.FromResult(Replies.Text("trace", state));
    }

    private static ReadResult Read(IReadOnlyList<string> words) => string.Concat(words).ToLowerInvariant() switch
    {
        "" => new TraceCommand(On: null),
        "on" => new TraceCommand(true),
        "off" => new TraceCommand(false),
        _ => new ParseFault($"trace: expected on or off. Usage: {Spec.Usage}"),
    };
}
