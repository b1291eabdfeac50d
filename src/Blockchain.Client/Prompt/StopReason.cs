using Blockchain.Client.Service;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Loop;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>Why a client stopped for good.</summary>
public static class StopReason
{
    /// <summary>The reply for an event that stops a client; null for every other.</summary>
    public static Reply? Of(ClientEvent happened) => happened switch
    {
        ClientEvent.Alarm => Reply.Error(ExitCode.Integrity, "alarm", Describe(happened)),
        ClientEvent.JoinRefused refused => Reply.Error(
            refused.Reason == JoinRefusal.Forked ? ExitCode.Integrity : ExitCode.Failed, "join-refused",
            Describe(happened)),
        _ => null,
    };

    /// <summary>What has stopped a client; null when nothing has.</summary>
    public static Reply? Find(IClientSession session)
    {
        // Who listens late is told first what stopped the client.
        using Broadcast<ClientEvent>.Listener told = session.Events.Follow();
        return told.Reader.TryRead(out ClientEvent? first) ? Of(first, session) : null;
    }

    /// <summary>The reply for an event, whose text suggests a namesake where it would advise a recovery.</summary>
    public static Reply? Of(ClientEvent happened, IClientSession session) =>
        happened is ClientEvent.JoinRefused { Reason: JoinRefusal.NameTaken } && session.Namesake is { } meant
            ? Of(happened)! with
            {
                Lines =
                [
                    "the bank refused the join: this name is taken, and names ignore case. "
                        + $"The key of {meant.Name} is on this machine; to use it, give --name {meant.Name}.",
                ],
            }
            : Of(happened);

    private static string Describe(ClientEvent happened) => Invocation.Here(Wording.Numbers.Of(happened));
}
