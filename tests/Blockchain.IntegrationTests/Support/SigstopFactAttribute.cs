using Blockchain.Hosting.Commands.Processes;

namespace Blockchain.IntegrationTests.Support;

/// <summary>A test that stops a child process, itself or through a benchmark.</summary>
internal sealed class SigstopFactAttribute : FactAttribute
{
    /// <param name="also">The attribute for whatever else the test needs.</param>
    public SigstopFactAttribute(Type? also = null)
    {
        FactAttribute? other = also is null ? null : (FactAttribute?)Activator.CreateInstance(also);
        Skip = ChildProcess.CanPause ? other?.Skip : "Windows has no SIGSTOP, and on macOS a stopped child hangs .NET";
    }
}
