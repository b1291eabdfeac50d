using System.Text;
using System.Text.Json;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Tracing;

namespace Blockchain.Infrastructure.Http;

/// <summary>
/// What happened in a run as JSON, one object a line: what <c>GET /steps</c> sends and <c>soak --trace FILE.jsonl</c>
/// writes. The simulator's README describes every field.
/// </summary>
public static class TraceJson
{
    /// <summary>Name of the format, in the first line of a file.</summary>
    public const string Format = "blockchain-steps";

    /// <summary>Changes when a reader of the format must change.</summary>
    public const int Version = 1;

    private const int ShownTransfers = 3;
    private const int ShownHashChanges = 8;

    /// <summary>The first line of a file.</summary>
    public static string Header(string command) => Write(writer =>
    {
        writer.WriteString("format", Format);
        writer.WriteNumber("version", Version);
        writer.WriteString("command", command);
    });

    /// <summary>A line.</summary>
    public static string Write(TraceEvent happened) => Write(writer => WriteFields(writer, happened));

    /// <summary>What the line says it is.</summary>
    public static string NameOf(TraceEvent happened) => happened switch
    {
        TraceEvent.Started => "hello",
        TraceEvent.Stopped => "down",
        TraceEvent.Standing => "view",
        TraceEvent.Noted => "note",
        TraceEvent.Verdict => "verdict",
        ProcessStep => "step",
        _ => throw new InvariantException($"{happened.GetType().Name} has no form in JSON"),
    };

    private static string Write(Action<Utf8JsonWriter> writeFields)
    {
        using MemoryStream stream = new();
        using (Utf8JsonWriter writer = new(stream))
        {
            writer.WriteStartObject();
            writeFields(writer);
            writer.WriteEndObject();
        }

        return Encoding.UTF8.GetString(stream.ToArray());
    }

    private static void WriteFields(Utf8JsonWriter writer, TraceEvent happened)
    {
        writer.WriteString("event", NameOf(happened));
        writer.WriteNumber("t", happened.TimeMs);
        switch (happened)
        {
            case TraceEvent.Started started:
                writer.WriteNumber("p", started.Process);
                writer.WriteString("name", started.Name);
                writer.WriteNumber("c", started.Clock);
                WriteChain(writer, started.Chain);
                if (started.LastBlock is { } index)
                {
                    writer.WriteNumber("index", index);
                }

                break;
            case TraceEvent.Stopped stopped:
                writer.WriteNumber("p", stopped.Process);
                writer.WriteString("why", stopped.IsPaused ? "paused" : "dead");
                break;
            case TraceEvent.Standing standing:
                writer.WriteNumber("epoch", standing.Epoch);
                WriteNumbers(writer, "members", standing.Members);
                break;
            case TraceEvent.Noted noted:
                writer.WriteNumber("p", noted.Process);
                writer.WriteString("text", noted.Text);
                break;
            case TraceEvent.Verdict verdict:
                writer.WriteString("violation", verdict.Violation);
                WriteDetails(writer, verdict.Details);
                break;
            case ProcessStep step:
                WriteStep(writer, step);
                break;
        }
    }

    private static void WriteStep(Utf8JsonWriter writer, ProcessStep step)
    {
        writer.WriteNumber("p", step.Process);
        if (step is ClientStep { ClockBefore: var before, Clock: var clock, Epoch: var epoch })
        {
            writer.WriteNumber("c0", before);
            writer.WriteNumber("c", clock);
            writer.WriteNumber("e", epoch);
        }

        writer.WritePropertyName("in");
        if (step.In is null)
        {
            writer.WriteNullValue();
        }
        else
        {
            WriteMessage(writer, step.In);
        }

        WriteList(writer, "out", step.Out, WriteMessage);
        if (step is ClientStep client)
        {
            WriteList(writer, "tell", client.Told, WriteTold);
            WriteDelivered(writer, client);
            WriteExclusion(writer, client);
            WriteNode(writer, client.Node);
            WriteChain(writer, client.Chain);
            if (client.Vector.Count > 0)
            {
                WriteNumbers(writer, "v", client.Vector);
            }
        }
        else if (step is BankStep bank)
        {
            WriteList(writer, "tell", bank.Told, WriteTold);
        }
    }

