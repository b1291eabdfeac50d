using Blockchain.Bank;
using Blockchain.Bank.Store;
using Blockchain.Client.Files;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Audit;

namespace Blockchain.Tests.Scenarios.Guidance;

/// <summary>A store confirms only what its next start will read, and never deletes a log that has content.</summary>
public sealed class ReplacedFileTests : IDisposable
{
    private const string Replaced = "*deleted, moved or replaced*";
    private readonly TemporaryFolder _folder = new();
    private readonly SampleLedger _sample = SampleLedger.Create();

    private LedgerFolder Bank => new(_folder.File("bank"));

    public void Dispose() => _folder.Dispose();

    [FileSwapTheory]
    [InlineData("ledger.db", false)]
    [InlineData("ledger.db", true)]
    [InlineData("ledger.db-wal", false)]
    public void No_commit_is_confirmed_after_a_file_is_gone(string name, bool deletes)
    {
        using SqliteLedgerStore store = SqliteLedgerStore.Open(Bank);
        Append(store, 4);

        FileSwap.Apply(Path.Combine(Bank.Path, name), deletes);

        store.Invoking(each => Append(each, 1)).Should().Throw<StoreFaultException>().WithMessage(Replaced);
        store.Count.Should().Be(4);
        CloseWithoutChanges(store);
    }

