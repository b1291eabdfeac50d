using Blockchain.Lab.Programs;

namespace Blockchain.Lab.Schedules;

/// <summary>What one client has sent. It tells a new request from other messages and from retransmissions.</summary>
/// <param name="requestLabel">What only the node's requests have; see <see cref="RequestLabel"/>.</param>
internal sealed class Outbox(string? requestLabel)
{
    private readonly HashSet<(string Kind, long? Clock)> _sent = [];
    private readonly HashSet<(string Kind, long? Clock)> _requests = [];
    private readonly HashSet<(int To, string Kind, long? Clock)> _sentTo = [];
    private long _granted = long.MinValue;

    /// <summary>Whether its recipient has been sent this kind and clock before. Other fields may change in a
    /// retransmission, such as a piggybacked acknowledgment.</summary>
    public bool IsRetransmission(Message message) => _sentTo.Contains((message.To, message.Kind, message.Clock));

    /// <summary>Whether nobody has been sent this kind and clock before.</summary>
    public bool IsNew(Message message) => !_sent.Contains((message.Kind, message.Clock));

    /// <summary>Whether a message is a request that has been recognized, or a copy of one.</summary>
    public bool IsRequest(Message message) => _requests.Contains((message.Kind, message.Clock));

    /// <summary>Finds the messages that may announce a pending request whose timestamp is not known yet.</summary>
    /// <param name="isWant">Whether they answer "want". Only a request with a label is recognized later.</param>
    /// <param name="isReusable">Whether an earlier request's clock can stand for a new request here.</param>
    public Message[] FindRequest(IReadOnlyList<Message> send, bool isWant, Func<long, bool> isReusable)
    {
        Message[] candidates =
        [
            .. send.Where(one => one.Clock > _granted)
                .Where(one => requestLabel is null ? isWant : one.Labels.Contains(requestLabel)),
        ];
        return candidates.Any(IsNew)
            ? [.. candidates.Where(IsNew)]
            : [.. candidates.Where(one => isWant && isReusable(one.Clock!.Value))];
    }

    /// <summary>Records a response's messages, and those of them that were recognized as a request.</summary>
    public void Record(IReadOnlyList<Message> send, Message[] request)
    {
        foreach (Message message in send)
        {
            if (_sentTo.Add((message.To, message.Kind, message.Clock)))
            {
                _sent.Add((message.Kind, message.Clock));
            }
        }

        foreach (Message message in request)
        {
            _requests.Add((message.Kind, message.Clock));
        }
    }

    /// <summary>Notes a request that was granted before it was seen. It may still leave a send queue, and must not be
    /// taken for the next one.</summary>
    /// <param name="heard">The highest clock that the client has received, which the request's cannot exceed.</param>
    public void SkipRequest(long heard) => _granted = heard;
}
