using Blockchain.Host.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;

namespace Blockchain.Host.Statements;

/// <summary>The query of an HTTP request for a statement.</summary>
/// <param name="Account">A name or number.</param>
/// <param name="Format">text, csv, json (the default) or hledger.</param>
public sealed record StatementRequest(
    [FromQuery(Name = "account")] string? Account, [FromQuery(Name = "from")] string? From,
    [FromQuery(Name = "to")] string? To, [FromQuery(Name = "format")] string? Format)
{
    private static readonly string[] Names = ["account", "from", "to", "format", "tz"];

    /// <summary>The time zone of the dates; null for UTC.</summary>
    [FromQuery(Name = "tz")]
    public string? TimeZone { get; init; }

    /// <summary>Validates the query and answers it.</summary>
    /// <param name="read">Reads the statement; null if there is no such account.</param>
    public async Task<IResult> AnswerAsync(HttpContext http, Func<Period, Task<StatementBuilder?>> read)
    {
        if (http.Request.Query.Keys.Except(Names, StringComparer.OrdinalIgnoreCase).Any())
        {
            return Problems.BadRequest($"the only parameters are {string.Join(", ", Names)}.");
        }

        Period period;
        StatementFormat format;
        try
        {
            (period, format) = (Period.Parse(From, To, TimeZone), StatementFormat.Parse(Format ?? "json"));
        }
        catch (FormatException error)
        {
            return Problems.BadRequest(error.Message);
        }

        if (await read(period) is not { } statement)
        {
            return Problems.NotFound("there is no such account.");
        }

        Statement document = statement.Build();
        http.Response.Headers["Statement-Final"] = document.Final ? "true" : "false";
        return TypedResults.Text(format.Render(document), format.ContentType);
    }
}
