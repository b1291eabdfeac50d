using System.Text;

namespace Blockchain.Cli;

/// <summary>Makes output UTF-8. .NET would use the Windows console code page or the Unix locale, even for a pipe, and
/// print '?' for every character missing from it.</summary>
internal static class Utf8Console
{
    /// <summary>Runs the command line with that encoding.</summary>
    public static async Task<int> RunAsync(string[] arguments)
    {
        UTF8Encoding utf8 = new(encoderShouldEmitUTF8Identifier: false);
        Encoding original = Console.OutputEncoding;
        if (original.CodePage == utf8.CodePage)
        {
            return await CommandLine.RunAsync(arguments);
        }

        if (Console.IsOutputRedirected)
        {
            Console.SetOut(new StreamWriter(Console.OpenStandardOutput(), utf8) { AutoFlush = true });
        }

        if (Console.IsErrorRedirected)
        {
            Console.SetError(new StreamWriter(Console.OpenStandardError(), utf8) { AutoFlush = true });
        }

        if (!OperatingSystem.IsWindows() || Console.IsOutputRedirected)
        {
            return await CommandLine.RunAsync(arguments);
        }

        // The code page belongs to the console window and outlives this process.
        Console.OutputEncoding = utf8;
        try
        {
            return await CommandLine.RunAsync(arguments);
        }
        finally
        {
            Console.OutputEncoding = original;
        }
    }
}
