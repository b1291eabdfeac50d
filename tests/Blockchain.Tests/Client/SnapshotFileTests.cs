using Blockchain.Client.Files;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Scenarios.Forgery;

namespace Blockchain.Tests.Client;

public sealed class SnapshotFileTests : IDisposable
{
    private const string Build = "0.8.0 test";

    private readonly TemporaryFolder _data = new();
    private readonly HonestLedger _ledger = HonestLedger.Of(3);
    private readonly int _covered;

    public SnapshotFileTests()
    {
        _covered = _ledger.WholePart(_ledger.Blocks.Length / 2);
        Store(_ledger, _covered);
        using (ClientFolder folder = Open())
        {
            folder.Snapshot!.Write(folder.Chain.SnapshotOf(folder.Ledger));
        }

        Store(_ledger, _ledger.Blocks.Length);
    }

    private string Folder => ClientFolder.PathOf(_data.Path, "ann");

    private string ChainPath => ClientFolder.ChainPath(Folder);

    private string SnapshotPath => SnapshotFile.PathIn(Folder);

    public void Dispose() => _data.Dispose();

    [Fact]
    public void A_start_continues_from_the_snapshot_and_can_read_every_block()
    {
        using ClientFolder folder = Open();

        (folder.Snapshot!.Count, folder.Ledger.Head).Should().Be((_covered, _ledger.Hashes[^1]));
        folder.Chain.Read(0, 1_000).Select(block => block.Key).Should().Equal(_ledger.Blocks.Select(each => each.Key));
    }

    [Fact]
    public void Another_build_discards_it() => ExpectFullReplay(_ledger, "0.8.1 test");

    [Fact]
    public void The_installed_program_ignores_it()
    {
        using ClientFolder folder = ClientFolder.Open(_data.Path, "ann", bank: null);

        (folder.Snapshot, folder.Ledger.Head).Should().Be((null, _ledger.Hashes[^1]));
    }

    [Fact]
    public void A_torn_or_damaged_snapshot_is_discarded()
    {
        byte[] whole = File.ReadAllBytes(SnapshotPath);
        foreach (int at in Enumerable.Range(0, 40).Select(i => (whole.Length - 1) * i / 39))
        {
            foreach (byte[] bytes in (byte[][])[whole[..at], Flip(whole, at)])
            {
                File.WriteAllBytes(SnapshotPath, bytes);

                new SnapshotFile(Folder, Build).Read().Should().BeNull($"byte {at} is missing or wrong");
                File.Exists(SnapshotPath).Should().BeFalse();
            }
        }

        File.WriteAllBytes(SnapshotPath, [.. whole, 0]);
        ExpectFullReplay(_ledger);
    }

    [Fact]
    public void Damage_to_the_chain_is_reported_as_without_a_snapshot()
    {
        (byte[] chain, byte[] snapshot) = (File.ReadAllBytes(ChainPath), File.ReadAllBytes(SnapshotPath));
        foreach (int at in Enumerable.Range(0, 20).Select(i => (chain.Length - 1) * i / 19))
        {
            File.WriteAllBytes(ChainPath, Flip(chain, at));
            File.WriteAllBytes(SnapshotPath, snapshot);

            string expected = Assert.Throws<IntegrityException>(() => Open(build: null)).Message;
            Assert.Throws<IntegrityException>(() => Open()).Message.Should().Be(expected);
        }
    }

    [Fact]
    public void A_chain_that_was_replaced_discards_it()
    {
        HonestLedger other = HonestLedger.Of(7);
        File.Delete(ChainPath);
        File.Delete(ClientFolder.MarkPath(Folder));
        Store(other, other.Blocks.Length);

        ExpectFullReplay(other);
    }

    [Fact]
    public void A_chain_that_was_cut_short_discards_it()
    {
        File.Delete(ClientFolder.MarkPath(Folder));
        File.WriteAllBytes(ChainPath, File.ReadAllBytes(ChainPath)[..500]);

        using ClientFolder folder = Open();

        folder.Snapshot!.Count.Should().Be(0);
        folder.Ledger.Count.Should().BeInRange(1, _covered - 1);
    }

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 66)]
    public void The_snapshots_of_a_growing_chain_cost_linear_time(bool isDownloading, int mostPerBlock)
    {
        const int Length = 1_000_000;
        long last = 0, written = 0;
        for (int count = 0; count <= Length; count += 100)
        {
            if (SnapshotFile.IsDue(last, count, isDownloading))
            {
                (last, written) = (count, written + count);
            }
        }

        written.Should().BeLessThan((long)mostPerBlock * Length);
        (Length - last).Should().BeLessThan(Length / (isDownloading ? 2 : 64));
    }

    private static byte[] Flip(byte[] bytes, int at) =>
        [.. bytes[..at], (byte)(bytes[at] ^ 0x80), .. bytes[(at + 1)..]];

    private ClientFolder Open(string? build = Build) => ClientFolder.Open(_data.Path, "ann", null, null, build);

    private void Store(HonestLedger ledger, int count)
    {
        using ClientFolder folder = Open(build: null);
        int from = (int)folder.Chain.Count;
        folder.Chain.Append(from, ledger.Blocks[from..count], ledger.Hashes[from..count]);
        folder.WriteMark(new StoredMark(count, ledger.Hashes[count - 1], null));
    }

    private void ExpectFullReplay(HonestLedger ledger, string build = Build)
    {
        using ClientFolder folder = Open(build);
        (folder.Snapshot!.Count, folder.Ledger.Head).Should().Be((0, ledger.Hashes[^1]));
        File.Exists(SnapshotPath).Should().BeFalse();
    }
}
