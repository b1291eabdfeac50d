using Blockchain.Client.Application;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Loop;
using Microsoft.Extensions.Logging;

namespace Blockchain.Client.Api;

/// <summary>Runs the operation of an HTTP request.</summary>
internal static partial class Admission
{
    /// <summary>Marks a response in any format, as "stale" or "incomplete".</summary>
    public const string CopyHeader = "Local-Copy";

    /// <summary>Waits for what it needs, and marks a response that rests on a copy that is not current.</summary>
    public static async Task<ApiResponse> AnswerAsync(
        this ClientApplication app, Requirement requirement, ApiRequest request, Func<Operation, Task<ApiResponse>> run)
    {
        WriteAttempt attempt = new() { Advice = OrderAdvice.Single };
        ApiResponse response = await RunAsync(app, requirement, request, attempt, run);
        return requirement.Submits ? response.WithOutcome(attempt.Outcome) : response;
    }

    private static async Task<ApiResponse> RunAsync(
        ClientApplication app, Requirement requirement, ApiRequest request, WriteAttempt attempt,
        Func<Operation, Task<ApiResponse>> run)
    {
        try
        {
            Rejection? unready = await app.Wait().ReadyAsync(requirement.Needs, request.Aborted);
            Caller caller = new(null, unready, request.Aborted) { Attempt = attempt };
            (ApiResponse response, CopyState copy) =
                await app.RunAsync(requirement, caller, run, static rejection => rejection.ToProblem());
            return Mark(response, copy);
        }
        catch (OperationCanceledException) when (requirement.Submits && !request.Aborted.IsCancellationRequested)
        {
            return ApiResponse.Unavailable($"the client has stopped, or the request timed out. {attempt.Sentence}");
        }
        catch (Exception error)
            when (attempt.Outcome != WriteOutcome.NotApplied && !request.Aborted.IsCancellationRequested)
        {
            // No host may turn this into a refusal.
            string detail = $"{attempt.Sentence} The cause: {Failures.Explain(error).Line}";
            if (error is TimeoutException or HttpRequestException)
            {
                return ApiResponse.Unavailable(detail);
            }

            await LoopThread.ToPoolAsync();
            LogDefect(app.Logger, error);
            return ApiResponse.Problem(500, "defect", "Internal error", detail);
        }
    }

    private static ApiResponse Mark(ApiResponse response, CopyState copy)
    {
        if (copy.IsCurrent || response is not { Status: not 503, Body: { } body })
        {
            return response;
        }

        return response.WithHeader(CopyHeader, copy.IsPartial ? "incomplete" : "stale") with { Body = copy.Mark(body) };
    }

    [LoggerMessage(LogLevel.Error, "A request failed after its order was handed over", EventName = "OrderFailed")]
    private static partial void LogDefect(ILogger logger, Exception fault);
}
