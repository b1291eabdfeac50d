using System.Text.RegularExpressions;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Loop;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging;

namespace Blockchain.Hosting.Http;

/// <summary>Turns everything that goes wrong on the way to an endpoint into ProblemDetails.</summary>
public static partial class ErrorPages
{
    /// <summary>Adds them; before everything else.</summary>
    /// <param name="known">The page for an exception that only this process has; null for others.</param>
    /// <param name="expected">What a route takes, for requests that are none of its kind; null where
    /// <see cref="PageQuery"/> says it.</param>
    public static void Use(
        WebApplication app, ILogger logger, Func<Exception?, IResult?> known, Func<HttpRequest, string?> expected)
    {
        app.UseExceptionHandler(new ExceptionHandlerOptions
        {
            ExceptionHandler = context => ExplainAsync(context, logger, known, expected),

            // A bad request or a timeout is not an error of this process, and the handler logs those that are.
            SuppressDiagnosticsCallback = static _ => true,
        });
        app.UseStatusCodePages(context => ForStatus(context.HttpContext, expected).ExecuteAsync(context.HttpContext));
    }

    private static async Task ExplainAsync(
        HttpContext context,
        ILogger logger,
        Func<Exception?, IResult?> known,
        Func<HttpRequest, string?> expected)
    {
        Exception? fault = context.Features.Get<IExceptionHandlerFeature>()?.Error;
        if (fault is ConnectionResetException)
        {
            // The caller has gone. A read on the receiving thread fails before Kestrel has aborted the request.
            context.Abort();
            return;
        }

        IResult page = known(fault) ?? fault switch
        {
            BadHttpRequestException { StatusCode: StatusCodes.Status413PayloadTooLarge } => TooLarge(context),
            BadHttpRequestException { StatusCode: StatusCodes.Status415UnsupportedMediaType } => Problems.NotJson(),
            BadHttpRequestException bad => Problems.BadRequest(Reason(bad, context.Request, expected)),
            TimeoutException or OperationCanceledException =>
                Problems.Unavailable("the request timed out. Try again later."),
            _ => Problems.Of(
                500, ProblemTypes.Prefix + "defect", "Internal error",
                "this is a bug; see the server's log."),
        };
        if (page is IStatusCodeHttpResult { StatusCode: 500 } && fault is not null)
        {
            await LoopThread.ToPoolAsync();
            LogDefect(logger, fault, context.Request.Path);
        }

        await page.ExecuteAsync(context);
    }

    private static IResult ForStatus(HttpContext context, Func<HttpRequest, string?> expected) =>
        context.Response.StatusCode switch
        {
            StatusCodes.Status404NotFound => Problems.NotFound(
                $"{context.Request.Path} was not found. GET /openapi/v1.json lists the routes."),
            StatusCodes.Status405MethodNotAllowed => Problems.Of(
                405,
                ProblemTypes.Prefix + "wrong-method",
                "Method not allowed",
                $"{context.Request.Path} does not support {context.Request.Method}."),
            StatusCodes.Status413PayloadTooLarge => TooLarge(context),
            StatusCodes.Status415UnsupportedMediaType => Problems.NotJson(),
            StatusCodes.Status400BadRequest => Problems.BadRequest(Reason(null, context.Request, expected)),
            int status => Problems.Of(
                status, ProblemTypes.Prefix + "http", "The request failed", $"the status is {status}."),
        };

    // Each process has its own limit, so the request is asked.
    private static IResult TooLarge(HttpContext context) =>
        Problems.TooLarge(context.Features.Get<IHttpMaxRequestBodySizeFeature>()?.MaxRequestBodySize);

    // What the platform says about JSON names the property and place; the message around it names types of this
    // program.
    private static string Reason(
        BadHttpRequestException? bad, HttpRequest request, Func<HttpRequest, string?> expected) =>
        bad?.InnerException switch
        {
            System.Text.Json.JsonException json when MissingFields().Match(json.Message) is { Success: true } fields =>
                $"the body lacks {fields.Value}{(json.Path is null or "$" ? null : $", at {json.Path}")}.",
            System.Text.Json.JsonException { Path: { } path } json =>
                $"the body is not the expected JSON, at {path} (line {json.LineNumber + 1}).",
            System.Text.Json.JsonException => "the body is not the expected JSON.",
            FormatFaultException fault => fault.Message + ".",

            // The platform's own message speaks of parameters of methods, so this says instead what the route takes.
            _ => (expected(request) ?? PageQuery.Explain(request.Query["from"], request.Query["limit"])
                ?? "the request cannot be read") + ".",
        };

    // The exception has the names only in its message.
    [GeneratedRegex(@"(?<=missing required properties[^']*)'\w+'(\W '\w+')*", RegexOptions.CultureInvariant)]
    private static partial Regex MissingFields();

    [LoggerMessage(Level = LogLevel.Error, Message = "A request for {Path} failed")]
    private static partial void LogDefect(ILogger logger, Exception fault, string path);
}
