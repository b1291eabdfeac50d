using Blockchain.Bank.Store;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Audit;

namespace Blockchain.Tests.Bank;

/// <summary>What a start finds in the folder of a killed bank: all that was committed, and less only where files were
/// cut, changed or left out of a copy.</summary>
public sealed class KilledLedgerTests : IDisposable
{
    private const int Seed = 7;
    private const int Cases = 150;
    private readonly TemporaryFolder _folder = new();
    private readonly SampleLedger _sample = SampleLedger.Create();

    private LedgerFolder Files => new(_folder.Path);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_killed_bank_comes_back_with_every_block_that_it_committed()
    {
        Write();

        Start().Should().Be(_sample.Blocks.Count);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_last_commit_that_a_power_loss_tore_is_dropped_and_those_before_it_stay(bool isCut)
    {
        Write();
        byte[] log = File.ReadAllBytes(Files.Log);
        if (isCut)
        {
            File.WriteAllBytes(Files.Log, log[..^100]);
        }
        else
        {
            log[^100] ^= 1;
            File.WriteAllBytes(Files.Log, log);
        }

        Start().Should().Be(_sample.Blocks.Count - 1);
    }

    [Fact]
    public void A_copy_without_the_log_is_called_incomplete_and_may_be_a_backup()
    {
        Write();
        File.Delete(Files.Log);
        using (SqliteLedger copy = SqliteLedger.OpenStopped(Files))
        {
            copy.FindFault(copy.Read(0, 100).Count).Should().Contain("blocks may be missing")
                .And.Contain("ledger.db-wal");
        }

        for (int start = 0; start < 2; start++)
        {
            using SqliteLedgerStore store = SqliteLedgerStore.Open(Files, mayBegin: false);
            store.Count.Should().BeInRange(1, _sample.Blocks.Count - 1);
            store.MayBeBackup.Should().BeTrue("start {0}: the clients may hold more", start);
        }
    }

    [Fact]
    public void A_copy_without_the_log_of_a_young_ledger_holds_no_blocks_and_is_refused()
    {
        using (SqliteLedgerStore store = SqliteLedgerStore.Open(Files))
        {
            Append(store, 0, _sample.Blocks.Count);
        }

        File.WriteAllText(Files.Key, "a key");
        File.Delete(Files.Log);
        byte[] database = File.ReadAllBytes(Files.Database);

        ((Action)(() => SqliteLedgerStore.Open(Files, mayBegin: false)))
            .Should().Throw<StoreFaultException>().WithMessage("*holds no blocks*ledger.db-wal*--new-ledger*")
            .Which.Message.Split("\n  - ").Should().HaveCount(5, "each of the four remedies has a line");
        File.ReadAllBytes(Files.Database).Should().Equal(database, "what a start refuses is left as it was found");
        using SqliteLedger copy = SqliteLedger.OpenStopped(Files);
        copy.FindFault(0).Should().Contain("holds no blocks").And.NotContain("\n");
    }

    [Fact]
    public void A_byte_changed_in_the_database_of_a_killed_bank_is_found_or_nothing_is_read_from_it()
    {
        Write();
        byte[] database = File.ReadAllBytes(Files.Database);
        byte[] log = File.ReadAllBytes(Files.Log);
        Random random = new(Seed);
        int found = 0;
        for (int i = 0; i < Cases; i++)
        {
            int place = random.Next(database.Length);
            byte[] changed = [.. database];
            changed[place] ^= (byte)random.Next(1, 256);
            File.WriteAllBytes(Files.Database, changed);
            File.WriteAllBytes(Files.Log, log);
            try
            {
                Start().Should().Be(_sample.Blocks.Count, "seed {0}, byte {1} was changed", Seed, place);
            }
            catch (Exception fault) when (fault is IntegrityException or StoreFaultException)
            {
                found++;
            }
        }

        found.Should().BePositive();
    }

    /// <summary>Some blocks in the database, the others in the log, the last in a commit of its own.</summary>
    private void Write()
    {
        using SqliteLedgerStore store = SqliteLedgerStore.Open(Files);
        Append(store, 0, 5);
        store.Query("PRAGMA wal_checkpoint(TRUNCATE)");
        Append(store, 5, _sample.Blocks.Count - 6);
        Append(store, _sample.Blocks.Count - 1, 1);
    }

    private void Append(SqliteLedgerStore store, int from, int count) => store.Append(new LedgerBatch(
        from, [.. _sample.Blocks.Skip(from).Take(count)], _sample.Hashes().GetRange(from, count), null));

    /// <returns>The number of blocks, each of them as it was written.</returns>
    private long Start()
    {
        using SqliteLedgerStore store = SqliteLedgerStore.Open(Files);
        IReadOnlyList<StoredRow> rows = store.Read(0, 100);
        rows.Select(row => row.Hash).Should().Equal(_sample.Hashes().Take(rows.Count));
        if (rows.Count == _sample.Blocks.Count)
        {
            LedgerReplay.Run(store).Head.Should().Be(_sample.Hashes()[^1]);
        }

        return rows.Count;
    }
}
