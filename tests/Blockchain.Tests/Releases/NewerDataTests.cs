using System.Text;
using Blockchain.Bank.Store;
using Blockchain.Cli.Ledgers;
using Blockchain.Client.Files;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Tests.Releases;

/// <summary>Data of a later release is refused as such and left unchanged.</summary>
public sealed class NewerDataTests : IDisposable
{
    private const string Message = "*written by a newer version*";
    private static readonly Release Base = new("0.3.1");
    private readonly TemporaryFolder _data = new();

    public NewerDataTests() => Base.Unpack("clean.tar.gz", _data.Path);

    public void Dispose() => _data.Dispose();

    [Theory]
    [InlineData("intents.log", "version")]
    [InlineData("intents.log", "record")]
    [InlineData("chain.log", "version")]
    [InlineData("chain.log", "record")]
    [InlineData("checkpoint", "version")]
    [InlineData("identity.json", "version")]
    public async Task A_client_file_is_refused(string file, string part)
    {
        string folder = ClientFolder.PathOf(_data.Path, "alice");
        string path = Path.Combine(folder, file);
        byte[] old = File.ReadAllBytes(path);
        byte[] newer = (file, part) switch
        {
            ("intents.log", "version") => [.. Checksummed([0, 5, 0, 0, 0, 0, 99]), .. old],
            ("intents.log", _) => [.. old, .. Checksummed([0, 1, 99])],
            ("chain.log", "version") => [.. Checksummed([.. old[..11], 99, .. old[12..44]]), .. old[48..]],
            ("chain.log", _) => [.. old, .. Checksummed([0, 0, 0, 1]), 99,
                .. Convert.FromHexString(Hash.Link(new Hash(old.AsSpan(^32)), [99]).ToString())],
            ("checkpoint", _) => Checksummed([.. old[..11], 99, .. old[12..^4]]),
            _ => Encoding.UTF8.GetBytes("""{"format":99}"""),
        };
        File.WriteAllBytes(path, newer);

        _data.Invoking(data => ClientFolder.Open(data.Path, "alice", null))
            .Should().Throw<StoreFaultException>().WithMessage(Message);
        if (file is "chain.log" or "checkpoint")
        {
            await ShouldNotVerifyAsync(folder);
        }

        File.ReadAllBytes(path).Should().Equal(newer);
    }

    [Fact]
    public async Task A_bank_database_is_refused()
    {
        LedgerFolder folder = new(_data.File("bank"));
        using (SqliteLedgerStore store = SqliteLedgerStore.Open(folder))
        {
            store.Query("UPDATE meta SET value = 99 WHERE name = 'format'");
            store.Close();
        }

        byte[] newer = File.ReadAllBytes(folder.Database);

        folder.Invoking(it => SqliteLedgerStore.Open(it)).Should().Throw<StoreFaultException>().WithMessage(Message);
        await ShouldNotVerifyAsync(folder.Path);
        File.ReadAllBytes(folder.Database).Should().Equal(newer);
        File.Exists(folder.Seal).Should().BeTrue();
    }

    [Theory]
    [InlineData("export.jsonl")]
    [InlineData("receipt.json")]
    public async Task An_exported_file_is_refused(string file)
    {
        File.WriteAllText(
            _data.File(file), File.ReadAllText(Base.PathOf(file)).Replace("\"TRANSFER\"", "\"NEW\",\"format\":99"));

        await ShouldNotVerifyAsync(_data.File(file));
    }

    private static async Task ShouldNotVerifyAsync(string source)
    {
        SourceResult result = await Verification.AuditAsync(ReleasedLedgerTests.Source(source), default);
        result.Failure.Should().Match(Message).And.NotContain("unexpected");
        result.FailureCode.Should().Be(ExitCode.Failed);
    }

    private static byte[] Checksummed(byte[] bytes)
    {
        CanonicalWriter writer = new();
        writer.Raw(bytes);
        ChainFormat.AppendChecksum(writer);
        return writer.ToArray();
    }
}
