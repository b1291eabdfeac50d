using System.Globalization;
using System.Text.Json;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;
using Blockchain.IntegrationTests.Support;
using Microsoft.Data.Sqlite;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>`export` and `verify` of the built executable, on folders that were made by the shipping hosts.</summary>
public sealed class VerifyTests(LedgerFixture fixture) : IClassFixture<LedgerFixture>, IDisposable
{
    private readonly TempFolder _data = fixture.Copy();

    public void Dispose() => _data.Dispose();

    [Fact]
    public async Task All_ledgers_of_a_data_folder_are_good_and_equal()
    {
        RunResult result = await InProcess.RunAsync(_data, "verify", _data.Path);

        result.ExitCode.Should().Be(0, result.ToString());
        result.Lines.Should().HaveCount(13, result.ToString());
        result.Lines[..12].Chunk(3).Should().OnlyContain(lines =>
            lines[0].Contains(": good: ") && lines[0].Contains("30.00") && lines[2].StartsWith("  last block dated "));
        result.Lines[12].Should().StartWith("All 4 ");
    }

    [Fact]
    public async Task A_folder_that_hides_a_name_in_the_data_folder_is_named()
    {
        using TempFolder other = fixture.Copy();

        RunResult hiding = await ProcessRunner.RunAsync(_data, "verify", "bank", "--data", other.Path);
        RunResult same = await ProcessRunner.RunAsync(_data, "verify", "bank");

        hiding.ExitCode.Should().Be(0, hiding.ToString());
        hiding.Errors.Should().Match($"warning: reading the folder *{_data.Sub("bank")}. To read {other.Sub("bank")}*");
        same.Errors.Should().NotContain("reading the folder");
    }

    [Fact]
    public async Task The_report_is_one_json_object_when_asked_for()
    {
        RunResult result = await InProcess.RunAsync(_data, "verify", "bank", "client-2", "--json");

        using JsonDocument report = JsonDocument.Parse(result.Output);
        report.RootElement.GetProperty("holds").GetBoolean().Should().BeTrue();
        report.RootElement.GetProperty("parting").ValueKind.Should().Be(JsonValueKind.Null);
        report.RootElement.GetProperty("sources").EnumerateArray()
            .Select(source => source.GetProperty("source").GetString()).Should().Equal("bank", "client-2");
    }

    [Fact]
    public async Task Exports_of_the_bank_and_of_every_client_are_the_same_bytes()
    {
        RunResult bank = await ProcessRunner.RunAsync(_data, "export", "bank");

        bank.ExitCode.Should().Be(0, bank.ToString());
        bank.Lines.Length.Should().BeGreaterThanOrEqualTo(LedgerFixture.LeastBlocks);
        bank.Errors.Should().Match("last block dated 20??-??-?? ??:?? UTC*").And.NotContain("is stopped");
        for (int i = 1; i <= 3; i++)
        {
            RunResult client = await ProcessRunner.RunAsync(_data, "export", $"client-{i}");
            client.Lines[..^1].Should().Equal(bank.Lines[..^1]);
            client.Errors.Should().Contain("this client is stopped");
        }
    }

    [Fact]
    public async Task A_byte_changed_in_a_clients_chain_is_found_and_its_block_is_named()
    {
        string chain = _data.Sub("clients", "client-1", "chain.log");
        byte[] bytes = await File.ReadAllBytesAsync(chain);
        int place = bytes.AsSpan().LastIndexOf("for the tests"u8);
        bytes[place] ^= 1;
        await File.WriteAllBytesAsync(chain, bytes);
        int last = (await ProcessRunner.RunAsync(_data, "export", "bank")).Lines
            .Select((line, index) => line.Contains("for the tests", StringComparison.Ordinal) ? index : -1).Max();

        RunResult verify = await InProcess.RunAsync(_data, "verify", "client-1");
        RunResult export = await ProcessRunner.RunAsync(_data, "export", "client-1");

        verify.ExitCode.Should().Be(4, verify.ToString());
        verify.Output.Should().Contain($"block {last}");
        export.ExitCode.Should().Be(4, export.ToString());
        export.Errors.Should().StartWith("blockchain: ").And.Contain($"block {last}");
    }

    [Theory]
    [InlineData(0.1)]
    [InlineData(0.5)]
    [InlineData(0.999)]
    public async Task A_byte_changed_anywhere_in_the_banks_database_is_found(double where)
    {
        string database = _data.Sub("bank", "ledger.db");
        byte[] bytes = await File.ReadAllBytesAsync(database);
        bytes[(int)(where * (bytes.Length - 1))] ^= 0x20;
        await File.WriteAllBytesAsync(database, bytes);

        RunResult result = await InProcess.RunAsync(_data, "verify", "bank");

        result.ExitCode.Should().Be(4, result.ToString());
    }

