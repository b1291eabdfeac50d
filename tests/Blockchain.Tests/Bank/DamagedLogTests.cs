using Blockchain.Bank.Store;
using Blockchain.Hosting.Sqlite;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Audit;

namespace Blockchain.Tests.Bank;

/// <summary>Damages and tears logs that SQLite has written over the stale frames of an earlier log.</summary>
public sealed class DamagedLogTests : IDisposable
{
    private const int Seed = 11;
    private const int Header = 32;
    private const int FrameHeader = 24;
    private const int Frame = FrameHeader + 4_096;
    private const int Sector = 512;

    // A sector ends inside the header of the 42nd frame.
    private const int Frames = 48;
    private readonly TemporaryFolder _folder = new();
    private readonly Random _random = new(Seed);

    // The log after each commit, and where that commit ends. The first entry is the stale log.
    private readonly List<(byte[] Log, int End)> _commits = [];
    private byte[] _database = [];

    private LedgerFolder Files => new(_folder.Path);

    private int Last => _commits.Count - 1;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_start_loses_no_commit_silently_unless_the_header_or_the_last_commit_is_damaged(bool isLarge)
    {
        Write(isLarge);
        for (int i = 0; i < 100; i++)
        {
            int commit = _random.Next(2, Last + 1);
            byte[] log = [.. _commits[commit].Log];
            int place = _random.Next(i % 10 == 0 ? Header : log.Length);
            log[place] ^= (byte)(1 << _random.Next(8));

            long? expected = place < Header ? 0
                : place < _commits[commit - 1].End ? null
                : place < _commits[commit].End ? commit - 1
                : commit;
            Start(log).Should().Be(expected, "seed {0} damages byte {1} after commit {2}", Seed, place, commit);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Every_changed_bit_and_cleared_field_in_the_header_of_a_commit_before_the_last_is_noticed(bool isLarge)
    {
        Write(isLarge);
        for (int commit = 2; commit <= Last; commit++)
        {
            (byte[] log, int start) = (_commits[commit].Log[.._commits[commit].End], _commits[commit - 1].End - Frame);
            for (int bit = 0; bit < FrameHeader * 8; bit++)
            {
                log[start + (bit / 8)] ^= (byte)(1 << (bit % 8));
                Discarded(log).Should().Be(2, "bit {0} of commit {1} is changed", bit, commit - 1);
                log[start + (bit / 8)] ^= (byte)(1 << (bit % 8));
            }

            for (int field = 0; field < FrameHeader; field += 4)
            {
                Discarded(Cleared(log, start + field, 4)).Should().Be(2, "field {0} of {1} is zero", field, commit - 1);
            }
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_lost_sector_is_noticed_if_two_commit_records_follow_it(bool isLarge)
    {
        Write(isLarge);
        byte[] log = _commits[Last].Log;
        int record = _commits[Last - 1].End - Frame;
        for (int place = Sector; place < _commits[Last].End; place += Sector)
        {
            byte[] damaged = Cleared(log, place, Sector);
            bool hitsRecord = _commits.TakeLast(2).Any(
                commit => place < commit.End - Frame + FrameHeader && place + Sector > commit.End - Frame);
            if (!hitsRecord)
            {
                bool losesTwo = !damaged.AsSpan(0, record + Frame).SequenceEqual(log.AsSpan(0, record + Frame));
                (Discarded(damaged) > 1).Should().Be(losesTwo, "the sector at {0} is lost", place);
            }
        }

        // The limit: without the record between them, two commits look like one torn write.
        Start(Cleared(log, record, FrameHeader)).Should().Be(Last - 2);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void No_cut_or_torn_write_stops_a_start(bool isLarge)
    {
        Write(isLarge);
        for (int i = 0; i < 30; i++)
        {
            int length = _random.Next(_commits[Last].End + 1);
            Start(_commits[Last].Log[..length])
                .Should().Be(_commits.Skip(1).Count(commit => commit.End <= length), "it is cut at {0}", length);

            int commit = _random.Next(2, Last + 1);
            Start(Torn(commit, _ => _random.Next(4) > 0)).Should().BeInRange(commit - 1, commit);
        }

        for (int commit = 2; commit <= Last; commit++)
        {
            for (int edge = _commits[commit - 1].End / Sector; edge * Sector < _commits[commit].End; edge++)
            {
                foreach (Func<int, bool> isWritten in (Func<int, bool>[])
                    [sector => sector != edge, sector => sector > edge, sector => sector < edge])
                {
                    Discarded(Torn(commit, isWritten)).Should().BeLessThan(2, "{0} is torn at {1}", commit, edge);
                }
            }
        }
    }

    [Fact]
    public void A_torn_write_over_a_rolled_back_transaction_does_not_stop_a_start()
    {
        Write(isLarge: false);
        using (SqliteLedgerStore store = SqliteLedgerStore.Open(Files))
        {
            store.Query("PRAGMA cache_size=5; BEGIN; INSERT INTO meta VALUES ('spilled', zeroblob(200000)); ROLLBACK");
            new FileInfo(Files.Log).Length.Should().BeGreaterThan(20 * Frame);
            store.Query($"UPDATE meta SET value = {Last + 1} WHERE name = 'n'");
        }

        _database = File.ReadAllBytes(Files.Database);
        byte[] log = File.ReadAllBytes(Files.Log);

        Start(log).Should().Be(Last + 1);
        Start(Cleared(log, Header + FrameHeader, Sector)).Should().Be(Last);
    }

    [Fact]
    public void A_reader_reports_the_damage_and_only_a_restored_start_accepts_it_and_keeps_the_log()
    {
        Write(isLarge: true);
        byte[] log = Cleared(_commits[Last].Log, _commits[3].End, 4);
        Start(log).Should().BeNull();
        Dictionary<string, string> before = FileSwap.Contents(Files.Path);

        using (SqliteLedger reader = SqliteLedger.OpenStopped(Files))
        {
            reader.FindFault(reader.Count).Should().Match($"*ledger.db-wal is damaged*last {Last - 3} commits*");
        }

        FileSwap.Contents(Files.Path).Should().Equal(before);
        using (SqliteLedgerStore store = SqliteLedgerStore.Open(Files, isBackup: true))
        {
            store.MayBeBackup.Should().BeTrue();
            store.Query("SELECT value FROM meta WHERE name = 'n'").Should().Be(3L);
        }

        File.ReadAllBytes(Directory.GetFiles(Files.Path, "ledger.db-wal.damaged-*").Single()).Should().Equal(log);
    }

    // On macOS, the database cannot be opened for its hash while SQLite has it locked.
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_reader_checks_a_seal_beside_a_log(bool matches)
    {
        Write(isLarge: false);
        FileSeal.Write(matches ? Files.Database : Files.Log, Files.Seal);

        using SqliteLedger reader = SqliteLedger.OpenStopped(Files);

        (reader.FindFault(reader.Count) ?? "none").Should().Match(matches ? "none" : "*does not match ledger.seal");
    }

    private static int Discarded(byte[] log)
    {
        using MemoryStream stream = new(log);
        return WalFormat.CountDiscardedCommits(stream);
    }

    private static byte[] Cleared(byte[] log, int start, int length)
    {
        byte[] copy = [.. log];
        copy.AsSpan(start, length).Clear();
        return copy;
    }

    /// <summary>The log if only some sectors of a commit have reached the disk.</summary>
    private byte[] Torn(int commit, Func<int, bool> isWritten)
    {
        byte[] log = [.. _commits[commit - 1].Log];
        for (int sector = _commits[commit - 1].End / Sector; sector * Sector < _commits[commit].End; sector++)
        {
            if (isWritten(sector))
            {
                _commits[commit].Log.AsSpan(sector * Sector, Sector).CopyTo(log.AsSpan(sector * Sector));
            }
        }

        return log;
    }

    /// <summary>Commit n stores the number n, in one frame or in several.</summary>
    private void Write(bool isLarge)
    {
        using (SqliteLedgerStore store = SqliteLedgerStore.Open(Files))
        {
            SampleLedger sample = SampleLedger.Create();
            store.Append(new LedgerBatch(0, sample.Blocks, sample.Hashes(), null));
            store.Query("INSERT INTO meta VALUES ('n', 0)");
            for (int stale = 2 * Frames; stale >= 0; stale--)
            {
                store.Query($"UPDATE meta SET value = {stale} WHERE name = 'n'");
            }

            store.Query("PRAGMA wal_checkpoint(RESTART)");
            _commits.Add((ReadLog(), Header));
            while (_commits[Last].End < Frames * Frame)
            {
                int number = _commits.Count;
                string insert = $"INSERT INTO meta VALUES ('{number}', zeroblob({_random.Next(20_000)}));";
                store.Query($"BEGIN; UPDATE meta SET value = {number} WHERE name = 'n'; {(isLarge ? insert : "")} END");
                byte[] log = ReadLog();
                int frames = Enumerable.Range(0, (log.Length - Header) / Frame)
                    .Count(frame => log.AsSpan(Header + (frame * Frame) + 8, 8).SequenceEqual(log.AsSpan(16, 8)));
                _commits.Add((log, Header + (frames * Frame)));
            }
        }

        _database = File.ReadAllBytes(Files.Database);
    }

    private byte[] ReadLog()
    {
        using FileStream file = new(Files.Log, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        byte[] log = new byte[file.Length];
        file.ReadExactly(log);
        return log;
    }

    /// <returns>The number of the last commit that a start finds; null if it refuses, and changes nothing.</returns>
    private long? Start(byte[] log)
    {
        File.WriteAllBytes(Files.Database, _database);
        File.WriteAllBytes(Files.Log, log);
        try
        {
            using SqliteLedgerStore store = SqliteLedgerStore.Open(Files);
            return (long)store.Query("SELECT value FROM meta WHERE name = 'n'")!;
        }
        catch (IntegrityException damage) when (damage.HasRemedy)
        {
            File.ReadAllBytes(Files.Log).AsSpan().SequenceEqual(log).Should().BeTrue();
            File.ReadAllBytes(Files.Database).AsSpan().SequenceEqual(_database).Should().BeTrue();
            return null;
        }
    }
}
