using System.Text.Json;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Primitives;

namespace Blockchain.Hosting.Http;

/// <summary>Runs portable handlers in ASP.NET Core.</summary>
public static class ApiAdapter
{
    public static ApiRequest ToApi(this HttpRequest request) => new Request(request);

    public static IResult ToResult(this ApiResponse response) =>
        response.Body is ProblemDto ? response.ToProblemResult() : new Result(response);

    public static async Task<IResult> ToResultAsync(this Task<ApiResponse> response) => (await response).ToResult();

    public static ProblemHttpResult ToProblemResult(this ApiResponse response)
    {
        ProblemDto problem = (ProblemDto)response.Body!;
        ProblemHttpResult result = Problems.Of(response.Status, problem.Type!, problem.Title!, problem.Detail!);
        if (problem.Summary is { } summary)
        {
            result.ProblemDetails.Extensions["summary"] = summary;
        }

        if (problem.Advice is { } advice)
        {
            result.ProblemDetails.Extensions["advice"] = advice;
        }

        if (problem.Outcome is { } outcome)
        {
            result.ProblemDetails.Extensions[WriteOutcomes.Field] = outcome;
        }

        if (problem.LocalCopy)
        {
            result.ProblemDetails.Extensions["localCopy"] = true;
        }

        if (problem.Incomplete)
        {
            result.ProblemDetails.Extensions["incomplete"] = true;
        }

        return result;
    }

    private sealed class Request(HttpRequest request) : ApiRequest
    {
        public override IEnumerable<KeyValuePair<string, StringValues>> Query => request.Query;

        public override IEnumerable<KeyValuePair<string, StringValues>> Headers => request.Headers;

        public override bool IsJson => request.HasJsonContentType() || request.ContentLength == 0;

        public override CancellationToken Aborted => request.HttpContext.RequestAborted;

        public override ValueTask<JsonElement> ReadJsonAsync(int? maxBytes = null)
        {
            Limit(maxBytes);
            return request.ReadFromJsonAsync<JsonElement>(Aborted);
        }

        public override async Task<byte[]> ReadBytesAsync(int maxBytes)
        {
            Limit(maxBytes);
            using MemoryStream content = new();
            await request.Body.CopyToAsync(content, Aborted);
            return content.ToArray();
        }

        private void Limit(int? maxBytes)
        {
            if (maxBytes is not null)
            {
                request.HttpContext.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize =
                    maxBytes;
            }
        }
    }

    private sealed class Result(ApiResponse response) : IResult
    {
        public Task ExecuteAsync(HttpContext http)
        {
            http.Response.StatusCode = response.Status;
            foreach ((string name, string value) in response.Headers)
            {
                http.Response.Headers[name] = value;
            }

            JsonOptions json = http.RequestServices.GetRequiredService<IOptions<JsonOptions>>().Value;
            return response.Body switch
            {
                null => Task.CompletedTask,
                byte[] bytes => TypedResults.Bytes(bytes, response.ContentType).ExecuteAsync(http),
                string text => TypedResults.Text(text, response.ContentType).ExecuteAsync(http),
                var value => WriteJsonAsync(http.Response, value, json.SerializerOptions),
            };
        }

        // With its length known, a response is one write and not two chunks.
        private static async Task WriteJsonAsync(HttpResponse http, object value, JsonSerializerOptions options)
        {
            byte[] body = JsonSerializer.SerializeToUtf8Bytes(value, options.GetTypeInfo(value.GetType()));
            (http.ContentType, http.ContentLength) = ("application/json; charset=utf-8", body.Length);
            await http.BodyWriter.WriteAsync(body);
        }
    }
}