    [Fact]
    public async Task A_bank_rewritten_and_hashed_again_parts_from_its_clients_where_it_was_rewritten()
    {
        int rewritten = Rewrite(_data.Sub("bank", "ledger.db"), ChangeView);
        File.Delete(_data.Sub("bank", "ledger.seal"));

        RunResult alone = await InProcess.RunAsync(_data, "verify", "bank");
        RunResult compared = await InProcess.RunAsync(_data, "verify", "bank", "client-3");

        alone.ExitCode.Should().Be(4, "the checkpoint does not fit any more: {0}", alone);
        compared.ExitCode.Should().Be(4, compared.ToString());
        compared.Output.Should().Contain($"part at block {rewritten}");
    }

    [Fact]
    public async Task A_chain_with_a_torn_tail_behind_what_was_promised_is_no_fault_but_a_lost_block_is()
    {
        string chain = _data.Sub("clients", "client-2", "chain.log");
        await using (FileStream file = new(chain, FileMode.Append))
        {
            file.Write([0, 0]);
        }

        RunResult torn = await InProcess.RunAsync(_data, "verify", "client-2");
        byte[] bytes = await File.ReadAllBytesAsync(chain);
        await File.WriteAllBytesAsync(chain, bytes[..(bytes.Length - 10)]);
        RunResult cut = await InProcess.RunAsync(_data, "verify", "client-2");

        torn.ExitCode.Should().Be(0, torn.ToString());
        cut.ExitCode.Should().Be(4, cut.ToString());
    }

    [Fact]
    public async Task Sources_that_are_none_are_usage_errors()
    {
        RunResult nowhere = await InProcess.RunAsync(_data, "verify", "nobody");
        RunResult several = await ProcessRunner.RunAsync(_data, "export", _data.Path);

        nowhere.ExitCode.Should().Be(2, nowhere.ToString());
        nowhere.Errors.Split('\n').Should().ContainSingle().Which
            .Should().StartWith("blockchain: ").And.Contain("nobody");
        several.ExitCode.Should().Be(2, several.ToString());
    }

    [Fact]
    public async Task An_exported_file_and_a_receipt_are_verified_without_the_ledger()
    {
        RunResult export = await ProcessRunner.RunAsync(_data, "export", "client-2");
        string file = _data.Sub("ledger.jsonl");
        await File.WriteAllTextAsync(file, export.Output + "\n");
        string txid = export.Lines.Last(line => line.Contains("\"txid\"", StringComparison.Ordinal))
            .Split("\"txid\":\"")[1][..32];
        RunResult receipt = await InProcess.RunAsync(_data, "receipt", txid, "bank");
        string shown = _data.Sub("r.json");
        await File.WriteAllTextAsync(shown, receipt.Output);

        RunResult good = await InProcess.RunAsync(_data, "verify", file, shown, "bank");
        await File.WriteAllTextAsync(file, export.Output.Replace("for the tests", "for the guests") + "\n");
        RunResult bad = await InProcess.RunAsync(_data, "verify", file);

        good.ExitCode.Should().Be(0, good.ToString());
        good.Output.Should().Contain("signed by the payer and by the bank").And.Contain("Both ");
        bad.ExitCode.Should().Be(4, bad.ToString());
        bad.Output.Should().Contain("BAD at line ");
    }

    [Fact]
    public async Task Every_reader_says_in_its_first_line_that_an_added_block_is_unconfirmed()
    {
        RunResult honest = await InProcess.RunAsync(_data, "verify", "bank", "--json");
        using JsonDocument bank = JsonDocument.Parse(honest.Output);
        string key = bank.RootElement.GetProperty("sources")[0].GetProperty("bankKey").GetString()!;
        int added = Rewrite(_data.Sub("bank", "ledger.db"), static blocks =>
        {
            Block.View view = blocks.OfType<Block.View>().Last();
            BlockKey place = new(new Token(blocks[^1].Key.Token.Clock + 1, 0), 0);
            blocks.Add(new Block.View(view.Epoch + 1, place, blocks.Max(each => each.BookedMs ?? 0), view.Members,
                view.BankKey)
            { Format = view.Format });
            return blocks.Count - 1;
        });
        Hash seal = Hash.Of(await File.ReadAllBytesAsync(_data.Sub("bank", "ledger.db")));
        await File.WriteAllTextAsync(_data.Sub("bank", "ledger.seal"), $"{seal}\n");
        File.Delete(_data.Sub("bank", "bank.key"));
        (string file, string caveat) = (_data.Sub("ledger.jsonl"), $"block {added} is unconfirmed and not counted");

        RunResult export = await ProcessRunner.RunAsync(_data, "export", "bank", "--output", file);

        export.Errors.Should().Contain($"warning: {caveat}");
        string[][] commands =
        [
            ["verify", file], ["verify", "bank", "--bank-key", key], ["diff", file, "client-1"], ["report", file],
            ["statement", "client-1", "bank", "--bank-key", key],
        ];
        foreach (string[] command in commands)
        {
            RunResult result = await ProcessRunner.RunAsync(_data, command);
            result.ExitCode.Should().Be(0, result.ToString());
            result.Lines[0].Should().Contain(caveat);
        }
    }

