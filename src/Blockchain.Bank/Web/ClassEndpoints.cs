using System.Net;
using Blockchain.Bank.Store;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Bank.Web;

/// <summary>The web listener's routes for a class: what a phone polls and reports, and the join code.</summary>
/// <param name="classSize">How many people may type the code at once from one address.</param>
internal sealed class ClassEndpoints(Classroom classroom, Invitation invitation, int classSize) : IDisposable
{
    public const int SpareAttempts = 20;

    // The code has 30 bits. In two hours, all callers together get about one chance in 20,000 to guess it.
    private readonly CallerLimit _each = new(SpareAttempts + (2 * classSize), TimeSpan.FromSeconds(1));
    private readonly CallerLimit _all = new(4 * (SpareAttempts + classSize), TimeSpan.FromMilliseconds(200));

    public void Map(IEndpointRouteBuilder app)
    {
        app.MapGet(ClassRoutes.Board, IResult (HttpContext context, long? vote, int? choice, int delayMs = 0) =>
            classroom.Attend(PartyGuard.KeyOf(context), delayMs, vote, choice) is { } board
                ? TypedResults.Ok(board)
                : TypedResults.NoContent());
        app.MapPost(ClassRoutes.Steps, Report);
        app.MapPost(ClassRoutes.Code, Redeem);
    }

    public void Dispose()
    {
        _each.Dispose();
        _all.Dispose();
    }

    private IResult Report(StepBatch batch, HttpContext context)
    {
        if (classroom.FindOnStage(PartyGuard.KeyOf(context)) is not { } student)
        {
            return Problems.Of(
                StatusCodes.Status403Forbidden, ProblemTypes.Prefix + "forbidden", "Forbidden",
                "only students on the stage report their steps.");
        }

        if (!batch.Fits())
        {
            return Problems.BadRequest(
                $"a report has 1 to {StepBatch.MaxLines} steps, and at most {StepBatch.MaxLength} characters.");
        }

        return classroom.TryHold(student, batch) ? TypedResults.NoContent() : Problems.Of(
            StatusCodes.Status429TooManyRequests, ProblemTypes.Prefix + "too-many-requests", "Too many requests",
            "the projector has not collected your earlier steps yet.");
    }

    private IResult Redeem(TypedCode typed, HttpContext context)
    {
        if (classroom.Plan is not { } plan || invitation.Find() is not { } link)
        {
            return Problems.NotFound("no class is in progress at this address.");
        }

        if (!_each.Allows(context.Connection.RemoteIpAddress) || !_all.Allows(IPAddress.Any))
        {
            context.Response.Headers.RetryAfter = "10";
            return Problems.Of(
                StatusCodes.Status429TooManyRequests, ProblemTypes.Prefix + "too-many-requests", "Too many requests",
                "too many codes were tried from this network. Try again in a moment, or scan the QR code.");
        }

        if (typed.Code is null)
        {
            return Problems.BadRequest("the body lacks 'code'.");
        }

        string code = string.Concat(typed.Code.Where(each => each != '-' && !char.IsWhiteSpace(each)));
        return PartyGuard.IsSame(code.ToUpperInvariant(), plan.Code)
            ? TypedResults.Ok(new CodeAnswer(link.Fragment))
            : Problems.Of(
                StatusCodes.Status403Forbidden, ProblemTypes.Prefix + "forbidden", "Wrong code",
                "that is not the code on the projector.");
    }
}
