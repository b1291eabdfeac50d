using System.Text.Json.Nodes;
using Blockchain.Core.Exclusion;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Tracing;
using Blockchain.Lab.Schedules;

namespace Blockchain.Lab.Pictures;

/// <summary>A schedule as the steps that the live picture draws. It shows only what the node reported: the lab
/// cannot see its queue.</summary>
internal static class Film
{
    private const int StepMs = 100;

    /// <summary>Makes it.</summary>
    /// <param name="violation">The broken rule; null for a run that passed.</param>
    public static IEnumerable<TraceEvent> Of(Trial trial, string? violation)
    {
        int[] clients = [.. Enumerable.Range(1, trial.Count)];
        foreach (int client in clients)
        {
            yield return new TraceEvent.Started(0, client, $"client {client}", 0);
        }

        yield return new TraceEvent.Standing(0, 1, clients);
        Excerpt? excerpt = Excerpt.Of(trial);
        Step[] steps = [.. trial.Steps.Take(excerpt?.Length ?? trial.Steps.Count)];
        Dictionary<Sent, int> places = [];
        foreach (Sent sent in steps.SelectMany(step => step.Out))
        {
            places[sent] = 1 + places.Keys.Count(other => other.From == sent.From && other.To == sent.To);
        }

        double now = 0;
        foreach (Step step in steps)
        {
            now += StepMs;
            if (step.Kind == EventKind.Crash)
            {
                yield return new TraceEvent.Stopped(now, step.Client, IsPaused: false);
            }
            else if (step.Kind == EventKind.Lose)
            {
                yield return new TraceEvent.Noted(now, step.Client, step.What);
            }
            else
            {
                yield return Draw(step, now, sent => new TracedMessage(
                    (trial.Branches is null ? sent.Message!.Kind : sent.Name).ToUpperInvariant(), sent.From, sent.To,
                    sent.About)
                {
                    Epoch = 1,
                    Seq = places[sent],
                    Clock = sent.Message!.Clock ?? 0,
                    IsLost = sent.IsSurplus || (trial.Level.HasLoss && sent.IsLost),
                });
            }
        }

        yield return new TraceEvent.Verdict(
            now + StepMs, violation is null ? null : $"{violation} {excerpt?.Sequel}".TrimEnd());
    }

    /// <summary>At a snapshot level, adds to a trace's first line when each client records, and when the money is sent
    /// that crosses each cut.</summary>
    public static string AddCuts(Trial trial, string header)
    {
        if (trial.Branches is null)
        {
            return header;
        }

        JsonNode root = JsonNode.Parse(header)!;
        root["snapshots"] = new JsonArray([.. trial.Cuts.Select(cut => new JsonObject
        {
            ["id"] = cut.Id,
            ["records"] = new JsonArray([.. cut.Records.Select(record => Moment(record.Key, record.Value.Step))]),
            ["crossing"] = new JsonArray([.. cut.Crossing.Select(sent => Moment(sent.From, sent.Step))]),
        })]);
        return root.ToJsonString();

        static JsonObject Moment(int client, int step) => new() { ["p"] = client, ["t"] = step * StepMs };
    }

    private static ClientStep Draw(Step step, double now, Func<Sent, TracedMessage> message) =>
        new(
            now,
            step.Client,
            step.Got?.Message is null ? null : message(step.Got),
            [.. step.Out.Select(message)],
            [.. Tell(step, step.Token ?? new Token(0, step.Client))])
        {
            ClockBefore = step.ClockBefore,
            Clock = step.Clock,
            Epoch = 1,
            IsInside = step.IsInside,
            Queue = step.HasRequest ? [new QueueEntry(step.Token ?? new Token(0, step.Client), [], 0, 0)] : [],
            Node = new NodeOutput(
                string.Join("; ", [step.What, .. step.Snapshot]), step.Note,
                step.Lives[^1].Answer.FinalStderr ?? step.Stderr),
        };

    private static IEnumerable<ClientEvent> Tell(Step step, Token token)
    {
        if (step.Kind == EventKind.Want)
        {
            yield return new ClientEvent.Requested(token, []);
        }

        if (step.IsEntry)
        {
            yield return new ClientEvent.Entered(token);
        }

        if (step.Kind == EventKind.Leave)
        {
            yield return new ClientEvent.Left(token);
        }
    }
}
