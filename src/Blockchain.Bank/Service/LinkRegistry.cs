using Blockchain.Core.Protocol;

namespace Blockchain.Bank.Service;

/// <summary>The current link of each client, and which links have unflushed messages. Used on the loop only.</summary>
internal sealed class LinkRegistry
{
    private readonly Dictionary<int, IBankLink> _links = [];
    private readonly HashSet<IBankLink> _due = [];
    private readonly HashSet<IBankLink> _deferred = [];

    /// <summary>Registers a link and closes the one that it replaces.</summary>
    public void Add(int client, IBankLink link)
    {
        Close(client, "replaced by a newer connection of the same client");
        _links[client] = link;
    }

    /// <summary>Removes a link; false if it had already been replaced.</summary>
    public bool Remove(int client, IBankLink link) =>
        ReferenceEquals(_links.GetValueOrDefault(client), link) && _links.Remove(client);

    /// <summary>Queues a message; drops it if the client has no link.</summary>
    public void Send(BankOutput.Send send)
    {
        if (_links.TryGetValue(send.Client, out IBankLink? link))
        {
            link.Send(send.Message);
            (send.CanWait ? _deferred : _due).Add(link);
        }
    }

    /// <summary>Includes the messages that could wait in the next flush.</summary>
    public void ReleaseDeferred()
    {
        _due.UnionWith(_deferred);
        _deferred.Clear();
    }

    /// <summary>Writes the queued messages, with one write per client.</summary>
    public void Flush()
    {
        foreach (IBankLink link in _due)
        {
            _deferred.Remove(link);
            link.Flush();
        }

        _due.Clear();
    }

    /// <summary>Closes a client's link, if it has one.</summary>
    public void Close(int client, string reason) => _links.GetValueOrDefault(client)?.Close(reason);

    /// <summary>Closes every link.</summary>
    public void CloseAll(string reason)
    {
        foreach (IBankLink link in _links.Values)
        {
            link.Close(reason);
        }
    }
}
