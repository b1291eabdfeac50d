using Blockchain.Bank.Admin;
using Blockchain.Bank.Prompt;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Blockchain.Bank.Web;

/// <summary>Whether the bank takes requests, and if not, why.</summary>
internal sealed class BankHealth(BankService service, ILedgerStore store, TlsPolicy tls, Invitation invitation)
    : IHealthCheck
{
    /// <inheritdoc/>
    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancel)
    {
        (string state, string? reason, string[] holders) = await service.ReadAsync(
            static bank => (BankStates.Of(bank), BankStates.Reason(bank), BankStatus.Holders(bank)), cancel);
        Dictionary<string, object> data = new() { [BankStates.Header] = state };
        string remedy = state switch
        {
            BankStates.Alarm => BankPrompt.Remedy,
            BankStates.Starting => "Ask again in a moment.",

            // This route is open to unauthenticated callers, who must not learn the names in private books.
            _ when holders.Length > 0 && !tls.IsRequired && !service.KeepsRealBooks =>
                BankStatus.DescribeMissing(holders),
            _ => "'blockchain admin status' shows whom it is waiting for.",
        };
        int standbys = reason is null ? await store.InTurnAsync(() => ValueTask.FromResult(store.Standbys), cancel) : 0;
        return (reason is null ? CheckInvitation() : $"{reason}. {remedy}") is { } problem
            ? HealthCheckResult.Unhealthy(problem, data: data)
            : HealthCheckResult.Healthy(standbys > 0 ? $"this bank is active; standing by: {standbys}" : null, data);
    }

    private string? CheckInvitation()
    {
        try
        {
            invitation.Find();
            return null;
        }
        catch (StoreFaultException)
        {
            return "the bank cannot read its invitation file. Its log has the cause.";
        }
    }
}
