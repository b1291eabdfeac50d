using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Loop;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Client.Hosting.Web;

/// <summary>Serves a series of single payments without waking a thread. Their route works in memory, and leaves the
/// rest to the loop. Once the owner has paid on a connection, it is therefore read on the socket thread, until it
/// brings anything else.</summary>
internal static class InlinePayments
{
    /// <summary>The first middleware.</summary>
    public static async Task ServeAsync(HttpContext context, RequestDelegate next, IServiceProvider services)
    {
        Action<bool>? setInline = InlineConnection.SwitchOf(context);
        if (context.Request is not { Method: "POST", Path.Value: ClientRoutes.Transfers })
        {
            // Even on a connection that is not inline, this may be the thread of the loop that has just answered.
            setInline?.Invoke(false);
            await LoopThread.ToPoolAsync();
            await next(context);
            return;
        }

        // This route uses no scoped service, so it needs no scope.
        context.RequestServices = services;
        LoopThread.CallerNeverBlocks = true;
        bool isPaid = false;
        try
        {
            await next(context);
            isPaid = context.Response.StatusCode == StatusCodes.Status200OK;
        }
        finally
        {
            // Kestrel may log a failure, and a stream of refused requests must not keep the thread.
            setInline?.Invoke(isPaid);
            if (!isPaid)
            {
                await LoopThread.ToPoolAsync();
            }
        }
    }
}
