using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Infrastructure.Loop;

/// <summary>Receives each step of a client, on its loop.</summary>
public interface IStepObserver
{
    /// <summary>Whether anybody is watching.</summary>
    bool IsHeard { get; }

    /// <param name="process">The client after the step.</param>
    void Tell(ClientProcess process, long clockBefore, ClientInput input, IReadOnlyList<ClientOutput> outputs);

    /// <summary>Called when the loop has ended.</summary>
    void Complete();
}
