using System.Text;

namespace Blockchain.Tests;

/// <summary>Creates programs for a test to run. Linux refuses to run a file that is open for writing ("Text file
/// busy"), and a process that another test is starting briefly inherits every open file. So <c>cp</c> writes them.
/// </summary>
internal static class Executable
{
    public static void Copy(string source, string target) => FileSwap.Copy(source, target);

    public static void Write(string path, string script)
    {
        FileSwap.Write(path, Encoding.UTF8.GetBytes(script));
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        }
    }
}
