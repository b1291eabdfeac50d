using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Blockchain.Core.Bytes;

namespace Blockchain.Lab.Programs;

/// <summary>A message as a student's program sends it.</summary>
/// <param name="Clock">Its "clock"; null when it has none.</param>
/// <param name="Fields">All its other fields, as they stand in what the receiver is given.</param>
internal sealed record Message(int To, string Kind, long? Clock, string Fields)
{
    /// <summary>Its kind, and then its other text fields with their paths, any of which may name the message.</summary>
    public IReadOnlyList<string> Labels { get; init; } = [];

    /// <summary>Its "id", by which a diagram tells the markers of two snapshots apart.</summary>
    public long? Id { get; init; }

    /// <summary>Whether another message says the same to the same client.</summary>
    public bool IsCopyOf(Message? other) => To == other?.To && Fields == other.Fields;
}

/// <summary>What a program answered to one line.</summary>
/// <param name="Enter">Whether it says that it is inside.</param>
/// <param name="Note">What it wants to see in the diagram.</param>
/// <param name="Chain">Its "chain", written so that equal values have the same text.</param>
/// <param name="Fault">What is wrong with the answer; null when it is one.</param>
internal sealed record Answer(
    IReadOnlyList<Message> Send, bool Enter, string? Note, string? Chain, string Line, string? Fault = null)
{
    /// <summary>Advice for errors that debug output may have caused by looking like a response.</summary>
    public const string LookalikeHint =
        "Write debug output to standard error: on standard output, even a printed {} counts as a response.";

    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false };

    /// <summary>The end of the standard error of a program that exited or hung instead of responding.</summary>
    public IReadOnlyList<string>? FinalStderr { get; init; }

    /// <summary>The snapshot for which it records its state in this step.</summary>
    public long? Record { get; init; }

    /// <summary>Its finished part of a snapshot.</summary>
    public Report? Report { get; init; }

    /// <summary>What makes two answers the same. Messages to different clients have no order, since many languages
    /// keep their sets in none.</summary>
    public string Meaning => $"{Enter} {Chain} {Record} {Report?.Id} {Report} {Fault} "
        + string.Join(' ', Send.Select(message => message.To + message.Fields));

    /// <summary>Reads an answer.</summary>
    /// <param name="line">What the program printed.</param>
    /// <param name="question">What it was asked.</param>
    /// <param name="me">The number that it has.</param>
    /// <param name="count">How many clients there are.</param>
    /// <exception cref="ProgramFaultException">It is none; the text says why.</exception>
    public static Answer Read(string line, string question, int me, int count)
    {
        try
        {
            return ReadObject(line, question, me, count);
        }
        catch (InvalidOperationException)
        {
            throw new ProgramFaultException(
                $"a string contains an unpaired surrogate, such as \\ud800:\n    {Characters.Plain(line)}");
        }
    }

    /// <summary>Explains why a line that was taken for debug output is not a response.</summary>
    public static string WhyNot(string line, string question)
    {
        try
        {
            Read(line, question, me: 0, count: 0);
            return NotJson(line, question);
        }
        catch (ProgramFaultException fault)
        {
            return fault.Message;
        }
    }

    /// <summary>Whether a response cannot have this field.</summary>
    public static bool IsUnknown(string key) =>
        key is not ("send" or "enter" or "note" or "chain" or "record" or "report");

    private static Answer ReadObject(string line, string question, int me, int count)
    {
        JsonObject answer = Parse(line, question);
        if (answer.Select(field => field.Key).FirstOrDefault(IsUnknown) is { } key)
        {
            throw Refuse(
                $"unknown field \"{key}\"; a response can have send, enter, note, chain, record and report",
                LookalikeHint);
        }

        JsonNode? enter = answer["enter"];
        if (enter is not null && enter.GetValueKind() is not (JsonValueKind.True or JsonValueKind.False))
        {
            throw Refuse("\"enter\" must be true or false");
        }

        if (answer["send"] is { } sends and not JsonArray)
        {
            throw Refuse("\"send\" must be an array: [{\"to\":1,\"kind\":\"request\",\"clock\":1}]");
        }

        IEnumerable<Message> send = (answer["send"] as JsonArray ?? []).Select(one =>
            one is JsonObject message
                ? ReadMessage(message, line, me, count)
                : throw Refuse("\"send\" must contain only objects"));
        return new Answer(
            [.. send.OrderBy(message => message.To)],
            enter?.GetValue<bool>() ?? false,
            answer["note"] is { } note ? Characters.Plain(note.ToString()) : null,
            answer["chain"] is { } chain ? ByValue(chain) : null,
            line)
        {
            Record = answer["record"] is not { } id ? null
                : Numbers.Integer(id) ?? throw Refuse("\"record\" must be the id of a snapshot"),
            Report = answer["report"] is not { } report ? null
                : Report.Read(report, count) ?? throw Refuse($"\"report\" must look like {Report.Example}"),
        };

        ProgramFaultException Refuse(string why, string? hint = null) => Refusal(line, why, hint);
    }

    private static Message ReadMessage(JsonObject message, string line, int me, int count)
    {
        if (Numbers.Integer(message["to"]) is not { } receiver || receiver < 1 || receiver > count || receiver == me)
        {
            throw Refusal(
                line, $"\"to\" must be the number of another client, and this is client {me} of {count}");
        }

        if (message.ContainsKey("type"))
        {
            throw Refusal(line, "put the message's name in \"kind\"; \"type\" is reserved");
        }

        long? clock = Numbers.Integer(message["clock"]);
        if (clock is null && message["clock"] is not null)
        {
            throw Refusal(line, "\"clock\" must be an integer");
        }

        string kind = Characters.Plain(message["kind"]?.ToString() ?? "message");
        message.Remove("to");
        message.Remove("from");
        string fields = string.Concat(Fields(message).Select(field => $",{field}"));
        return new Message((int)receiver, kind, clock, fields)
        {
            Id = Numbers.Integer(message["id"]),
            Labels = [kind, .. TextFields(message, string.Empty).Order(StringComparer.Ordinal)],
        };
    }

    private static ProgramFaultException Refusal(string line, string why, string? hint = null) =>
        new($"{why}:\n    {Characters.Plain(line)}" + (hint is null ? null : $"\n{hint}"));

    /// <summary>The fields of an object, always in the same order: in many languages a map has another one in each
    /// run.</summary>
    private static IEnumerable<string> Fields(JsonObject thing) => thing
        .OrderBy(field => field.Key switch { "kind" => 0, "clock" => 1, _ => 2 })
        .ThenBy(field => field.Key, StringComparer.Ordinal)
        .Select(field => $"{JsonValue.Create(field.Key).ToJsonString()}:{Write(field.Value)}");

    private static IEnumerable<string> TextFields(JsonNode? value, string path) => value switch
    {
        JsonObject thing => thing.SelectMany(field => TextFields(field.Value, $"{path}/{field.Key}")),
        JsonValue text when text.GetValueKind() == JsonValueKind.String && path != "/kind" => [$"{path}={text}"],
        _ => [],
    };

    private static string Write(JsonNode? value) => value switch
    {
        JsonObject thing => $"{{{string.Join(',', Fields(thing))}}}",
        JsonArray list => $"[{string.Join(',', list.Select(Write))}]",
        _ => value?.ToJsonString() ?? "null",
    };

    private static string ByValue(JsonNode? value) => value is JsonArray list
        ? $"[{string.Join(',', list.Select(ByValue))}]"
        : Numbers.Integer(value)?.ToString(CultureInfo.InvariantCulture) ?? Write(value);

    private static JsonObject Parse(string line, string question)
    {
        try
        {
            if (JsonNode.Parse(line, documentOptions: Strict) is JsonObject answer)
            {
                return answer;
            }
        }
        catch (JsonException)
        {
            // Told below.
        }

        throw new ProgramFaultException(NotJson(line, question));
    }

    private static string NotJson(string line, string question)
    {
        string shown = Characters.Plain(line.Length > 300 ? line[..300] + "…" : line);
        return $"the response is not a JSON object:\n    {shown}\nThe input was\n    {question}\n"
            + "Write one JSON object on one line for each input line, {} if there is nothing to do."
            + (line.Contains("{'", StringComparison.Ordinal)
                ? "\nJSON needs double quotes. In Python, use print(json.dumps(response))."
                : null);
    }
}
