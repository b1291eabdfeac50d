using Blockchain.Lab.Programs;

namespace Blockchain.Lab.Schedules;

/// <summary>The messages of one schedule, by link.</summary>
internal sealed class Network(int clients)
{
    private readonly List<Sent> _sent = [];
    private readonly Dictionary<Choice, Sent> _byDelivery = [];
    private readonly Dictionary<(int From, int To, string? Fields), Sent> _originals = [];
    private readonly List<Sent>[] _open = [.. Enumerable.Range(0, clients * clients).Select(_ => new List<Sent>())];
    private int _indexed;

    /// <summary>Everything that was sent, in order.</summary>
    public IReadOnlyList<Sent> All => _sent;

    /// <summary>The messages that may still arrive, in the order sent.</summary>
    public IEnumerable<Sent> InFlight => _sent.Where(sent => sent.IsOpen);

    /// <summary>The number of messages in flight.</summary>
    public int Pending => _open.Sum(link => link.Count);

    /// <summary>The messages in flight on one link, in the order sent.</summary>
    public IReadOnlyList<Sent> On(int from, int to) => Link(from, to);

    /// <summary>The message that a choice has delivered or could deliver.</summary>
    public Sent Find(Choice delivery)
    {
        Index();
        return _byDelivery[delivery];
    }

    /// <summary>The first copy of a message that a client has sent; null if it is new.</summary>
    public Sent? Original(int from, Message message)
    {
        Index();
        return _originals.GetValueOrDefault((from, message.To, message.Fields));
    }

    /// <summary>Records a message, and puts it in flight unless it is already lost.</summary>
    public void Post(Sent sent)
    {
        _sent.Add(sent);
        if (sent.IsOpen)
        {
            Link(sent.From, sent.To).Add(sent);
        }
    }

    /// <summary>Takes a message off its link, because it arrives or is lost.</summary>
    public void Remove(Sent sent)
    {
        sent.IsOpen = false;
        Link(sent.From, sent.To).Remove(sent);
    }

    // Most schedules never look a message up.
    private void Index()
    {
        for (; _indexed < _sent.Count; _indexed++)
        {
            Sent sent = _sent[_indexed];
            _byDelivery.Add(sent.Delivery, sent);
            _originals.TryAdd((sent.From, sent.To, sent.Message?.Fields), sent);
        }
    }

    private List<Sent> Link(int from, int to) => _open[((from - 1) * clients) + to - 1];
}
