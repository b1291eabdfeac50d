using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;

namespace Blockchain.Bank.Service;

/// <summary>The current link of each client, and which links have unflushed messages. Used on the loop only.</summary>
internal sealed class LinkRegistry
{
    private readonly Dictionary<int, IBankLink> _links = [];
    private readonly HashSet<IBankLink> _due = [];
    private readonly Dictionary<IBankLink, FromBank.Durable> _deferred = [];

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
    /// <remarks>A deferred DURABLE is replaced by a later one, and a receipt overtakes it. Otherwise the client would
    /// verify the signatures of the newly durable blocks while it still holds the lock.</remarks>
    public void Send(BankOutput.Send send)
    {
        if (!_links.TryGetValue(send.Client, out IBankLink? link))
        {
            return;
        }

        if (send is { CanWait: true, Message: FromBank.Durable latest })
        {
            _deferred[link] = latest;
            return;
        }

        if (send.Message is not FromBank.Receipt && _deferred.Remove(link, out FromBank.Durable? deferred)
            && !(send.Message is FromBank.Durable next && next.Index >= deferred.Index))
        {
            link.Send(deferred);
        }

        link.Send(send.Message);
        _due.Add(link);
    }

    /// <summary>Includes the messages that could wait in the next flush.</summary>
    public void ReleaseDeferred()
    {
        foreach ((IBankLink link, FromBank.Durable deferred) in _deferred)
        {
            link.Send(deferred);
            _due.Add(link);
        }

        _deferred.Clear();
    }

    /// <summary>Writes the queued messages, with one write per client.</summary>
    public void Flush()
    {
        foreach (IBankLink link in _due)
        {
            link.Flush();
        }

        _due.Clear();
    }

    /// <summary>Closes a client's link, if it has one.</summary>
    public void Close(int client, string reason) => _links.GetValueOrDefault(client)?.Close(reason);

    /// <summary>Closes every link.</summary>
    public void CloseAll(string reason)
    {
        ReleaseDeferred();
        foreach (IBankLink link in _links.Values)
        {
            link.Close(reason);
        }
    }
}
