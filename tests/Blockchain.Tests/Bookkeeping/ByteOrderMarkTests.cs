using Blockchain.Cli;
using Blockchain.Cli.Ledgers;
using Blockchain.Tests.Releases;

namespace Blockchain.Tests.Bookkeeping;

public sealed class ByteOrderMarkTests
{
    [Fact]
    public async Task Only_a_CSV_statement_that_asks_for_the_mark_starts_with_it()
    {
        using TemporaryFolder folder = new();
        string export = new Release("0.4.0").PathOf("export.jsonl");
        string key = (await Verification.AuditAsync(ReleasedLedgerTests.Source(export), default)).BankKey!;
        string[] statement = ["statement", "alice", export, $"--bank-key={key}", "--output"];

        await CommandLine.RunAsync([.. statement, folder.File("plain"), "--format", "csv"]);
        await CommandLine.RunAsync([.. statement, folder.File("marked"), "--format", "csv", "--bom"]);

        byte[] plain = File.ReadAllBytes(folder.File("plain"));
        plain[0].Should().BeLessThan(0x80);
        File.ReadAllBytes(folder.File("marked")).Should().Equal([0xEF, 0xBB, 0xBF, .. plain]);
        (await CommandLine.RunAsync([.. statement, folder.File("other"), "--format", "json", "--bom"])).Should().Be(2);
    }
}
