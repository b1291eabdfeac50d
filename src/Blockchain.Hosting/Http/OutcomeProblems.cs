using Blockchain.Infrastructure;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;

namespace Blockchain.Hosting.Http;

/// <summary>Gives an outcome to every problem that answers a POST, including those of guards and error pages. Unlike
/// <c>CustomizeProblemDetails</c>, it runs whatever the request's <c>Accept</c> header says.</summary>
internal sealed class OutcomeProblems(IProblemDetailsWriter writer) : IProblemDetailsService
{
    public ValueTask WriteAsync(ProblemDetailsContext context)
    {
        AddOutcome(context.ProblemDetails, context.HttpContext);
        return writer.WriteAsync(context);
    }

    private static void AddOutcome(ProblemDetails problem, HttpContext http)
    {
        if (!HttpMethods.IsPost(http.Request.Method))
        {
            return;
        }

        // A handler that has thrown may have written first, whichever status its error gets.
        bool hasThrown = http.Features.Get<IExceptionHandlerFeature>()?.Error is not (null or BadHttpRequestException);
        WriteOutcome outcome =
            hasThrown ? WriteOutcome.Unknown : WriteOutcomes.OfResponse(problem.Status ?? 0, problem.Type, null);
        problem.Extensions.TryAdd(WriteOutcomes.Field, outcome.Name());
    }
}
