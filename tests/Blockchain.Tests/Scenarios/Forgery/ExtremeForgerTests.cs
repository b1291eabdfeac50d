using System.Text.Json.Nodes;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Cli.Ledgers;
using Blockchain.Cli.Operations;
using Blockchain.Core.Ledger;
using static Blockchain.Tests.Releases.ReleasedLedgerTests;

namespace Blockchain.Tests.Scenarios.Forgery;

/// <summary>Anyone can write a ledger with keys of their own, so no value in one may crash a reader.</summary>
public sealed class ExtremeForgerTests : IDisposable
{
    private static readonly Period[] Periods =
        [default, new(null, new DateOnly(2020, 1, 15)), new(new DateOnly(2020, 1, 9), new DateOnly(9000, 1, 1))];

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Boundary_values_and_damage_are_read_or_refused()
    {
        foreach (int seed in Forger.Seeds)
        {
            await FluentActions.Awaiting(() => RunAsync(seed)).Should().NotThrowAsync("of seed {0}", seed);
        }
    }

    private static async Task ReadAsync(string path, string genesis)
    {
        VerifiedLedger ledger = await VerifiedLedger.AuditAsync(Source(path), null, default);
        await LedgerDiff.RunAsync(Source(path), Source(genesis), null, default);
        foreach (Period period in Periods)
        {
            ReportBuilder report = new(ledger.State, ledger.Count, period);
            StatementBuilder statements = new(ledger.State, ledger.Count, report.Accounts, period);
            await ledger.ReadAsync([report, statements], default);
            foreach (StatementFormat format in "text csv json hledger".Split(' ').Select(StatementFormat.Parse))
            {
                report.Accounts.Select(id => format.Render(statements.Build(id))).Append(format.Render(report.Build()))
                    .Should().NotContainNulls();
            }
        }
    }

    private async Task RunAsync(int seed)
    {
        (HonestLedger real, Random random, LedgerState state) = (HonestLedger.Of(seed), new(seed), new());
        Author author = new(random, real.Keys) { IsExtreme = true };
        List<Block> blocks = [];
        while (blocks.Count < 20 && blocks.Count == state.Count)
        {
            blocks.AddRange(author.Write(state, (byte)random.Next(1, real.Format + 1)));
        }

        string path = new LedgerFile(blocks, null).WriteExport(_folder.File("export"));
        if (random.Next(3) == 0)
        {
            JsonNode[] lines = [.. File.ReadLines(path).Select(line => JsonNode.Parse(line)!)];
            JsonEditor.Edit(lines[random.Next(lines.Length)], lines[random.Next(lines.Length)], random);
            string text = string.Join('\n', lines.Select(line => line.ToJsonString()));
            File.WriteAllText(path, random.Next(4) == 0 ? text[..random.Next(text.Length)] : text);
        }

        SourceResult result = await Verification.AuditAsync(Source(path), default);
        result.Failure?.Should().Contain("newer");
        (VerificationText.Describe([result], null) + VerificationText.ToJson([result], null)).Should().NotBeEmpty();
        if (result.Report is { Holds: true })
        {
            await ReadAsync(path, new LedgerFile(blocks[..1], null).WriteExport(_folder.File("genesis")));
        }
    }
}
