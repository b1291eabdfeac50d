using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;

namespace Blockchain.WebUi.Feed;

/// <summary>A line of <c>GET /steps</c>, with as much of it read as its way to the page needs.</summary>
/// <param name="Event">hello, step, view or down.</param>
/// <param name="Text">The line.</param>
/// <param name="TimeMs">When, by the clock of the process: milliseconds since 1970.</param>
/// <param name="Process">The process, 0 for the bank.</param>
internal sealed record StepLine(string Event, string Text, double TimeMs, int Process)
{
    /// <summary>Several times a step that carries as many payments as it can.</summary>
    public const int LongestLine = 16 << 20;

    private static ReadOnlySpan<byte> Name => "event: "u8;

    private static ReadOnlySpan<byte> Data => "data: "u8;

    /// <summary>Whether a client enters the critical section.</summary>
    public bool IsEntry => Text.Contains("\"k\":\"entered\"", StringComparison.Ordinal);

    /// <summary>Whether the bank orders payments.</summary>
    public bool IsOrder => Text.Contains("\"k\":\"ordered\"", StringComparison.Ordinal);

    /// <summary>Whether there is a new view, without which nothing later can be understood.</summary>
    public bool IsView => Text.Contains("\"k\":\"view\"", StringComparison.Ordinal);

    /// <summary>Reads server-sent events as the program writes them: a name and one line of data. A parser of the
    /// platform's would keep a line without an end in memory, however long.</summary>
    /// <exception cref="IOException">A line is too long, or the stream breaks off.</exception>
    /// <exception cref="JsonException">A line is no JSON.</exception>
    public static async IAsyncEnumerable<StepLine> ReadAllAsync(
        Stream events, [EnumeratorCancellation] CancellationToken cancel)
    {
        PipeReader reader = PipeReader.Create(events);
        string name = string.Empty;
        ReadResult read;
        do
        {
            read = await reader.ReadAsync(cancel);
            ReadOnlySequence<byte> rest = read.Buffer;
            while (rest.PositionOf((byte)'\n') is { } end)
            {
                byte[] line = rest.Slice(0, end).ToArray();
                rest = rest.Slice(rest.GetPosition(1, end));
                if (line.AsSpan().StartsWith(Data))
                {
                    yield return Read(name, line.AsSpan(Data.Length));
                }
                else if (line.AsSpan().StartsWith(Name))
                {
                    name = Encoding.UTF8.GetString(line.AsSpan(Name.Length));
                }
            }

            if (rest.Length > LongestLine)
            {
                throw new IOException($"an event is longer than {LongestLine} bytes");
            }

            reader.AdvanceTo(rest.Start, rest.End);
        }
        while (!read.IsCompleted);
    }

    /// <summary>Reads a line.</summary>
    /// <exception cref="JsonException">It is no JSON.</exception>
    public static StepLine Read(string kind, ReadOnlySpan<byte> utf8)
    {
        Utf8JsonReader reader = new(utf8);
        double? time = null;
        int? process = null;
        reader.Read();
        while ((time is null || process is null) && reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            bool isTime = reader.ValueTextEquals("t"u8);
            bool isProcess = reader.ValueTextEquals("p"u8);
            reader.Read();
            bool isNumber = reader.TokenType == JsonTokenType.Number;
            time = isTime && isNumber ? reader.GetDouble() : time;
            process = isProcess && isNumber && reader.TryGetInt32(out int number) ? number : process;
            reader.Skip();
        }

        return new StepLine(kind, Encoding.UTF8.GetString(utf8), time ?? 0, process ?? 0);
    }
}
