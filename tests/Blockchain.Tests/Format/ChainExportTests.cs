using System.Text;
using Blockchain.Cli.Ledgers;
using Blockchain.Infrastructure.Files;
using Blockchain.Open.Applications.Chains;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Keys;
using Blockchain.Open.Node.Store;

namespace Blockchain.Tests.Format;

/// <summary>`verify` and `export` of the open network: the folder of a node, and the file made of it.</summary>
public sealed class ChainExportTests : IDisposable
{
    private static readonly byte[] Seed = new byte[Ed25519.SeedBytes];
    private static readonly Ed25519Key Key = Ed25519.Platform.DeriveKey(Seed);

    private static readonly NetworkParameters Parameters = NetworkParameters.Open("a; spacing 1, window 2") with
    {
        LimitBits = new CompactTarget(0x207f_ffff),
        StartBits = new CompactTarget(0x207f_ffff),
        CoinbaseMaturity = 1,
    };

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void The_first_block_of_a_network_says_all_its_numbers()
    {
        Genesis.Read(Genesis.Of(Parameters)).Should().Be(Parameters);
        Genesis.Read(Genesis.Of(NetworkParameters.Bitcoin)).Should().Be(NetworkParameters.Bitcoin);
        Genesis.Read(Genesis.Of(Parameters with { MaxAdjustment = 2_000 })).Should().BeNull();
        Genesis.Read(Chain()[1]).Should().BeNull();
    }

    [Fact]
    public async Task A_chain_is_good_in_its_folder_and_as_a_file_and_both_are_the_same()
    {
        string file = await ExportAsync(Chain());

        SourceResult[] results = [await VerifyAsync(_folder.Path), await VerifyAsync(file)];

        VerificationText.Describe(results, Verification.FindParting(results)).Should()
            .Contain($"{_folder.Path}: good: 5 blocks of network '{Parameters.Name}', tip ")
            .And.Contain(", 1 payment, 200 coins in all").And.Contain($"{file}: good: 5 blocks")
            .And.Contain("Both are equal: 5 blocks.");
    }

    [Fact]
    public async Task A_resaved_chain_verifies_unless_a_value_is_added_or_duplicated()
    {
        string path = await ExportAsync(Chain());
        string text = await File.ReadAllTextAsync(path);
        byte[] indented = Encoding.UTF8.GetBytes(Resaving.Indented(text));
        foreach ((string layout, byte[] bytes) in Resaving.Of(text).Append(("indented", indented)))
        {
            await File.WriteAllBytesAsync(path, bytes);
            VerificationText.Describe([await VerifyAsync(path)], null).Should().Contain("good: 5 blocks", layout);
        }

        await BreaksAsync(path, Join([text.Replace("\"fee\":", "\"fee\":7,\"fee\":")]), 5, "of a duplicate");
        await BreaksAsync(path, Join([text.Replace("\"fee\":", "\"tip\":7,\"fee\":")]), 5, "of an addition");
    }

    [Fact]
    public async Task Any_byte_changed_in_the_file_is_found_and_its_line_is_named()
    {
        string path = await ExportAsync(Chain());
        byte[] file = await File.ReadAllBytesAsync(path);
        int step = LongRun.Amount(usual: 37, full: 1);
        int line = 1;
        for (int place = 0; place < file.Length; place++)
        {
            if (place % step == 0 || file[place] == '\n')
            {
                byte[] changed = [.. file];
                changed[place] ^= (byte)(place % 2 == 0 ? 0x20 : 1);
                await BreaksAsync(path, changed, line, $"of byte {place}, '{(char)file[place]}' changed");
            }

            line += file[place] == '\n' ? 1 : 0;
        }
    }

    [Fact]
    public async Task A_line_dropped_doubled_or_swapped_is_found_and_named()
    {
        string path = await ExportAsync(Chain());
        string[] lines = (await File.ReadAllTextAsync(path)).Split('\n')[..^1];
        for (int i = 0; i < lines.Length; i++)
        {
            await BreaksAsync(path, Join([.. lines[..i], .. lines[(i + 1)..]]), i + 1, $"line {i + 1} is dropped");
            bool isLast = i == lines.Length - 1;
            await BreaksAsync(
                path, Join([.. lines[..(i + 1)], .. lines[i..]]), isLast ? i + 1 : i + 2, $"line {i + 1} is doubled");
            if (!isLast)
            {
                await BreaksAsync(
                    path, Join([.. lines[..i], lines[i + 1], lines[i], .. lines[(i + 2)..]]), i + 1,
                    $"lines {i + 1} and {i + 2} are swapped");
            }
        }
    }

