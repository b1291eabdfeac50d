using System.CommandLine;

namespace Blockchain.Hosting.Commands.Settings;

/// <summary>Settings that several verbs share, so that they are called and explained alike.</summary>
public static class CommonSettings
{
    /// <summary>The data folder.</summary>
    public static Setting<string> Data() => new(
        "--data",
        $"Data folder. Defaults to {DataFolders.Variable}, then to the user's data folder.",
        "DIR",
        null,
        Texts.Path);

    /// <summary>The format of the log file; true for JSON.</summary>
    public static Setting<bool> JsonLog() => new(
        "--log-format", "Format of the log file: text or json.", "FORMAT", "text",
        static text => text.ToLowerInvariant() switch
        {
            "text" => false,
            "json" => true,
            _ => throw new FormatException("a log format is text or json"),
        });

    /// <summary>Output for programs.</summary>
    public static Option<bool> Json() => new("--json")
    {
        Description = "Print JSON on standard output, one object per line.",
    };

    /// <summary>Addresses other than this machine's own.</summary>
    public static Option<bool> AllowRemote() => new("--allow-remote")
    {
        Description = "Allow a --listen address that other machines can reach. Otherwise it must be loopback.",
    };

    /// <summary>Additional names that are accepted in the Host header.</summary>
    public static Setting<string[]> AllowHost() => new(
        "--allow-host", "Other host names to answer to, such as DNS aliases, separated by commas.", "HOSTS", null,
        static text => [.. text.Split(',', StringSplitOptions.TrimEntries).Select(Texts.Host)]);

    /// <summary>TLS where nobody needs it: to try it, and to measure it.</summary>
    public static Option<bool> Tls() => new("--tls")
    {
        Description = "Use HTTPS on loopback too. Other addresses always use it.",
    };

    /// <summary>For processes that another one starts and that must not outlive it.</summary>
    public static Option<bool> WithParent() => new("--with-parent")
    {
        Description = "Stop when standard input ends.",
        Hidden = true,
    };
}
