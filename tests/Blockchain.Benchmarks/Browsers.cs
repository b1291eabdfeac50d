using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks;

internal static class Browsers
{
    /// <param name="option">The option that needs it, for the error message.</param>
    public static string FindChromium(string option) =>
        Environment.GetEnvironmentVariable("PATH")?.Split(Path.PathSeparator)
            .Select(folder => Path.Combine(folder, "chromium")).FirstOrDefault(File.Exists)
        ?? throw new CliException(ExitCode.Failed, $"{option} needs chromium on the PATH.");
}
