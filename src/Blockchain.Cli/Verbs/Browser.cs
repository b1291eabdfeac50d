using System.CommandLine;
using System.ComponentModel;
using System.Diagnostics;

namespace Blockchain.Cli.Verbs;

/// <summary>The user's default browser.</summary>
internal static class Browser
{
    /// <summary>Without a desktop, Linux would start a text browser in the program's own terminal.</summary>
    public static bool HasDesktop => !OperatingSystem.IsLinux() || Array.Exists(
        ["DISPLAY", "WAYLAND_DISPLAY"], name => !string.IsNullOrEmpty(Environment.GetEnvironmentVariable(name)));

    public static Option<bool> Option() =>
        new("--no-browser") { Description = "Print the URL without opening a browser." };

    public static void Open(Uri address)
    {
        try
        {
            Process.Start(Opener(address.AbsoluteUri))?.Dispose();
        }
        catch (Win32Exception)
        {
            // There is no browser here; the address is printed.
        }
    }

    // xdg-open may become the browser. In this terminal's session, Ctrl-C would end it with all its tabs.
    private static ProcessStartInfo Opener(string address) =>
        OperatingSystem.IsLinux() && Find("setsid") is { } setsid && Find("xdg-open") is { } open
            ? new(setsid, [open, address])
            : new(address) { UseShellExecute = true };

    private static string? Find(string program) => Environment.GetEnvironmentVariable("PATH")?.Split(':')
        .Where(Path.IsPathRooted).Select(folder => Path.Combine(folder, program)).FirstOrDefault(File.Exists);
}