    // Usually a step delivers exactly the peer's message that it receives. A rejected one leaves the clock alone.
    private static void WriteDelivered(Utf8JsonWriter writer, ClientStep step)
    {
        TracedMessage[] delivered =
            [.. step.Delivered.Where(each => each.Clock > each.ClockBefore).Select(each => each.Message)];
        TracedMessage[] received = step.In is { Seq: > 0 } message ? [message with { IsRelayed = false }] : [];
        if (step.Node is null && !delivered.SequenceEqual(received))
        {
            WriteList(writer, "delivered", delivered, WriteMessage);
        }
    }

    private static void WriteDetails(Utf8JsonWriter writer, ViolationDetails? details)
    {
        if (details is null)
        {
            return;
        }

        writer.WriteString("code", details.Code);
        writer.WriteString("detail", details.Detail);
        WriteList(writer, "tokens", details.Tokens, WriteToken);
        WriteUnlessZero(writer, "client", details.Client ?? 0);
        if (details.Block is { } block)
        {
            writer.WriteNumber("block", block);
        }
    }

    private static void WriteHashChange(Utf8JsonWriter writer, HashChange change)
    {
        writer.WriteStartObject();
        writer.WriteString("before", change.Before.Short);
        writer.WriteString("after", change.After.Short);
        writer.WriteEndObject();
    }

    private static void WriteChain(Utf8JsonWriter writer, IReadOnlyList<ChainLink> chain)
    {
        if (chain.Count > 0)
        {
            WriteList(writer, "chain", chain, WriteLink);
        }
    }

    private static void WriteLink(Utf8JsonWriter writer, ChainLink link)
    {
        writer.WriteStartObject();
        writer.WriteNumber("index", link.Index);
        writer.WriteString("hash", link.Hash.Short);
        if (link.Token is { } token)
        {
            WriteToken(writer, "token", token);
        }

        if (link.IsProvisional)
        {
            writer.WriteBoolean("provisional", true);
        }

        writer.WriteEndObject();
    }

    private static void WriteNode(Utf8JsonWriter writer, NodeOutput? node)
    {
        if (node is not null)
        {
            writer.WriteStartObject("node");
            writer.WriteString("input", node.Input);
            writer.WriteString("note", node.Note);
            WriteList(writer, "stderr", node.Stderr, static (writer, line) => writer.WriteStringValue(line));
            writer.WriteEndObject();
        }
    }

    private static void WriteMessage(Utf8JsonWriter writer, TracedMessage message)
    {
        writer.WriteStartObject();
        writer.WriteString("m", message.Name);
        writer.WriteNumber("from", message.From);
        writer.WriteNumber("to", message.To);
        WriteUnlessZero(writer, "e", message.Epoch);
        WriteUnlessZero(writer, "seq", message.Seq);
        WriteUnlessZero(writer, "c", message.Clock);
        WriteToken(writer, "token", message.Token);
        if (message.IsRelayed)
        {
            writer.WriteBoolean("relayed", true);
        }

        if (message.IsLost)
        {
            writer.WriteBoolean("lost", true);
        }

        if (message.IsSentAhead)
        {
            writer.WriteBoolean("ahead", true);
        }

        if (message.Reason is { } reason)
        {
            writer.WriteString("reason", reason.ToString());
        }

        writer.WriteEndObject();
    }

    private static void WriteExclusion(Utf8JsonWriter writer, ClientStep step)
    {
        writer.WriteBoolean("inside", step.IsInside);
        WriteList(writer, "queue", step.Queue, (_, entry) =>
        {
            writer.WriteStartObject();
            writer.WriteNumber("c", entry.Token.Clock);
            writer.WriteNumber("p", entry.Token.Client);
            writer.WriteNumber("heard", entry.Heard);
            writer.WriteNumber("needed", entry.Needed);
            writer.WriteEndObject();
        });
        if (step.Own is { } own && !step.IsInside)
        {
            writer.WriteStartObject("why");
            WriteToken(writer, "token", own);
            if (step.Queue[0].Token != own)
            {
                WriteToken(writer, "ahead", step.Queue[0].Token);
            }

            WriteNumbers(writer, "unheard", step.Unheard);
            writer.WriteEndObject();
        }
    }

