using System.Diagnostics;
using Blockchain.Hosting.Sqlite;
using Blockchain.Infrastructure.Files;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Store;
using Blockchain.Tests;

namespace Blockchain.Open.Tests.Node.Store;

/// <summary>A node's write-ahead log is damaged, or vanishes while its database is overwritten.</summary>
public sealed class NodeLogTests : IDisposable
{
    private static readonly Block First = Genesis.Of(NetworkParameters.Test);
    private readonly TemporaryFolder _folder = new();

    private string Database => _folder.File(NodeStore.FileName);

    private string Log => $"{Database}-wal";

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_log_is_reported_and_kept_only_if_it_is_damaged_before_its_last_commit(bool isLast)
    {
        byte[] log = Kill(blocks: 4, isCheckpointed: false, damaged: isLast ? 4 : 3);

        using (StoppedNode node = StoppedNode.Open(_folder.Path))
        {
            (node.FindFault() ?? "none").Should().Match(isLast ? "none" : "*node.db-wal is damaged*start the node*");
        }

        using NodeStore store = Open();
        store.ReadChain().Blocks.Should().HaveCount(isLast ? 3 : 2);
        Directory.GetFiles(_folder.Path, "node.db-wal.damaged-*").Select(File.ReadAllBytes)
            .Should().BeEquivalentTo(isLast ? Array.Empty<byte[]>() : [log], options => options.WithStrictOrdering());
    }

    [Fact]
    public void The_intact_part_of_a_log_is_not_merged_into_a_newer_database_that_it_contradicts()
    {
        Kill(blocks: 40, isCheckpointed: true, damaged: 3);
        byte[] database = File.ReadAllBytes(Database);

        FluentActions.Invoking(Open).Should().Throw<IntegrityException>().WithMessage("*damaged*Move only that file*");

        File.ReadAllBytes(Database).Should().Equal(database);
        File.Move(Database, _folder.File("aside"));
        using NodeStore store = Open();
        store.ReadChain().Blocks.Should().BeEmpty();
    }

    // On macOS, the database cannot be opened for its hash while SQLite has it locked.
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_reader_checks_a_seal_beside_a_log(bool matches)
    {
        Kill(blocks: 2, isCheckpointed: false, damaged: 2);
        FileSeal.Write(matches ? Database : Log, _folder.File(NodeStore.SealName));

        using StoppedNode node = StoppedNode.Open(_folder.Path);

        (node.FindFault() ?? "none").Should().Match(matches ? "none" : "*does not match node.seal");
    }

    [FileSwapTheory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_deleted_log_is_not_called_saved_if_an_older_database_lacks_a_row(bool isTransaction)
    {
        Open().Close();
        File.Copy(Database, _folder.File("older"));
        using (NodeStore earlier = Open())
        {
            earlier.Commit([isTransaction ? new StoreChange.PutTransaction(Sample.Message()) : Put(1)]);
        }

        using NodeStore store = Open();
        store.Commit([new StoreChange.PutPeers(["http://127.0.0.1:1"])]);
        Overwrite(Database, _folder.File("older"));
        File.Delete(Log);

        store.Invoking(each => each.Close()).Should().Throw<StoreFaultException>().WithMessage("*may be lost*");
    }

    [FileSwapTheory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_deleted_log_is_saved_after_rows_were_replaced_and_dropped(int arrival)
    {
        StoreChange put = new StoreChange.PutTransaction(Sample.Message());
        StoreChange drop = new StoreChange.DropTransaction(Sample.Message().Id);
        using NodeStore store = Open();
        store.Commit([Put(1), Put(2), Put(3), put, put, drop, drop, put]);
        store.Commit([Put(1) with { Arrival = arrival }, new StoreChange.MarkInvalid(Put(3).Block.Hash)]);
        File.Delete(Log);

        store.Invoking(each => each.Close()).Should().Throw<StoreFaultException>().WithMessage("*have been saved*");
    }

    private static StoreChange.PutBlock Put(int height)
    {
        Transaction.Coinbase coinbase = new(height, 0, "test", []);
        Header header = new(
            1, First.Hash, Block.RootOf([coinbase], out _), (uint)height, First.Header.Bits, (uint)height);
        return new StoreChange.PutBlock(new Block(header, [coinbase]), height, false);
    }

    // On macOS, .NET cannot open a file that SQLite has locked.
    private static void Overwrite(string path, string source)
    {
        using Process copy = Process.Start("cp", [source, path]);
        copy.WaitForExit();
        copy.ExitCode.Should().Be(0);
    }

    private NodeStore Open() => NodeStore.Open(_folder.Path, First);

    /// <summary>Leaves the files of a node that was killed after one commit for each block.</summary>
    /// <param name="isCheckpointed">Whether the database already has every commit.</param>
    /// <param name="damaged">The block whose commit has a changed bit.</param>
    private byte[] Kill(int blocks, bool isCheckpointed, int damaged)
    {
        Open().Close();
        byte[] database = File.ReadAllBytes(Database), log;
        using (NodeStore store = Open())
        {
            long place = 0;
            for (int height = 1; height <= blocks; height++)
            {
                place = height == damaged ? new FileInfo(Log).Length + 100 : place;
                store.Commit([Put(height)]);
            }

            if (isCheckpointed)
            {
                // Pages that only the later commits change, and that the older database has no room for.
                store.Commit([new StoreChange.PutPeers([.. Enumerable.Range(1, 500).Select(n => $"http://peer-{n}")])]);
            }

            using FileStream file = new(Log, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            file.ReadExactly(log = new byte[file.Length]);
            log[place] ^= 1;
        }

        if (!isCheckpointed)
        {
            File.WriteAllBytes(Database, database);
        }

        File.WriteAllBytes(Log, log);
        return log;
    }
}
