using Blockchain.Bookkeeping.Statements;
using Blockchain.Hosting.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;

namespace Blockchain.WebUi.Chains;

/// <summary>The query of an HTTP request for a statement.</summary>
/// <param name="Account">A name or number.</param>
/// <param name="Format">text, csv, json (the default), hledger or hledger-strict.</param>
public sealed record StatementRequest(
    [FromQuery(Name = "account")] string? Account, [FromQuery(Name = "from")] string? From,
    [FromQuery(Name = "to")] string? To, [FromQuery(Name = "format")] string? Format)
{
    /// <summary>The time zone of the dates; null for UTC.</summary>
    [FromQuery(Name = "tz")]
    public string? TimeZone { get; init; }

    /// <summary>Validates the query and answers it.</summary>
    /// <param name="read">Reads the statement; null if there is no such account.</param>
    public Task<IResult> AnswerAsync(HttpContext http, Func<Period, Task<StatementBuilder?>> read) =>
        new StatementQuery(From, To, Format, TimeZone).AnswerAsync(http.Request.ToApi(), read).ToResultAsync();
}
