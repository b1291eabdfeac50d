using Blockchain.Cli;
using Blockchain.Client.Receipts;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Format;

namespace Blockchain.Tests.Scenarios.Forgery;

/// <summary>Here the forger is the bank, which signs two valid histories.</summary>
public sealed class EquivocationTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Slow]
    [Fact]
    public async Task Sources_with_contradicting_signatures_for_a_block_never_pass_together()
    {
        HashSet<string> kinds = [];
        for (int seed = 0; seed < HonestLedger.Variants; seed++)
        {
            Random random = new(seed);
            HonestLedger honest = HonestLedger.Of(seed);
            Author bank = new(new Random(1_000 + seed), honest.Keys);
            Block[] common = honest.Blocks[..honest.WholePart(random.Next(10, 25))];
            LedgerState state = LedgerFile.Replay(common);
            Block[] fork = [.. common, .. Enumerable.Range(0, 10).SelectMany(_ => bank.Write(state, honest.Format))];
            Evidence[] pool =
                [.. await WriteAsync(honest.Blocks, bank, random), .. await WriteAsync(fork, bank, random)];
            string data = new LedgerFile(common, null).WriteDataFolder(_folder.File("data"));
            for (int round = 0; round < 15; round++)
            {
                Evidence[] given = random.GetItems(pool, random.Next(2, 4));
                bool contradict = given.SelectMany(each => each.Signed).Distinct().CountBy(block => block.Index)
                    .Any(versions => versions.Value > 1);
                if (!contradict && given.DistinctBy(each => each.History).Count() > 1)
                {
                    // Unsigned blocks may or may not give the fork away.
                    continue;
                }

                string key = random.Next(2) == 0 ? data : $"--bank-key={honest.BankKey}";
                int exit = await CommandLine.RunAsync(["verify", .. given.Select(each => each.Path), key]);

                // A receipt may be of an abort, or of a block that the ledger does not count.
                int[] expected = contradict ? [4] : given.Any(each => each.Kind == "receipt") ? [0, 1] : [0];
                exit.Should().BeOneOf(expected, $"seed {seed}, round {round}");
                kinds.UnionWith(contradict && given is [var first, var second] ? [first.Kind + second.Kind] : []);
            }
        }

        kinds.Should().HaveCount(9, "each kind of source must have contradicted each, in both orders");
    }

    private async Task<List<Evidence>> WriteAsync(Block[] blocks, Author bank, Random random)
    {
        Hash[] hashes = LedgerFile.HashesOf(blocks);
        int[] payments = [.. Enumerable.Range(0, blocks.Length).Where(index => blocks[index].Movement is not null)];
        List<Evidence> written = [];
        foreach (string kind in (string[])["export", "client", "receipt", "receipt"])
        {
            string path = _folder.File(Path.GetRandomFileName());
            int first = kind == "receipt" ? payments[random.Next(payments.Length)] : 1;
            int last = random.Next(Math.Max(first, blocks.Length / 2), blocks.Length);
            Checkpoint checkpoint = bank.SignCheckpoint(hashes, last, ((Block.View)blocks[0]).BankKey);
            if (kind == "receipt")
            {
                TransferId id = blocks[first].Movement!.Value.Transfer.Id;
                Receipt receipt = await Receipt.MakeAsync(new ExportTests.BlockSource(blocks, checkpoint), id, default);
                await File.WriteAllBytesAsync(path, receipt.ToBytes());
            }
            else
            {
                LedgerFile file = new(blocks, checkpoint);
                _ = kind == "export" ? file.WriteExport(path) : file.WriteClientFolder(path);
            }

            written.Add(new(kind, path, blocks, [.. hashes.Index().Take((first - 1)..(last + 1))]));
        }

        return written;
    }

    private sealed record Evidence(string Kind, string Path, Block[] History, (int Index, Hash Hash)[] Signed);
}
