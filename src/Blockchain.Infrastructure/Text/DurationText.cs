using System.Globalization;

namespace Blockchain.Infrastructure.Text;

/// <summary>Durations as options and commands spell them.</summary>
public static class DurationText
{
    /// <summary>Reads a duration such as 500ms, 2s or 1m. A bare number means seconds.</summary>
    /// <exception cref="FormatException">It is malformed or longer than a day.</exception>
    public static TimeSpan Parse(string text)
    {
        const string Rule =
            "expected a duration of at most a day, in seconds or with a unit (ms, s, m): 500ms, 2s, 1.5s";
        (string number, double unit) = text switch
        {
            _ when text.EndsWith("ms", StringComparison.OrdinalIgnoreCase) => (text[..^2], 1),
            _ when text.EndsWith('s') || text.EndsWith('S') => (text[..^1], 1_000),
            _ when text.EndsWith('m') || text.EndsWith('M') => (text[..^1], 60_000),
            _ => (text, 1_000.0),
        };
        bool read = double.TryParse(
            number, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out double value);
        double milliseconds = value * unit;
        // .NET reads "-Infinity" as a number, whatever signs are allowed.
        return read && milliseconds is >= 0 and <= TimeSpan.MillisecondsPerDay
            ? TimeSpan.FromMilliseconds(milliseconds)
            : throw new FormatException(Rule);
    }
}
