using System.Globalization;
using Serilog.Events;
using Serilog.Formatting;
using Serilog.Formatting.Display;

namespace Blockchain.Hosting.Commands;

/// <summary>Formats a log event as text, followed by its id and name if it is a numbered event of a bank (1000 to 1999)
/// or a client (2000 to 2999).</summary>
internal sealed class LogLine : ITextFormatter
{
    private const string TimeFormat = "yyyy-MM-dd HH:mm:ss.fff";
    private const string BatchProperty = "FormattedLines";

    private readonly MessageTemplateTextFormatter _start =
        new("{Timestamp:" + TimeFormat + "} {Level:u3} {Message:lj}", CultureInfo.InvariantCulture);

    /// <summary>Whether an id belongs to an event of a client's protocol.</summary>
    public static bool IsClientEvent(int? id) => id is >= 2000 and < 2020;

    /// <summary>What precedes the message of an information event.</summary>
    public static string InformationPrefix(DateTime time) =>
        $"{time.ToString(TimeFormat, CultureInfo.InvariantCulture)} INF ";

    /// <summary>An event that stands for lines that are already formatted.</summary>
    public static LogEvent Batch(string lines) => new(
        DateTimeOffset.Now, LogEventLevel.Information, null, MessageTemplate.Empty,
        [new LogEventProperty(BatchProperty, new ScalarValue(lines))]);

    /// <summary>The lines of a <see cref="Batch"/>; null for any other event.</summary>
    public static string? LinesOf(LogEvent entry) =>
        (entry.Properties.GetValueOrDefault(BatchProperty) as ScalarValue)?.Value as string;

    /// <summary>The id and name of a numbered event; null for any other.</summary>
    public static (int Id, string Name)? EventOf(LogEvent entry) => entry.Properties.GetValueOrDefault("EventId")
        is StructureValue { Properties: [{ Value: ScalarValue id }, { Value: ScalarValue name }] }
        && id.Value is int number and >= 1000 and < 3000
            ? (number, $"{name.Value}")
            : null;

    /// <inheritdoc/>
    public void Format(LogEvent logEvent, TextWriter output)
    {
        if (LinesOf(logEvent) is { } lines)
        {
            output.Write(lines);
            return;
        }

        _start.Format(logEvent, output);
        output.WriteLine(EventOf(logEvent) is var (id, name) ? $" [{id} {name}]" : string.Empty);
        if (logEvent.Exception is { } fault)
        {
            output.WriteLine(fault);
        }
    }
}
