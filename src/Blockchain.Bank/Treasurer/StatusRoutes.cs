using Blockchain.Bank.Contracts;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Treasurer;

/// <summary>The routes of "Status". Every screen starts from its state.</summary>
internal sealed class StatusRoutes(AdminLink link, TreasurerLog log)
{
    public async Task<TreasurerState> ReadAsync() => await link.TryReadAsync(async bank => new TreasurerState(
        await bank.Admin.GetStatusAsync(bank.Stopping), await FindAccountsAsync(bank),
        (await bank.Page.GetSiteAsync(bank.Stopping)).Url)) ?? new TreasurerState(null, null, null);

    public Task<FinalizedDto> FinalizeAsync(FinalizeRequest request, CancellationToken cancellationToken) =>
        link.RunAsync(
            async bank =>
            {
                FinalizedDto result = await bank.Admin.FinalizeAsync(request.Date, request.Zone, bank.Stopping);
                log.Did($"finalized the period up to {result.Through}");
                return result;
            },
            cancellationToken);

    private static async Task<AccountDto[]?> FindAccountsAsync(BankCall bank)
    {
        try
        {
            return await bank.Page.GetAccountsAsync(bank.Stopping);
        }
        catch (ApiException outdated) when (outdated.Status == 503)
        {
            return null;
        }
    }
}
