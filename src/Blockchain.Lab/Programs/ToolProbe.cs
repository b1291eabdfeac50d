using System.ComponentModel;
using System.Diagnostics;

namespace Blockchain.Lab.Programs;

/// <summary>Looks for programs on this machine and tries them.</summary>
internal static class ToolProbe
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    /// <summary>Whether a program is in one of the places that <see cref="Process"/> searches.</summary>
    public static bool Exists(string program)
    {
        string[] folders =
        [
            Path.GetDirectoryName(Environment.ProcessPath) ?? string.Empty,
            Environment.CurrentDirectory,
            .. Environment.GetEnvironmentVariable("PATH")?.Split(Path.PathSeparator) ?? [],
        ];
        return folders.Select(folder => Path.Combine(folder, program))
            .Any(path => File.Exists(path) || (OperatingSystem.IsWindows() && File.Exists($"{path}.exe")));
    }

    /// <summary>Runs a command in a folder, without input, and tells whether it exited with code 0.</summary>
    public static bool Succeeds(string command, string folder)
    {
        string[] words = NodeProcess.Words(command);
        ProcessStartInfo start = new(words[0], words.Skip(1))
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            CreateNoWindow = true,
            WorkingDirectory = folder,
        };
        try
        {
            using Process process = ForkLock.Start(start);
            process.StandardInput.Close();
            process.BeginOutputReadLine();
            process.BeginErrorReadLine();
            if (process.WaitForExit(Timeout))
            {
                return process.ExitCode == 0;
            }

            process.Kill();
            return false;
        }
        catch (Win32Exception)
        {
            return false;
        }
    }
}
