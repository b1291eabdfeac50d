using Blockchain.Core.Protocol;

namespace Blockchain.Simulator.Worlds;

/// <summary>The join calls that a <see cref="SimulatedBank"/> has yet to answer.</summary>
internal sealed class JoinCalls
{
    private readonly Dictionary<long, Action<ClientInput>> _open = [];
    private long _lastCall;

    /// <returns>The number of the call.</returns>
    public long Add(Action<ClientInput> reply)
    {
        _open.Add(++_lastCall, reply);
        return _lastCall;
    }

    public void Reply(long call, ClientInput answer, bool isShutOut)
    {
        if (_open.Remove(call, out Action<ClientInput>? reply))
        {
            // As in the real host, a bank that has lost its database reports only that it is unavailable.
            reply(isShutOut ? new ClientInput.JoinFailed(null) : answer);
        }
    }

    public void Clear() => _open.Clear();
}
