using Blockchain.Bank.Service;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;

namespace Blockchain.Tests;

/// <summary>Releases a restored bank as the manual says: once every account has reported.</summary>
internal static class WatchfulOperator
{
    public static void Attend(BankService service) => _ = Task.Run(async () =>
    {
        // Clients that the backup does not know are not awaited, so it gives them the time to reconnect.
        await Task.Delay((int)FailureDetector.ReconnectMs);
        while (service.Policy.Hold is not null)
        {
            await service.ReadAsync(
                bank => bank is { Gate: GateState.ExplicitRestore, Policy: { Hold: not null, Missing: [] } }
                    && bank.Awaited.All(id => bank.UnrecoveredBlocks(id) > 0)
                    && service.TryReceive(new BankInput.SetPolicy(bank.Policy.WithRestore(isAwaiting: false))),
                default);
            await Task.Delay(20);
        }
    });
}
