using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Microsoft.Extensions.Logging;

namespace Blockchain.Client.Service;

/// <summary>Logs a client's protocol events with an id, a level and properties. Operators alert on the ids and names,
/// so those never change. The message is the sentence that the prompt shows.</summary>
internal static class ClientLog
{
    /// <summary>Logs one event.</summary>
    public static void Write(ILogger logger, ClientEvent happened, long clock, Wording wording)
    {
        (int id, string name, LogLevel level) = Classify(happened);
        if (logger.IsEnabled(level))
        {
            logger.Log(
                level, new EventId(id, name), new Entry(happened, clock, wording.Of(happened)), null,
                static (entry, _) => entry.ToString());
        }
    }

    private static (int Id, string Name, LogLevel Level) Classify(ClientEvent happened) => happened switch
    {
        ClientEvent.Accepted => (2001, "TransferAccepted", LogLevel.Information),
        ClientEvent.Rejected => (2002, "TransferRejected", LogLevel.Information),
        ClientEvent.Requested => (2003, "LockRequested", LogLevel.Information),
        ClientEvent.Entered => (2004, "LockAcquired", LogLevel.Information),
        ClientEvent.Left => (2005, "LockReleased", LogLevel.Information),
        ClientEvent.Settled => (2006, "TransferSettled", LogLevel.Information),
        ClientEvent.Received => (2007, "TransfersReceived", LogLevel.Information),
        ClientEvent.Refused => (2008, "RequestRefused", LogLevel.Warning),
        ClientEvent.Installed => (2009, "ViewInstalled", LogLevel.Information),
        ClientEvent.Evicted => (2010, "ViewLeft", LogLevel.Information),
        ClientEvent.JoinRefused => (2011, "JoinRefused", LogLevel.Error),
        ClientEvent.BankUnreachable => (2012, "BankUnreachable", LogLevel.Warning),
        ClientEvent.PeerFault => (2013, "PeerFault", LogLevel.Error),
        ClientEvent.Alarm => (2014, "ForkDetected", LogLevel.Critical),
        ClientEvent.ReplyHeard => (2015, "ReplyReceived", LogLevel.Trace),
        ClientEvent.Reordered => (2016, "ChainReordered", LogLevel.Information),
        ClientEvent.Following => (2017, "Following", LogLevel.Information),
        ClientEvent.Affected => (2018, "AccountAffected", LogLevel.Information),
        ClientEvent.Held => (2019, "TransferHeld", LogLevel.Warning),
        ClientEvent.SentAhead => (2030, "RequestSentAhead", LogLevel.Information),
        ClientEvent.Released => (2031, "RequestReleased", LogLevel.Information),
        _ => throw new InvariantException("the events of a client are closed"),
    };

    private static KeyValuePair<string, object?>[] Properties(ClientEvent happened) => happened switch
    {
        ClientEvent.Accepted e => Properties(e.Transfer),
        ClientEvent.Rejected e => [new("Txid", e.Id), new("Reason", e.Reason)],
        ClientEvent.Held e => [new("Txid", e.Transfer.Id), new("Amount", e.Transfer.Amount)],
        ClientEvent.Requested e => [new("Token", e.Token), new("Count", e.Transfers.Count)],
        ClientEvent.Entered e => [new("Token", e.Token)],
        ClientEvent.SentAhead e => [new("Token", e.Token)],
        ClientEvent.Released e => [new("Token", e.Token)],
        ClientEvent.Reordered e => [new("Token", e.Token), new("Index", e.Index)],
        ClientEvent.Left e => [new("Token", e.Token)],
        ClientEvent.Settled e =>
            [.. Properties(e.Block.Transfer), new("Index", e.Index), new("Outcome", e.Block.Outcome)],
        ClientEvent.Received e => [new("Index", e.Index), new("Count", e.Transfers.Count)],
        ClientEvent.Affected e => [.. Properties(e.Transfer), new("Index", e.Index)],
        ClientEvent.Refused e => [new("Token", e.Token), new("Reason", e.Reason)],
        ClientEvent.Installed e => [new("Epoch", e.View.Epoch), new("Cause", e.Cause)],
        ClientEvent.Evicted e => [new("Epoch", e.Epoch)],
        ClientEvent.Following e => [new("Epoch", e.Epoch)],
        ClientEvent.JoinRefused e => [new("Reason", e.Reason)],
        ClientEvent.PeerFault e => [new("Peer", e.Peer)],
        ClientEvent.ReplyHeard e => [new("Peer", e.Peer)],
        ClientEvent.Alarm { Evidence: var e } => [new("Index", e.Index), new("Hash", e.Own), new("OtherHash", e.Other)],
        _ => [],
    };

    private static KeyValuePair<string, object?>[] Properties(Transfer transfer) =>
        [new("Txid", transfer.Id), new("To", transfer.To), new("Amount", transfer.Amount)];

    /// <summary>Builds the properties only for a log that asks for them.</summary>
    private readonly record struct Entry(ClientEvent Event, long Clock, string Text)
        : IEnumerable<KeyValuePair<string, object?>>
    {
        public override string ToString() => $"@{Clock} {Text}";

        public IEnumerator<KeyValuePair<string, object?>> GetEnumerator()
        {
            List<KeyValuePair<string, object?>> all =
            [
                new("Clock", Clock), new("Event", Text), .. Properties(Event),
                new("{OriginalFormat}", "@{Clock} {Event:l}"),
            ];
            return all.GetEnumerator();
        }

        System.Collections.IEnumerator System.Collections.IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
