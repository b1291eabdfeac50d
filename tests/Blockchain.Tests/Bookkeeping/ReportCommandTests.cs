using System.Text.Json.Nodes;
using Blockchain.Cli;
using Blockchain.Cli.Ledgers;
using Blockchain.Tests.Releases;

namespace Blockchain.Tests.Bookkeeping;

public sealed class ReportCommandTests : IDisposable
{
    private static readonly string Export = new Release("0.4.0").PathOf("export.jsonl");
    private readonly TemporaryFolder _folder = new();

    private string Statements => _folder.File("statements");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_folder_has_the_same_statements_as_the_statement_subcommand()
    {
        (await ReportAsync(Export, "--format", "json", "--tz", "Asia/Tokyo")).Should().Be(0);

        JsonArray accounts = JsonNode.Parse(File.ReadAllText(_folder.File("report")))!["accounts"]!.AsArray();
        Directory.GetFiles(Statements).Should().HaveSameCount(accounts).And.HaveCountGreaterThan(3);
        foreach (JsonNode? line in accounts)
        {
            string single = _folder.File("single");
            await RunAsync(
                ["statement", $"{line!["name"]}", Export, "--format", "json", "--tz=Asia/Tokyo", "--output", single]);
            File.ReadAllText(Path.Combine(Statements, $"{line["account"]}-{line["name"]}.json"))
                .Should().Be(File.ReadAllText(single)).And.Contain($"\"closingBalance\":\"{line["closingBalance"]}\"");
        }
    }

    [Fact]
    public async Task An_existing_folder_is_left_as_it_is()
    {
        await ReportAsync(Export);
        string[] before = Directory.GetFiles(Statements);

        (await ReportAsync(Export, "--format", "csv")).Should().Be(1);

        Directory.GetFiles(Statements).Should().BeEquivalentTo(before);
    }

    [Fact]
    public async Task A_damaged_ledger_writes_nothing()
    {
        File.WriteAllText(_folder.File("forged"), File.ReadAllText(Export).Replace("\"1.17\"", "\"1.18\""));

        (await ReportAsync(_folder.File("forged"))).Should().Be(4);

        Directory.GetFileSystemEntries(Path.GetDirectoryName(Statements)!).Should().Equal(_folder.File("forged"));
    }

    [Fact]
    public async Task A_folder_that_cannot_be_finished_does_not_appear()
    {
        Func<Task> write = () => OutputFolder.WriteAsync(Statements, [("a", [1]), ("missing/b", [2])], default);

        await write.Should().ThrowAsync<IOException>();

        Directory.GetFileSystemEntries(Path.GetDirectoryName(Statements)!).Should().BeEmpty();
    }

    private static async Task<int> RunAsync(string[] words) =>
        await CommandLine.RunAsync([.. words, await ReleasedLedgerTests.KeyOptionAsync(Export)]);

    private Task<int> ReportAsync(string source, params string[] options) => RunAsync(
        ["report", source, "--statements", Statements, "--output", _folder.File("report"), .. options]);
}
