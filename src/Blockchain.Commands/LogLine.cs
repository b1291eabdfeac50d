using System.Globalization;
using Serilog.Events;
using Serilog.Formatting;
using Serilog.Formatting.Display;

namespace Blockchain.Commands;

/// <summary>Formats a log event as text, followed by its id and name if it is a numbered event of a bank (1000 to 1999)
/// or a client (2000 to 2999).</summary>
internal sealed class LogLine : ITextFormatter
{
    private readonly MessageTemplateTextFormatter _start =
        new("{Timestamp:yyyy-MM-dd HH:mm:ss.fff} {Level:u3} {Message:lj}", CultureInfo.InvariantCulture);

    /// <summary>The id and name of a numbered event; null for any other.</summary>
    public static (int Id, string Name)? EventOf(LogEvent entry) => entry.Properties.GetValueOrDefault("EventId")
        is StructureValue { Properties: [{ Value: ScalarValue id }, { Value: ScalarValue name }] }
        && id.Value is int number and >= 1000 and < 3000
            ? (number, $"{name.Value}")
            : null;

    /// <inheritdoc/>
    public void Format(LogEvent logEvent, TextWriter output)
    {
        _start.Format(logEvent, output);
        output.WriteLine(EventOf(logEvent) is var (id, name) ? $" [{id} {name}]" : string.Empty);
        if (logEvent.Exception is { } fault)
        {
            output.WriteLine(fault);
        }
    }
}