    private static void WriteTold(Utf8JsonWriter writer, ClientEvent told)
    {
        switch (told)
        {
            case ClientEvent.Requested requested:
                WriteToldHead(writer, "requested", requested.Token);
                WriteTransfers(writer, requested.Transfers);
                break;
            case ClientEvent.Entered entered:
                WriteToldHead(writer, "entered", entered.Token);
                break;
            case ClientEvent.Left left:
                WriteToldHead(writer, "left", left.Token);
                break;
            case ClientEvent.Released released:
                WriteToldHead(writer, "left", released.Token);
                break;
            case ClientEvent.Reordered late:
                WriteToldHead(writer, "reordered", late.Token);
                writer.WriteNumber("index", late.Index);
                writer.WriteNumber("count", late.Rehashed.Count);
                WriteList(writer, "rehashed", late.Rehashed.Take(ShownHashChanges), WriteHashChange);
                break;
            case ClientEvent.Settled settled:
                WriteToldHead(writer, "settled", settled.Block.Key.Token);
                writer.WriteNumber("index", settled.Index);
                writer.WriteString("hash", settled.Hash.Short);
                writer.WriteString("status", settled.Block.Outcome.Status());
                WriteTransfers(writer, [settled.Block.Transfer]);
                break;
            case ClientEvent.Installed installed:
                WriteView(writer, installed.View.Epoch, installed.View.Members.Select(member => member.Id));
                break;
        }

        writer.WriteEndObject();
    }

    private static void WriteTold(Utf8JsonWriter writer, BankEvent told)
    {
        switch (told)
        {
            case BankEvent.Ordered ordered:
                WriteToldHead(writer, "ordered", ordered.Token);
                writer.WriteNumber("index", ordered.FirstIndex);
                writer.WriteNumber("count", ordered.Outcomes.Count);
                writer.WriteNumber("aborted", ordered.Outcomes.Count(outcome => outcome != Outcome.Success));
                break;
            case BankEvent.ViewMade made:
                WriteView(writer, made.View.Epoch, made.View.Members.Select(member => member.Id));
                writer.WriteString("cause", made.Cause);
                writer.WriteNumber("index", made.View.Index);
                break;
        }

        writer.WriteEndObject();
    }

    private static void WriteToldHead(Utf8JsonWriter writer, string kind, Token token)
    {
        writer.WriteStartObject();
        writer.WriteString("k", kind);
        WriteToken(writer, "token", token);
    }

    private static void WriteView(Utf8JsonWriter writer, int epoch, IEnumerable<int> members)
    {
        writer.WriteStartObject();
        writer.WriteString("k", "view");
        writer.WriteNumber("epoch", epoch);
        WriteNumbers(writer, "members", members);
    }

    private static void WriteTransfers(Utf8JsonWriter writer, IReadOnlyList<Transfer> transfers)
    {
        writer.WriteNumber("count", transfers.Count);
        WriteList(writer, "pays", transfers.Take(ShownTransfers), (_, transfer) =>
        {
            writer.WriteStartObject();
            writer.WriteNumber("to", transfer.To);
            writer.WriteString("amount", transfer.Amount.ToString());
            if (transfer.Memo.Length > 0)
            {
                writer.WriteString("memo", transfer.Memo);
            }

            writer.WriteEndObject();
        });
    }

    private static void WriteToken(Utf8JsonWriter writer, string name, Token token)
    {
        writer.WritePropertyName(name);
        WriteToken(writer, token);
    }

    private static void WriteToken(Utf8JsonWriter writer, Token token)
    {
        writer.WriteStartObject();
        writer.WriteNumber("c", token.Clock);
        writer.WriteNumber("p", token.Client);
        writer.WriteEndObject();
    }

    private static void WriteUnlessZero(Utf8JsonWriter writer, string name, long value)
    {
        if (value != 0)
        {
            writer.WriteNumber(name, value);
        }
    }

    private static void WriteNumbers(Utf8JsonWriter writer, string name, IEnumerable<int> numbers) =>
        WriteList(writer, name, numbers, static (writer, number) => writer.WriteNumberValue(number));

    private static void WriteList<T>(
        Utf8JsonWriter writer, string name, IEnumerable<T> items, Action<Utf8JsonWriter, T> write)
    {
        writer.WriteStartArray(name);
        foreach (T item in items)
        {
            write(writer, item);
        }

        writer.WriteEndArray();
    }
}
