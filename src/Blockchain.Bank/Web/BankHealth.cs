using Blockchain.Bank.Prompt;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Host.Http;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Blockchain.Bank.Web;

/// <summary>Whether the bank takes requests, and if not, why.</summary>
internal sealed class BankHealth(BankService service, ILedgerStore store) : IHealthCheck
{
    /// <inheritdoc/>
    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancel)
    {
        (string state, string? reason) =
            await service.ReadAsync(static bank => (BankStates.Of(bank), BankStates.Reason(bank)), cancel);
        Dictionary<string, object> data = new() { [BankStates.Header] = state };
        string remedy = state switch
        {
            BankStates.Alarm => BankPrompt.Remedy,
            BankStates.Starting => "Ask again in a moment.",
            _ => "'blockchain admin status' shows whom it is waiting for.",
        };
        return reason is { } cause
            ? HealthCheckResult.Unhealthy($"{cause}. {remedy}", data: data)
            : HealthCheckResult.Healthy(
                store.Standbys is > 0 and int others ? $"this bank is active; standing by: {others}" : null, data);
    }
}