    [FileSwapTheory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_deleted_log_stops_the_store_and_is_saved_in_the_database(bool commits)
    {
        using (SqliteLedgerStore store = SqliteLedgerStore.Open(Bank))
        {
            Append(store, 4);
            File.Delete(Bank.Log);
            Action use = commits ? () => Append(store, 1) : store.Close;
            use.Should().Throw<StoreFaultException>().WithMessage("*saved in the database, so do not put it back*");
        }

        using SqliteLedgerStore next = SqliteLedgerStore.Open(Bank, mayBegin: false);
        next.Count.Should().Be(commits ? 5 : 4);
    }

    [FileSwapTheory]
    [InlineData("INSERT INTO meta VALUES ('note', 1)")]
    [InlineData("UPDATE accounts SET balance = balance + 1")]
    public void A_deleted_log_is_not_merged_into_a_backup_that_overwrote_its_database(string logged)
    {
        using SqliteLedgerStore store = SqliteLedgerStore.Open(Bank);
        Append(store, 4);
        store.Query("PRAGMA wal_checkpoint(TRUNCATE)");
        byte[] backup = FileSwap.Read(Bank.Database);
        Append(store, 1);
        store.Query("PRAGMA wal_checkpoint(TRUNCATE)");
        store.Query(logged);

        FileSwap.Write(Bank.Database, backup);
        File.Delete(Bank.Log);

        CloseWithoutChanges(store);
    }

    [FileSwapTheory]
    [InlineData("ledger.db")]
    [InlineData("ledger.db-wal")]
    public void A_stop_after_a_replacement_keeps_what_was_confirmed(string name)
    {
        using SqliteLedgerStore store = SqliteLedgerStore.Open(Bank);
        Append(store, 4);
        FileSwap.Apply(Path.Combine(Bank.Path, name));

        CloseWithoutChanges(store);

        using SqliteLedgerStore next = SqliteLedgerStore.Open(Bank, mayBegin: false);
        next.Count.Should().Be(4);
    }

    [FileSwapTheory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_bank_that_has_lost_its_folder_leaves_its_successor_alone(bool deletes)
    {
        using SqliteLedgerStore old = SqliteLedgerStore.Open(Bank);
        Directory.Move(Bank.Path, _folder.File("moved"));
        if (deletes)
        {
            Directory.Delete(_folder.File("moved"), recursive: true);
        }

        using SqliteLedgerStore successor = SqliteLedgerStore.Open(Bank);
        Append(successor, 4);

        CloseWithoutChanges(old);
    }

    [FileSwapTheory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_linked_ledger_is_guarded_and_survives_a_checkpoint(bool linksFolder)
    {
        LedgerFolder real = new(Directory.CreateDirectory(_folder.File("disk")).FullName);
        Directory.CreateDirectory(linksFolder ? real.Path : Bank.Path);
        File.CreateSymbolicLink(linksFolder ? Bank.Path : Bank.Database, linksFolder ? real.Path : real.Database);
        using SqliteLedgerStore store = SqliteLedgerStore.Open(Bank);
        Append(store, 3);
        store.Query("PRAGMA wal_checkpoint(TRUNCATE)");
        Append(store, 1);

        FileSwap.Apply(real.Log);

        store.Invoking(each => Append(each, 1)).Should().Throw<StoreFaultException>().WithMessage(Replaced);
    }

    [Fact]
    public void A_log_is_not_merged_into_an_older_copy_of_its_database()
    {
        using (SqliteLedgerStore killed = SqliteLedgerStore.Open(Bank))
        {
            FileSwap.Copy(Bank.Database, _folder.File("older"));
            Append(killed, _sample.Blocks.Count);
            killed.Query("PRAGMA wal_checkpoint(TRUNCATE)");
            killed.Append(new LedgerBatch(killed.Count, [], [], _sample.CheckpointAt(7)));
        }

        File.Move(_folder.File("older"), Bank.Database, overwrite: true);
        Dictionary<string, string> before = FileSwap.Contents(Bank.Path);

        Assert.Throws<IntegrityException>(() => BankHost.Build(new() { DataDirectory = _folder.Path }));

        FileSwap.Contents(Bank.Path).Should().Equal(before);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("\n")]
    public void A_log_without_its_database_is_never_deleted(string? left)
    {
        using (SqliteLedgerStore killed = SqliteLedgerStore.Open(Bank))
        {
            Append(killed, 4);
        }

        byte[] log = File.ReadAllBytes(Bank.Log);
        File.Delete(Bank.Database);
        if (left is not null)
        {
            File.WriteAllText(Bank.Database, left);
        }

        Assert.Throws<StoreFaultException>(() => SqliteLedgerStore.Open(Bank, mayBegin: false));
        Assert.ThrowsAny<Exception>(() =>
        {
            using SqliteLedger reader = SqliteLedger.OpenStopped(Bank);
            reader.ReadAccounts();
        });
        SqliteLedgerStore.Open(Bank).Close();

        File.ReadAllBytes(Directory.GetFiles(Bank.Path, "ledger.db-wal.2*").Single()).Should().Equal(log);
    }

    [FileSwapTheory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_intent_log_follows_its_own_compaction_but_no_other_replacement(bool deletes)
    {
        string path = _folder.File("intents.log");
        using IntentLog log = IntentLog.Open(path, out _);
        log.HoldAll(new LedgerState());
        log.Flush(durably: true);

        FileSwap.Apply(path, deletes);

        log.Invoking(each => each.HoldAll(new())).Should().Throw<StoreFaultException>().WithMessage(Replaced);
        log.Accept(new Transfer(new TransferId(1), 1, 2, new Money(300), "", 0));
        log.Invoking(each => each.Flush(durably: true)).Should().Throw<StoreFaultException>().WithMessage(Replaced);
    }

    [FileSwapTheory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_replaced_chain_gets_no_checkpoint(bool deletes)
    {
        using ChainFile chain = ChainFile.Open(_folder.File("chain.log"), null, out _);

        FileSwap.Apply(_folder.File("chain.log"), deletes);

        chain.Invoking(each => each.Flush()).Should().Throw<StoreFaultException>().WithMessage(Replaced);
    }

    private void CloseWithoutChanges(SqliteLedgerStore store)
    {
        Dictionary<string, string> before = FileSwap.Contents(Bank.Path);
        store.Invoking(each => each.Close()).Should().Throw<StoreFaultException>().WithMessage(Replaced);
        FileSwap.Contents(Bank.Path).Should().Equal(before);
    }

    private void Append(SqliteLedgerStore store, int count) => store.Append(new LedgerBatch(
        store.Count, [.. _sample.Blocks.Skip((int)store.Count).Take(count)],
        _sample.Hashes().GetRange((int)store.Count, count), null));
}
