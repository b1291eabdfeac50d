using Blockchain.Infrastructure.Http;
using Blockchain.Pages;
using Blockchain.WebUi.Processes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Hosting;

namespace Blockchain.WebUi.Lectures;

/// <summary>The class as the projector sees it, and the lecturer's controls.</summary>
internal sealed class LectureEndpoints(LectureService service, IHostApplicationLifetime lifetime)
{
    /// <param name="showsCode">Whether a caller may see the join code.</param>
    public void MapReadOnly(IEndpointRouteBuilder app, Func<HttpContext, bool> showsCode)
    {
        app.MapGet("/api/class", IResult (HttpContext context) => service.IsSupported
            ? TypedResults.Ok(showsCode(context) ? service.Describe() : service.Describe() with { Code = string.Empty })
            : TypedResults.NoContent());
        app.MapGet("/api/class/race", () => TypedResults.Text(
            string.Concat(service.Lecture.RaceSteps().Select(line => line + "\n")), "application/jsonl"));
    }

    /// <summary>Only the loopback server has these, and they need its access key.</summary>
    public void MapControls(IEndpointRouteBuilder app, RequestGuard guard)
    {
        RouteGroupBuilder controls = app.MapGroup("/api/class").AddEndpointFilter(guard.DemandKeyAsync)
            .AddEndpointFilter(SyncAfterAsync);
        controls.MapPost("/stage/add/{id}", (int id) => service.Lecture.SetOnStage(id, isOnStage: true));
        controls.MapPost("/stage/drop/{id}", (int id) => service.Lecture.SetOnStage(id, isOnStage: false));
        controls.MapPost("/stage/random", () => service.Lecture.DrawStage());
        controls.MapPost("/stage/clear", () => service.Lecture.ClearStage());
        controls.MapPost("/delays/clear", () => service.Lecture.ClearDelays());
        controls.MapPost("/race/stage", () => service.Lecture.StartRace(isForEveryone: false));
        controls.MapPost("/race/everyone", () => service.Lecture.StartRace(isForEveryone: true));
        controls.MapPost("/race/reveal", () => service.Lecture.RevealRace());
        controls.MapPost("/race/dismiss", () => service.Lecture.DismissRace());
        controls.MapPost("/vote/show", (Question asked) => service.Lecture.ChangeVote(votes => votes.Show(asked)));
        controls.MapPost("/vote/close", () => service.Lecture.ChangeVote(votes => votes.Close()));
        controls.MapPost("/vote/again", () => service.Lecture.ChangeVote(votes => votes.AskAgain()));
        controls.MapPost("/vote/withdraw", () => service.Lecture.ChangeVote(votes => votes.Withdraw()));
        controls.MapGet("/votes", SaveVotesAsync);
        controls.MapPost("/remove/{id}", service.RemoveAsync);
        controls.MapPost("/lock", (CancellationToken cancel) => service.SetOpenAsync(isOpen: false, cancel));
        controls.MapPost("/unlock", (CancellationToken cancel) => service.SetOpenAsync(isOpen: true, cancel));

        // It must not stop halfway because the page was closed.
        controls.MapPost("/new", async () => TypedResults.Ok(
            new OutcomeDto($"The old ledger is in {await service.StartOverAsync(lifetime.ApplicationStopping)}.")));
    }

    private async Task<IResult> SaveVotesAsync()
    {
        // The bank has the latest answers to an open vote.
        await service.SyncAsync(lifetime.ApplicationStopping);

        // Without a byte order mark, Excel would not read it as UTF-8.
        return TypedResults.Text($"\ufeff{service.Lecture.VotesAsCsv()}", "text/csv");
    }

    // The page reads the state as soon as it has the response. If it leaves, the bank's reply must still be read.
    private async ValueTask<object?> SyncAfterAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        object? result = await next(call);
        await service.SyncAsync(lifetime.ApplicationStopping);
        return result;
    }
}
