using Blockchain.Bank.Postgres;
using Blockchain.Bank.Store;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Blockchain.Bank.Web;

/// <summary>Makes requests take turns at a ledger in PostgreSQL. They wait without a thread, and leave connections for
/// the bank's loop.</summary>
internal static class ReaderQueue
{
    public static RouteHandlerBuilder QueueForStore(this RouteHandlerBuilder route) => route.AddEndpointFilter(
        static (call, next) => call.HttpContext.RequestServices.GetRequiredService<ILedgerStore>()
            .InTurnAsync(() => next(call), call.HttpContext.RequestAborted));

    public static async ValueTask<T> InTurnAsync<T>(
        this ILedgerStore store, Func<ValueTask<T>> read, CancellationToken cancel)
    {
        if (store is not PostgresLedgerStore { Readers: var readers })
        {
            return await read();
        }

        await readers.WaitAsync(cancel);
        try
        {
            return await read();
        }
        finally
        {
            readers.Release();
        }
    }
}
