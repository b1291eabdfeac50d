using System.Text.Json.Serialization;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Tracing;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Pages;
using Blockchain.WebUi.Feed;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.WebUi.Processes;

/// <summary>What the page may do.</summary>
/// <param name="CanPause">Whether processes can be paused.</param>
/// <param name="Processes">The processes that it may steer.</param>
public sealed record OwnProcessesDto(bool CanPause, ProcessDto[] Processes, PaymentOutcomeDto LastPayment);

/// <summary>How a payment has ended.</summary>
/// <param name="Number">Counts the payments that have ended; 0 before the first.</param>
public sealed record PaymentOutcomeDto(int Number, string Text, bool HasFailed);

/// <summary>A process that the page may steer.</summary>
/// <param name="Number">Its number, 0 for the bank.</param>
public sealed record ProcessDto(
    string Name,
    int Number,
    [property: JsonConverter(typeof(JsonStringEnumConverter<ProcessState>))] ProcessState State)
{
    /// <inheritdoc cref="OwnProcess.CanStop"/>
    public bool CanStop { get; init; } = true;
}

/// <summary>A payment that a client is to make.</summary>
/// <param name="To">The account paid.</param>
/// <param name="Amount">The amount, with a point before the cents.</param>
public sealed record PaymentDto(int To, string Amount, string Memo);

/// <summary>What came of an action, in words.</summary>
/// <param name="Text">One sentence.</param>
public sealed record OutcomeDto(string Text);

/// <summary>Paying, killing, pausing and starting, of own processes only.</summary>
/// <param name="feed">Hears who stands still, which nobody else can tell.</param>
internal sealed class ProcessEndpoints(IOwnProcesses own, StepLog feed, TimeProvider time)
{
    private readonly Lock _gate = new();
    private volatile PaymentOutcomeDto _lastPayment = new(0, string.Empty, HasFailed: false);

    /// <summary>Adds them.</summary>
    /// <param name="guard">Lets in only who has the key.</param>
    public void Map(IEndpointRouteBuilder app, RequestGuard guard)
    {
        RouteGroupBuilder actions = app.MapGroup("/api/processes").AddEndpointFilter(guard.DemandKeyAsync);
        actions.MapGet("/", () => TypedResults.Ok(new OwnProcessesDto(
            own.CanPause,
            [.. own.All.Select(one => new ProcessDto(one.Name, one.Number, one.State) { CanStop = one.CanStop })],
            _lastPayment)));
        actions.MapPost("/{name}/pay", Pay);
        actions.MapPost("/{name}/kill", (string name) => ActAsync(name, own.KillAsync));
        actions.MapPost("/{name}/pause", (string name) => SignalAsync(name, PauseAsync));
        actions.MapPost("/{name}/resume", (string name) => SignalAsync(name, ResumeAsync));
        actions.MapPost("/{name}/start", StartAsync);
    }

    // A payment waits while the bank is down, and a few open requests would take all of a browser's connections.
    private IResult Pay(string name, PaymentDto payment)
    {
        AmountFault fault = Money.Parse(payment.Amount, out Money amount);
        if (fault != AmountFault.None)
        {
            return Problems.BadRequest($"{Money.Describe(fault)}.");
        }

        // A line of its own would be a command of its own.
        string memo = payment.Memo ?? string.Empty;
        if (memo.Any(char.IsControl))
        {
            return Problems.BadRequest("a memo must be plain text on one line.");
        }

        if (Find(name) is null)
        {
            return NotOwn(name);
        }

        _ = ReportAsync(own.PayAsync(name, payment.To, amount.ToString(), memo, CancellationToken.None));
        return TypedResults.StatusCode(StatusCodes.Status202Accepted);
    }

    private async Task ReportAsync(Task<string> payment)
    {
        await ((Task)payment).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        string text = payment.IsCompletedSuccessfully ? await payment
            : payment.Exception?.InnerException?.Message ?? "The payment was interrupted.";
        lock (_gate)
        {
            _lastPayment = new(_lastPayment.Number + 1, text, HasFailed: !payment.IsCompletedSuccessfully);
        }
    }

    private async Task<IResult> StartAsync(string name, CancellationToken cancel)
    {
        if (!ClientName.IsValid(name))
        {
            return Problems.BadRequest($"{ClientName.Rule}.");
        }

        await own.StartAsync(name, cancel);
        return TypedResults.NoContent();
    }

    private async Task<IResult> ActAsync(string name, Func<string, Task> act)
    {
        if (Find(name) is not { } process)
        {
            return NotOwn(name);
        }

        if (!process.CanStop)
        {
            return Problems.BadRequest($"{name} runs in the web UI's own process and cannot be paused or killed.");
        }

        await act(name);
        return TypedResults.NoContent();
    }

    private async Task<IResult> SignalAsync(string name, Func<string, Task> signal) => own.CanPause
        ? await ActAsync(name, signal)
        : Problems.BadRequest("processes cannot be paused or resumed on this operating system.");

    private async Task PauseAsync(string name)
    {
        await own.PauseAsync(name);
        feed.Add(TraceJson.Write(new TraceEvent.Stopped(NowMs, Find(name)!.Number, IsPaused: true)));
    }

    private async Task ResumeAsync(string name)
    {
        feed.Add(TraceJson.Write(new TraceEvent.Started(NowMs, Find(name)!.Number, name, 0)));
        await own.ResumeAsync(name);
    }

    private double NowMs => time.GetUtcNow().ToUnixTimeMilliseconds();

    private OwnProcess? Find(string name) => own.All.FirstOrDefault(one => one.Name == name);

    private static IResult NotOwn(string name) =>
        Problems.NotFound($"{name} was not started by this web UI and cannot be controlled from it.");
}
