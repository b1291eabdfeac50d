using System.Text.Json;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;

namespace Blockchain.WebUi.Feed;

/// <summary>A file of steps, as <c>soak --trace FILE.jsonl</c>, <c>ui --record FILE.jsonl</c> and the page write
/// it.</summary>
internal static class Recording
{
    private const string Remedy = "Record a trace with 'blockchain ui --record FILE.jsonl'";

    /// <summary>Reads a file into a log; of a long one the end.</summary>
    /// <exception cref="FormatFaultException">It is no such file.</exception>
    public static void Read(string path, StepLog log)
    {
        using StreamReader file = UserText.Open(path);
        try
        {
            Read(path, UserText.Lines(file, StepLine.LongestLine), log);
        }
        catch (FormatException fault)
        {
            throw new FormatFaultException($"{path}: {fault.Message}");
        }
    }

    private static void Read(string path, IEnumerable<string> lines, StepLog log)
    {
        int number = 0;
        foreach ((int index, string line) in lines.Index().Where(line => !string.IsNullOrWhiteSpace(line.Item)))
        {
            number++;
            if (FaultOf(line, number) is { } fault)
            {
                throw new FormatFaultException($"{path}, line {index + 1}: {fault}");
            }

            if (number == 1)
            {
                log.Header = line;
            }
            else
            {
                log.Add(line);
            }
        }

        if (number == 0)
        {
            throw new FormatFaultException($"{path} is empty. {Remedy}");
        }
    }

    private static string? FaultOf(string line, int number)
    {
        try
        {
            using JsonDocument document = JsonDocument.Parse(line);
            JsonElement root = document.RootElement;
            return root.ValueKind != JsonValueKind.Object ? $"not a JSON object. {Remedy}"
                : number == 1 ? FaultOfHeader(root)
                : root.TryGetProperty("event", out _) ? null
                : "not a trace event: it has no \"event\"";
        }
        catch (JsonException)
        {
            return $"invalid JSON. {Remedy}";
        }
    }

    private static string? FaultOfHeader(JsonElement header)
    {
        if (!header.TryGetProperty("format", out JsonElement format) || format.ValueKind != JsonValueKind.String
            || !format.ValueEquals(TraceJson.Format))
        {
            return $"the trace header is missing. {Remedy}";
        }

        string version = header.TryGetProperty("version", out JsonElement number) ? number.GetRawText() : "none";
        return version == $"{TraceJson.Version}"
            ? null
            : $"the file has version {version}, and this program reads version {TraceJson.Version}";
    }
}
