using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Simulator.Worlds;

/// <summary>A user who makes payments one after another. As in the real host, a member's payment is submitted only
/// once it has installed a view.</summary>
/// <param name="gapMs">The pause after each payment.</param>
public sealed class Payer(World world, SimulatedClient client, int gapMs)
{
    private const int PollMs = 10;

    private int _remaining;
    private long _longestMs;

    public SimulatedClient Client => client;

    /// <summary>Null for the first other account.</summary>
    public int? Payee { get; init; }

    public bool IsDone => _remaining == 0;

    /// <summary>When the user asked for the current payment; null between payments.</summary>
    public long? SinceMs { get; private set; }

    /// <summary>Whether the client has taken the current payment.</summary>
    public bool IsSubmitted { get; private set; }

    /// <summary>The longest wait for one payment of this series, including the current one.</summary>
    public long LongestWaitMs => Math.Max(_longestMs, world.Schedule.Now - SinceMs ?? 0);

    public void Pay(int payments)
    {
        (_remaining, _longestMs) = (payments, 0);
        Poll();
    }

    private void Poll()
    {
        SinceMs ??= world.Schedule.Now;
        ClientProcess process = client.Process!;
        if (IsSubmitted && process.Pending.Count == 0)
        {
            (_longestMs, SinceMs, IsSubmitted) = (LongestWaitMs, null, false);
            if (--_remaining > 0)
            {
                world.Schedule.After(gapMs, Poll);
            }

            return;
        }

        bool isReady = client.Follows ? process.Ledger.Find(process.Id) is not null : process.IsReadyToPay;
        if (!IsSubmitted && isReady)
        {
            world.Users.Pay(client, Payee ?? (process.Id == 1 ? 2 : 1), new Money(1));
            IsSubmitted = process.Pending.Count > 0;
        }

        world.Schedule.After(PollMs, Poll);
    }
}
