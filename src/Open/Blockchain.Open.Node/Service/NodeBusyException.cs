namespace Blockchain.Open.Node.Service;

/// <summary>The node stops, or has more to do than it can take: ask again later.</summary>
public sealed class NodeBusyException() : Exception("the node is stopping or overloaded; try again later");
