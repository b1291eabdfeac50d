using Blockchain.Bank.Store;
using Blockchain.Hosting.Commands;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Audit;
using Blockchain.Tests.Platforms;
using Microsoft.Extensions.Logging;

namespace Blockchain.Tests.Scenarios.Operations;

/// <summary>Windows refuses to hash, rename or delete a file that is open for writing. Linux allows it, so these tests
/// look at the descriptors of the process instead.</summary>
public sealed class OpenFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [LinuxFact("/proc/self/fd")]
    public void The_ledger_is_closed_before_its_seal_is_written()
    {
        SampleLedger sample = SampleLedger.Create();
        LedgerFolder files = new(_folder.Path);
        using SqliteLedgerStore store = SqliteLedgerStore.Open(files);
        store.Append(new LedgerBatch(0, sample.Blocks, sample.Hashes(), null));
        OpenFiles().Should().Contain("ledger.db");

        // A folder in the seal's place makes writing it fail. An exception filter runs before the finally blocks of
        // Close, so it sees what is open at that moment.
        Directory.CreateDirectory(files.Seal);
        string[] open = [];
        try
        {
            store.Close();
        }
        catch (StoreFaultException) when ((open = OpenFiles()) is not null)
        {
            // The filter has recorded the result.
        }

        open.Should().Equal("lock");
    }

    [LinuxFact("/proc/self/fd")]
    public void A_log_is_closed_with_its_host_so_that_a_refused_client_can_remove_its_folder()
    {
        using Logs logs = new(LogLevel.Information, interactive: true);
        using (ILoggerFactory host = LoggerFactory.Create(each => logs.Configure(each, _folder.File("client.log"))))
        {
            host.CreateLogger("test").LogWarning("the last line");
            OpenFiles().Should().Equal("client.log");
        }

        OpenFiles().Should().BeEmpty();
        File.ReadAllText(_folder.File("client.log")).Should().Contain("the last line");
    }

    private static string? TargetOf(string descriptor)
    {
        try
        {
            return new FileInfo(descriptor).LinkTarget;
        }
        catch (IOException)
        {
            // Another test has just closed it.
            return null;
        }
    }

    // Only the folder's own name is compared, because the path to it may contain a link.
    private string[] OpenFiles() =>
    [
        .. Directory.GetFileSystemEntries("/proc/self/fd").Select(TargetOf).OfType<string>()
            .Where(target => Path.GetFileName(Path.GetDirectoryName(target)) == Path.GetFileName(_folder.Path))
            .Select(target => Path.GetFileName(target)),
    ];
}