    [Fact]
    public async Task The_folder_of_a_running_bank_is_exit_1()
    {
        using FolderLock running = FolderLock.Take(_data.Sub("bank"));

        RunResult verify = await InProcess.RunAsync(_data, "verify", "bank", "client-2");

        verify.ExitCode.Should().Be(1, verify.ToString());
        verify.Output.Should().Contain("in use by a running bank").And.Contain("client-2: good");
    }

    [Fact]
    public async Task A_source_that_does_not_answer_is_exit_3()
    {
        string address = string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{Ports.Free()}");

        RunResult verify = await InProcess.RunAsync(_data, "verify", address, "bank");
        RunResult export = await ProcessRunner.RunAsync(_data, "export", address);

        verify.ExitCode.Should().Be(3, verify.ToString());
        verify.Output.Should().Contain("not verified").And.Contain("bank: good");
        export.ExitCode.Should().Be(3, export.ToString());
    }

    [Fact]
    public async Task A_payment_that_its_owner_did_not_sign_is_found_behind_the_last_checkpoint_and_named()
    {
        int forged = Rewrite(_data.Sub("bank", "ledger.db"), static blocks =>
        {
            Block.Payment last = blocks.OfType<Block.Payment>().Last();
            BlockKey key = new(new Token(blocks[^1].Key.Token.Clock + 1, last.Key.Token.Client), 0);
            Transfer transfer = last.Transfer with { Id = new TransferId(17), Amount = new Money(1) };
            int epoch = blocks.OfType<Block.View>().Last().Epoch;
            blocks.Add(new Block.Payment(epoch, key, transfer, Outcome.Success, new OwnerSignature(1, default)));
            return blocks.Count - 1;
        });
        File.Delete(_data.Sub("bank", "ledger.seal"));

        RunResult result = await InProcess.RunAsync(_data, "verify", "bank");

        result.ExitCode.Should().Be(4, result.ToString());
        result.Output.Should().Contain($"at block {forged}: ");
    }

    /// <summary>Changes the time of the last view, which no client signs.</summary>
    /// <returns>The index of the view.</returns>
    private static int ChangeView(List<Block> blocks)
    {
        int index = blocks.FindLastIndex(block => block is Block.View);
        Block.View view = (Block.View)blocks[index];
        blocks[index] = new Block.View(view.Epoch, view.Key, view.UnixMs + 1, view.Members, view.BankKey);
        return index;
    }

    /// <summary>Changes the blocks of a bank, and makes all hashes fit.</summary>
    private static int Rewrite(string path, Func<List<Block>, int> change)
    {
        using SqliteConnection database = new($"Data Source={path};Pooling=False");
        database.Open();
        List<Block> blocks = [];
        using (SqliteCommand read = database.CreateCommand())
        {
            read.CommandText = "SELECT block FROM ledger ORDER BY idx";
            using SqliteDataReader rows = read.ExecuteReader();
            while (rows.Read())
            {
                blocks.Add(Block.Decode((byte[])rows[0]));
            }
        }

        int index = change(blocks);
        Hash head = Hash.Empty;
        for (int i = 0; i < blocks.Count; i++)
        {
            head = blocks[i].HashAfter(head);
            byte[] hash = new byte[Hash.Size];
            head.CopyTo(hash);
            using SqliteCommand write = database.CreateCommand();
            write.CommandText = "INSERT OR REPLACE INTO ledger VALUES ($idx, $block, $hash)";
            write.Parameters.AddWithValue("$block", blocks[i].Canonical.ToArray());
            write.Parameters.AddWithValue("$hash", hash);
            write.Parameters.AddWithValue("$idx", i);
            write.ExecuteNonQuery();
        }

        return index;
    }
}
