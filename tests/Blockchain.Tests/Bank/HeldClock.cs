using Blockchain.Bank;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Bank;

/// <summary>Stops a bank's monotonic clock, so that a client reaches it within a lease however busy the machine is.
/// </summary>
internal sealed class HeldClock : TimeProvider
{
    private readonly long _heldAt = System.GetTimestamp();
    private volatile bool _isRunning;

    public override long GetTimestamp() => _isRunning ? base.GetTimestamp() : _heldAt;

    /// <summary>Lets time pass once the bank has heard that this account holds more than the ledger.</summary>
    /// <param name="blocks">How many blocks it holds. The bank may recover them between two looks.</param>
    public async Task RunOnceHeardAsync(BankHost host, int account, long blocks)
    {
        using CancellationTokenSource timeout = new(SmallNetwork.Patience);
        while (await host.Service.ReadAsync(
            bank => bank.Phase == BankPhase.Gathering && bank.UnrecoveredBlocks(account) == 0
                && bank.Ledger.Count < blocks,
            timeout.Token))
        {
            await Task.Delay(20, timeout.Token);
        }

        _isRunning = true;
    }
}
