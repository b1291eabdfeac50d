using System.Text.RegularExpressions;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Support;

internal static class SystemdUnit
{
    /// <summary>The arguments of a unit's ExecStart without its data folder, after some replacements.</summary>
    public static string[] CommandOf(string unit, params (string Old, string New)[] changes) =>
    [
        .. Regex.Match(
                File.ReadAllText(Repository.PathOf("scripts", "systemd", $"{unit}.service")),
                @"(?s)ExecStart=/usr/local/bin/blockchain (.*?)--data /var/lib/blockchain\n").Groups[1].Value
            .Split([' ', '\\', '\n'], StringSplitOptions.RemoveEmptyEntries)
            .Select(word => changes.Aggregate(word, (text, change) => text.Replace(change.Old, change.New))),
    ];
}
