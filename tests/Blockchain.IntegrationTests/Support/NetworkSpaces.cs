using System.ComponentModel;
using System.Diagnostics;

namespace Blockchain.IntegrationTests.Support;

/// <summary>
/// Machines that share a network and nothing else, as far as their processes can tell: network namespaces of Linux with
/// a switch between them. They go when the test does.
/// </summary>
internal sealed class NetworkSpaces : IDisposable
{
    private const string Net = "10.77.0";
    private readonly string _prefix = $"bc{Environment.ProcessId}-";
    private readonly string[] _names;

    /// <summary>Makes them; the first has the switch, and the address 10.77.0.1.</summary>
    public NetworkSpaces(params string[] names)
    {
        _names = names;
        foreach (string name in names)
        {
            Ip($"netns add {_prefix}{name}");
            Ip($"-n {_prefix}{name} link set lo up");
        }

        string hub = _prefix + names[0];
        Ip($"-n {hub} link add hub type bridge");
        Ip($"-n {hub} addr add {Net}.1/24 dev hub");
        Ip($"-n {hub} link set hub up");
        for (int i = 1; i < names.Length; i++)
        {
            string space = _prefix + names[i];
            Ip($"-n {space} link add eth0 type veth peer name port{i} netns {hub}");
            Ip($"-n {hub} link set port{i} master hub up");
            Ip($"-n {space} addr add {Net}.{i + 1}/24 dev eth0");
            Ip($"-n {space} link set eth0 up");
        }
    }

    /// <summary>Why there can be none here; null when there can.</summary>
    public static string? WhyNot()
    {
        try
        {
            new NetworkSpaces("trial").Dispose();
            return null;
        }
        catch (Exception fault) when (fault is InvalidOperationException or Win32Exception)
        {
            return $"no networks can be made here: {fault.Message}";
        }
    }

    /// <summary>Starts <c>blockchain</c> on one of them.</summary>
    public ProcessRunner Start(string name, TempFolder data, params string[] arguments) => ProcessRunner.StartFile(
        "ip", data, new Dictionary<string, string>(),
        ["netns", "exec", _prefix + name, .. TestedProgram.Command, .. arguments]);

    /// <summary>The command prefix that runs a program on one of them.</summary>
    public string[] Launcher(string name) => ["ip", "netns", "exec", _prefix + name];

    public void Dispose()
    {
        foreach (string name in _names)
        {
            Ip($"netns delete {_prefix}{name}");
        }
    }

    private static void Ip(string arguments)
    {
        using Process process = Process.Start(
            new ProcessStartInfo("ip", arguments) { RedirectStandardError = true })!;
        string errors = process.StandardError.ReadToEnd();
        process.WaitForExit();
        if (process.ExitCode != 0)
        {
            throw new InvalidOperationException($"ip {arguments}: {errors}");
        }
    }
}
