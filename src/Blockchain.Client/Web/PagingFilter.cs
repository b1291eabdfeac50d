using Blockchain.Host.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Client.Web;

/// <summary>Validates the query parameters <c>from</c> and <c>limit</c>. The source-generated binding would treat an
/// empty value as missing, and reject any other invalid one without naming it.</summary>
internal static class PagingFilter
{
    public static RouteHandlerBuilder ValidatePaging(this RouteHandlerBuilder route) =>
        route.AddEndpointFilter(static (context, next) =>
        {
            IQueryCollection query = context.HttpContext.Request.Query;
            return PageQuery.Explain(query["from"], query["limit"]) is { } rule
                ? new ValueTask<object?>(Problems.BadRequest($"{rule}."))
                : next(context);
        });
}
