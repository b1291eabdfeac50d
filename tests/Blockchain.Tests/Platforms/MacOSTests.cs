using System.Runtime.InteropServices;
using Blockchain.Bank.Store;
using Blockchain.Hosting.Commands.Processes;

namespace Blockchain.Tests.Platforms;

public sealed class MacOSTests
{
    [Theory]
    [InlineData("LINUX", true)]
    [InlineData("OSX", false)]
    [InlineData("WINDOWS", false)]
    public void A_child_process_can_be_paused_only_on_Linux(string platform, bool canPause) =>
        ChildProcess.CanPauseOn(OSPlatform.Create(platform)).Should().Be(canPause);

    // Without this, 'scripts/emulate macos' would pass if the imitation did not reach the tests or the runtime.
    [LinuxFact("the imitation of macOS")]
    public void An_open_database_is_unreadable_exactly_when_macOS_is_imitated()
    {
        bool isImitated = Environment.GetEnvironmentVariable("BLOCKCHAIN_IMITATES_MACOS") == "1";
        using TemporaryFolder folder = new();
        LedgerFolder bank = new(folder.Path);
        using SqliteLedgerStore store = SqliteLedgerStore.Open(bank);

        Exception? refusal = Record.Exception(() => File.ReadAllBytes(bank.Database));

        (refusal?.GetType()).Should().Be(isImitated ? typeof(IOException) : null);
    }
}
