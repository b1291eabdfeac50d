using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using Blockchain.Bank.Service;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Tracing;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Loop;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Bank.Web;

/// <summary>What happens at the bank, for whoever wants to follow it.</summary>
internal static class EventEndpoints
{
    /// <summary>Adds the routes.</summary>
    public static void MapEvents(this IEndpointRouteBuilder app)
    {
        app.MapGet(SharedRoutes.Events, Events).WithName("streamEvents")
            .WithSummary("Streams events as server-sent events.").ProducesEvents();
        app.MapGet(SharedRoutes.Steps, Steps).WithName("streamSteps")
            .WithSummary("Streams each protocol step as server-sent events.").ProducesEvents();
    }

    private static IResult Steps(BankService service, CancellationToken cancel) =>
        service.Steps.Follow(() => DescribeAsync(service, cancel), cancel);

    // Who begins to listen in the middle of a view must know who its members are.
    private static async Task<IReadOnlyList<TraceEvent>> DescribeAsync(BankService service, CancellationToken cancel)
    {
        (ViewInfo? view, long blocks, double timeMs) = await service.ReadAsync(
            bank => (bank.StandingView, bank.Ledger.Count, service.Steps.NowMs), cancel);
        TraceEvent.Started bank = new(timeMs, Limits.Bank, "bank", Clock: 0) { LastBlock = blocks - 1 };
        return view is null
            ? [bank]
            : [bank, new TraceEvent.Standing(timeMs, view.Epoch, [.. view.Members.Select(member => member.Id)])];
    }

    private static IResult Events(BankService service, CancellationToken cancel) =>
        service.Events.Subscribe() is { } listener
        ? EventStream.Of(ReadAsync(service, listener, cancel))
        : Problems.Unavailable(
            $"{Broadcast<BankEvent>.MaxListeners} subscribers are already connected, which is the limit. Try again "
                + "later.");

    // The first event comes at once, so that a listener knows from which block on it hears everything.
    private static async IAsyncEnumerable<SseItem<string>> ReadAsync(
        BankService service, Broadcast<BankEvent>.Listener listener, [EnumeratorCancellation] CancellationToken cancel)
    {
        using (listener)
        {
            long count = await service.ReadAsync(static bank => bank.DurableCount, cancel);
            yield return Item("listening", ("index", count - 1));
            await foreach (BankEvent happened in listener.Reader.ReadAllAsync(cancel))
            {
                yield return Describe(happened);
            }
        }
    }

    private static SseItem<string> Describe(BankEvent happened) => happened switch
    {
        BankEvent.Ordered ordered => Item(
            "ordered",
            ("index", ordered.FirstIndex),
            ("clock", ordered.Token.Clock),
            ("client", ordered.Token.Client),
            ("count", ordered.Outcomes.Count)),
        BankEvent.Durable durable => Item("durable", ("index", durable.Index), ("hash", durable.Hash.ToString())),
        BankEvent.Refused refused => Item(
            "refused",
            ("clock", refused.Token.Clock),
            ("client", refused.Client),
            ("reason", refused.Reason.ToString())),
        BankEvent.ViewMade made => Item(
            "view", ("epoch", made.View.Epoch), ("index", made.View.Index), ("cause", made.Cause)),
        BankEvent.Restored restored => Item(
            "restored", ("client", restored.Client), ("index", restored.From), ("count", restored.Count)),
        BankEvent.BlocksRefused refused => Item(
            "blocks-refused", ("client", refused.Client), ("index", refused.Index), ("explanation", refused.Reason)),
        BankEvent.Awaiting awaiting => Item("awaiting", ("accounts", awaiting.Accounts)),
        BankEvent.Unheard unheard => Item("unheard", ("accounts", unheard.Accounts)),
        BankEvent.Stalled stalled => Item("stalled", ("client", stalled.Client), ("epoch", stalled.Epoch)),
        BankEvent.ClockWarning warning => Item("clock", ("explanation", warning.Explanation)),
        BankEvent.Alarm alarm => Item("alarm", ("client", alarm.Client), ("explanation", alarm.Evidence.Explanation)),
        _ => throw new InvariantException("the events of the bank are closed"),
    };

    private static SseItem<string> Item(string kind, params ReadOnlySpan<(string Name, object? Value)> fields) =>
        new(EventJson.Write(fields), kind);
}
