using Blockchain.Bank.Store;
using Blockchain.Cli.Ledgers;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Audit;

namespace Blockchain.Tests.Bank;

/// <summary>A start refuses each kind of damage and names the block; a reader of a stopped bank finds every changed
/// byte.</summary>
public sealed class LedgerDamageTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly SampleLedger _sample = SampleLedger.Create();

    private LedgerFolder Files => new(_folder.Path);

    public void Dispose() => _folder.Dispose();

    [Slow]
    [Theory]
    [InlineData("DELETE FROM ledger WHERE idx = 3", 3, "but found block")]
    [InlineData("DELETE FROM ledger WHERE idx = 0", 0, "but found block")]
    [InlineData("UPDATE ledger SET hash = zeroblob(32) WHERE idx = 6", 6, "stored hash")]
    [InlineData("UPDATE ledger SET hash = x'00' WHERE idx = 6", 6, "row")]
    [InlineData("UPDATE ledger SET block = zeroblob(60) WHERE idx = 5", 5, "stored hash")]
    [InlineData("UPDATE ledger SET block = x'' WHERE idx = 5", 5, "row")]
    [InlineData("UPDATE ledger SET block = (SELECT block FROM ledger WHERE idx = 6) WHERE idx = 7", 7, "stored hash")]
    [InlineData("UPDATE accounts SET balance = balance + 1 WHERE id = 2", 10, "account 2")]
    [InlineData("UPDATE accounts SET name = 'mallory' WHERE id = 1", 10, "account 1")]
    [InlineData("UPDATE accounts SET public_key = (SELECT public_key FROM accounts WHERE id = 1) WHERE id = 3", 10,
        "key")]
    [InlineData("DELETE FROM accounts WHERE id = 3", 10, "2 accounts are stored")]
    [InlineData("DELETE FROM ledger WHERE idx = 10", 8, "sign")]
    [InlineData("INSERT INTO accounts VALUES (4, 'mallory', (SELECT public_key FROM accounts WHERE id = 1), 5)", 10,
        "opens")]
    [InlineData("UPDATE meta SET value = x'0102' WHERE name = 'checkpoint'", -1, "checkpoint")]
    [InlineData("UPDATE meta SET value = 'x' WHERE name = 'format'", -1, "format")]
    [InlineData("DROP TABLE accounts", -1, "tables")]
    [InlineData("DROP TABLE ledger", -1, "tables")]
    public void A_start_names_the_first_bad_block(string damage, long index, string explanation)
    {
        Write(damage: damage, close: false);

        Action start = () =>
        {
            using SqliteLedgerStore store = SqliteLedgerStore.Open(Files);
            LedgerReplay.Run(store);
        };

        IntegrityException fault = start.Should().Throw<IntegrityException>().Which;
        fault.Index.Should().Be(index);
        fault.Message.Should().Contain(explanation);
    }

    [Fact]
    public void A_rewritten_and_rehashed_ledger_contradicts_its_checkpoint()
    {
        Write(checkpointAt: 9, damage: null, close: false, mutate: blocks =>
        {
            // The abort at 7 never happened; everything behind it is hashed again.
            blocks.RemoveAt(7);
        });

        Action start = () =>
        {
            using SqliteLedgerStore store = SqliteLedgerStore.Open(Files);
            LedgerReplay.Run(store);
        };

        start.Should().Throw<IntegrityException>().Where(fault => fault.Index == 9)
            .WithMessage("the bank signed hash *");
    }

    [Slow]
    [Fact]
    public void Every_changed_byte_of_a_sealed_ledger_is_found()
    {
        Write(checkpointAt: 10, damage: null, close: true);
        byte[] good = File.ReadAllBytes(Files.Database);
        int unseen = 0;
        using (FileStream file = new(Files.Database, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite))
        {
            for (int i = 0; i < good.Length; i++)
            {
                Put(file, i, (byte)(good[i] ^ (1 << (i % 8))));
                unseen += LedgerSeal.FindFault(Files) is null ? 1 : 0;
                Put(file, i, good[i]);
            }
        }

        unseen.Should().Be(0);
        LedgerSeal.FindFault(Files).Should().BeNull("the file is as it was");
    }

    [Slow]
    [Fact]
    public void A_changed_byte_anywhere_is_reported_by_reader_and_start_and_nothing_else_happens()
    {
        const int Stride = 61;
        Write(checkpointAt: 10, damage: null, close: true);
        byte[] good = File.ReadAllBytes(Files.Database);
        for (int i = 0; i < good.Length; i += Stride)
        {
            byte[] bad = [.. good];
            bad[i] ^= 0x5A;
            File.WriteAllBytes(Files.Database, bad);

            (Audit().Report is { Holds: true }).Should().BeFalse("byte {0} was changed", i);
            ((Action)(() => SqliteLedgerStore.Open(Files)))
                .Should().Throw<IntegrityException>("byte {0} was changed", i);
            File.ReadAllBytes(Files.Database).Should().Equal(bad, "a damaged file is left as it was found");
        }
    }

    [Fact]
    public void A_changed_block_is_found_by_a_start_and_named_by_a_reader()
    {
        Write(checkpointAt: 10, damage: null, close: true);
        byte[] file = File.ReadAllBytes(Files.Database);
        int place = file.AsSpan().IndexOf(_sample.Blocks[6].Canonical.Span);
        place.Should().BePositive();
        file[place + 40] ^= 1;
        File.WriteAllBytes(Files.Database, file);

        ((Action)(() => SqliteLedgerStore.Open(Files)))
            .Should().Throw<IntegrityException>().WithMessage("*ledger.seal*verify*");
        Audit().Report!.Fault!.Index.Should().Be(6);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_reader_changes_nothing_and_sees_what_was_committed(bool cleanly)
    {
        Write(checkpointAt: 10, damage: null, close: cleanly);
        Dictionary<string, string> before = Contents();
        if (!cleanly)
        {
            before.Should().ContainKey("ledger.db-wal");
        }

        Audit().Report!.Fault.Should().BeNull();
        using (SqliteLedger ledger = SqliteLedger.OpenStopped(Files))
        {
            LedgerReplay.Records(ledger.Read).Should().HaveCount(_sample.Blocks.Count);
            ledger.ReadAccounts().Should().HaveCount(3);
            ledger.ReadCheckpoint()!.Index.Should().Be(10);
        }

        Contents().Should().BeEquivalentTo(before);
    }

    [Fact]
    public void A_reader_refuses_the_folder_of_a_running_bank()
    {
        using SqliteLedgerStore store = SqliteLedgerStore.Open(Files);

        Action act = () => SqliteLedger.OpenStopped(Files);

        act.Should().Throw<StoreFaultException>().WithMessage("*running bank*");
    }

    [Fact]
    public void A_reader_says_when_there_is_no_ledger()
    {
        Action act = () => SqliteLedger.OpenStopped(Files);

        act.Should().Throw<StoreFaultException>().WithMessage("*no ledger.db*");
    }

    private static void Put(FileStream file, int place, byte value)
    {
        file.Position = place;
        file.WriteByte(value);
        file.Flush();
    }

    private Dictionary<string, string> Contents() => Directory.GetFiles(_folder.Path)
        .ToDictionary(path => Path.GetFileName(path), path => Convert.ToHexString(File.ReadAllBytes(path)));

    /// <summary>As `verify` does it.</summary>
    private SourceResult Audit() =>
        Verification.AuditAsync(StoredLedgerSource.Of("bank", new LedgerFolder(_folder.Path)), default)
            .GetAwaiter().GetResult();

    private void Write(string? damage, bool close, int checkpointAt = 10, Action<List<Block>>? mutate = null)
    {
        List<Block> blocks = [.. _sample.Blocks];
        mutate?.Invoke(blocks);
        List<Hash> hashes = SampleLedger.HashesOf(blocks.Select(block => block.Canonical.ToArray()));
        using SqliteLedgerStore store = SqliteLedgerStore.Open(Files);
        store.Append(new LedgerBatch(0, blocks, hashes, _sample.CheckpointAt(checkpointAt)));
        if (damage is not null)
        {
            store.Query(damage);
        }

        if (close)
        {
            store.Close();
        }
        else
        {
            store.Dispose();
        }
    }
}
