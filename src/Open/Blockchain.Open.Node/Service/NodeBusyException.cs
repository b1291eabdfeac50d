namespace Blockchain.Open.Node.Service;

/// <summary>The node stops, or has more to do than it can take: ask again later.</summary>
public sealed class NodeBusyException : Exception
{
    /// <summary>For a request that is safe to repeat.</summary>
    public NodeBusyException()
        : base("the node is stopping or overloaded; try again later")
    {
    }

    internal NodeBusyException(string message)
        : base(message)
    {
    }
}
