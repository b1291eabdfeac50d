using Blockchain.Infrastructure.Http;

namespace Blockchain.Bookkeeping.Statements;

/// <summary>Validates and answers a request for a statement.</summary>
public sealed record StatementQuery(string? From, string? To, string? Format, string? TimeZone)
{
    private static readonly string[] Names = ["account", "from", "to", "format", "tz"];

    /// <param name="read">Reads the statement; null if there is no such account.</param>
    /// <param name="mark">Adds what the caller knows about its source.</param>
    public async Task<ApiResponse> AnswerAsync(
        ApiRequest request, Func<Period, Task<StatementBuilder?>> read, Func<Statement, Statement>? mark = null)
    {
        if (request.Query.Select(pair => pair.Key).Except(Names, StringComparer.OrdinalIgnoreCase).Any())
        {
            return ApiResponse.BadRequest($"the only parameters are {string.Join(", ", Names)}.");
        }

        Period period;
        StatementFormat format;
        try
        {
            (period, format) = (Period.Parse(From, To, TimeZone), StatementFormat.Parse(Format ?? "json"));
        }
        catch (FormatException error)
        {
            return ApiResponse.BadRequest(error.Message);
        }

        if (await read(period) is not { } statement)
        {
            return ApiResponse.NotFound("there is no such account.");
        }

        Statement document = statement.Build();
        return ApiResponse.Ok(format.Render(mark?.Invoke(document) ?? document), format.ContentType)
            .WithHeader("Statement-Final", document.Final ? "true" : "false");
    }
}
