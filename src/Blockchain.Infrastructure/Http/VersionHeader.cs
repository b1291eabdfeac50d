using System.Globalization;
using System.Text.RegularExpressions;
using Blockchain.Core;
using Blockchain.Core.Bytes;

namespace Blockchain.Infrastructure.Http;

/// <summary>A <see cref="ProgramVersion"/> on the wire: <c>0.12.0; protocol=8; formats=1-5</c>.</summary>
internal static partial class VersionHeader
{
    /// <summary>Formats a version.</summary>
    public static string Format(ProgramVersion version) =>
        $"{version.Release}; protocol={version.Protocol}; formats={version.OldestFormat}-{version.NewestFormat}";

    /// <summary>Parses a version, ignoring parameters that later releases append.</summary>
    /// <param name="text">Null for a program that declares none.</param>
    /// <exception cref="FormatFaultException">The text is malformed.</exception>
    public static ProgramVersion Read(string? text)
    {
        Match match = Grammar().Match(text ?? "0.3; protocol=2; formats=2-2");
        return match.Success
            ? new ProgramVersion(match.Groups[1].Value, Number(2), Number(3), Number(4))
            : throw Parse.Fault("version");

        int Number(int group) => int.Parse(match.Groups[group].ValueSpan, CultureInfo.InvariantCulture);
    }

    [GeneratedRegex(
        @"\A([0-9A-Za-z.+-]{1,32}); protocol=([0-9]{1,3}); formats=([0-9]{1,3})-([0-9]{1,3})(;[ -~]{0,200})?\z")]
    private static partial Regex Grammar();
}
