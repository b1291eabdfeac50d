using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Tracing;

/// <summary>
/// A message of the algorithm, as one of its two ends saw it. Between members the two ends have the same epoch, sender,
/// receiver and place on the link; between a client and the bank the same name, sender, receiver and token.
/// </summary>
/// <param name="Name">REQUEST, REPLY, RELEASE, APPLY, RECEIPT or REFUSED.</param>
/// <param name="From">The sender, 0 for the bank.</param>
/// <param name="To">The receiver, 0 for the bank.</param>
/// <param name="Token">The request that it is about.</param>
public sealed record TracedMessage(string Name, int From, int To, Token Token)
{
    /// <summary>The view of a message between members, or of a request to the bank; 0 for an answer of the
    /// bank.</summary>
    public int Epoch { get; init; }

    /// <summary>Place on the link between two members, from 1; 0 for messages from and to the bank.</summary>
    public long Seq { get; init; }

    /// <summary>The sender's clock; 0 for messages from and to the bank.</summary>
    public long Clock { get; init; }

    /// <summary>Whether the bank passes it on, because the two members have no connection.</summary>
    public bool IsRelayed { get; init; }

    /// <summary>Whether the lab's network loses it.</summary>
    public bool IsLost { get; init; }

    /// <summary>Whether it is an APPLY from a client that has not entered the critical section.</summary>
    public bool IsSentAhead { get; init; }

    /// <summary>Why the bank refused; null for all but REFUSED.</summary>
    public Refusal? Reason { get; init; }

    /// <summary>A frame between members; null when it is no event of the algorithm.</summary>
    internal static TracedMessage? Of(Frame frame, bool isRelayed = false)
    {
        Token? about = frame.Message switch
        {
            PeerMessage.Request request => request.Token,
            PeerMessage.Reply reply => reply.Token,
            PeerMessage.Release release => release.Token,
            _ => null,
        };
        return about is not { } token ? null : new TracedMessage(frame.Message.Name, frame.From, frame.To, token)
        {
            Epoch = frame.Epoch,
            Seq = frame.Seq,
            Clock = frame.Clock,
            IsRelayed = isRelayed,
        };
    }

    /// <summary>What a client tells the bank; null when it is no event of the algorithm.</summary>
    internal static TracedMessage? Of(int client, ToBank message) => message switch
    {
        ToBank.Relay relay => Of(relay.Frame, isRelayed: true),
        ToBank.Apply apply => new TracedMessage("APPLY", client, Limits.Bank, apply.Request.Token)
        {
            Epoch = apply.Request.Epoch,
            IsSentAhead = apply.Predecessor is not null,
        },
        _ => null,
    };

    /// <summary>What the bank tells a client; null when it is no event of the algorithm.</summary>
    internal static TracedMessage? Of(FromBank message, int client) => message switch
    {
        FromBank.Relayed relayed => Of(relayed.Frame, isRelayed: true),
        FromBank.Receipt receipt => new TracedMessage("RECEIPT", Limits.Bank, client, receipt.Token),
        FromBank.Refused refused =>
            new TracedMessage("REFUSED", Limits.Bank, client, refused.Token) { Reason = refused.Reason },
        _ => null,
    };
}
