using System.Globalization;

namespace Blockchain.IntegrationTests.Releases.Differences;

/// <summary>A way to write an amount with its cents.</summary>
internal sealed record Notation(string Format, string Point = ".", string Group = ",")
{
    public static Notation[] Bare { get; } = [new("0.00"), new("#,0.00"), new("0.00", ",", ".")];

    public static Notation[] All { get; } = [.. Bare, new("$#,0.00"), new("£0.00"), new("#,0.00€", ",", ".")];

    public string Write(decimal amount) =>
        amount.ToString(Format, new NumberFormatInfo { NumberDecimalSeparator = Point, NumberGroupSeparator = Group });
}

internal static class RandomChoice
{
    public static T Pick<T>(this Random random, T[] choices) => choices[random.Next(choices.Length)];
}