    [Theory]
    [InlineData("signature", "signature")]
    [InlineData("reward", "does not pay exactly the reward")]
    [InlineData("work", "does not meet its target")]
    public async Task A_block_that_breaks_a_rule_is_found_though_all_hashes_fit(string rule, string expected)
    {
        // The store keeps what it is told to keep.
        SourceResult result = await VerifyAsync(Store(Chain(rule)));

        result.Report!.Fault!.Index.Should().Be(4, "it is the last block");
        result.Report.Fault.Explanation.Should().Contain(expected);
        ChainSource source = ChainSource.In(_folder.Path)!;
        Func<Task> export = () => source.WriteAsync(Stream.Null, default);
        (await export.Should().ThrowAsync<IntegrityException>()).Which.Index.Should().Be(4);
    }

    [Fact]
    public async Task A_byte_changed_anywhere_in_the_database_of_a_stopped_node_is_found()
    {
        string database = Path.Combine(Store(Chain()), NodeStore.FileName);
        byte[] good = await File.ReadAllBytesAsync(database);
        for (int place = 0; place < good.Length; place += good.Length / LongRun.Amount(usual: 20, full: 2_000))
        {
            byte[] changed = [.. good];
            changed[place] ^= 1;
            await File.WriteAllBytesAsync(database, changed);
            SourceResult result = await VerifyAsync(_folder.Path);
            (result.Report is { Holds: true }).Should().BeFalse("of byte {0} changed", place);
            (result.Report is null ? result.FailureCode : 4).Should().Be(4, result.Failure);
        }
    }

    private static Block[] Chain(string? without = null)
    {
        List<Block> blocks = [Genesis.Of(Parameters)];
        for (int height = 1; height < 4; height++)
        {
            blocks.Add(Make(blocks, 50 * Coins.UnitsPerCoin));
        }

        Transaction.Payment payment = new(
            [new TransactionInput(new OutPoint(blocks[1].Transactions[0].Id, 0), Key, default)],
            [new TransactionOutput(Address.Of(Key), new Coins(49 * Coins.UnitsPerCoin))],
            new Coins(Coins.UnitsPerCoin));
        Ed25519Signature signature = Ed25519.Platform.Sign(Seed, payment.SignedBytes(blocks[0].Hash));
        payment = payment.WithSignatures([without == "signature" ? default : signature]);
        long reward = (without == "reward" ? 52 : 51) * Coins.UnitsPerCoin;
        blocks.Add(Make(blocks, reward, without != "work", payment));
        return [.. blocks];
    }

    private static Block Make(List<Block> blocks, long reward, bool isWorked = true, params Transaction[] more)
    {
        Transaction[] all =
        [
            new Transaction.Coinbase(blocks.Count, 0, "", [new TransactionOutput(Address.Of(Key), new Coins(reward))]),
            .. more,
        ];
        Header header = new(
            1, blocks[^1].Hash, Block.RootOf(all, out _), Parameters.GenesisTime + (uint)blocks.Count,
            Parameters.StartBits, 0);
        while (Parameters.Limit.IsMetBy(header.ComputeHash()) != isWorked)
        {
            header = header with { Nonce = header.Nonce + 1 };
        }

        return new Block(header, all);
    }

    private string Store(Block[] blocks)
    {
        using NodeStore store = NodeStore.Open(_folder.Path, blocks[0]);
        store.Commit([.. blocks.Skip(1).Select((block, i) => new StoreChange.PutBlock(block, i + 1, true))]);
        store.Close();
        return _folder.Path;
    }

    private async Task<string> ExportAsync(Block[] blocks)
    {
        string path = Path.Combine(_folder.Path, "chain.jsonl");
        await using FileStream file = File.Create(path);
        await ChainSource.In(Store(blocks))!.WriteAsync(file, default);
        return path;
    }

    private static byte[] Join(string[] lines) => Encoding.UTF8.GetBytes(string.Join('\n', lines) + "\n");

    private static async Task BreaksAsync(string path, byte[] file, int line, string because)
    {
        await File.WriteAllBytesAsync(path, file);
        VerificationText.Describe([await VerifyAsync(path)], null).Should().Contain($"BAD at line {line}: ", because);
    }

    private static Task<SourceResult> VerifyAsync(string source) =>
        Verification.AuditAsync(LedgerSources.Find(source, new(Path.GetTempPath())).Single(), default);
}
