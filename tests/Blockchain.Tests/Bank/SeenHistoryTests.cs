using Blockchain.Bank;
using Blockchain.Bank.Store;
using Blockchain.Benchmarks.Joining;
using Blockchain.Core.Protocol;
using Blockchain.Tests.Audit;

namespace Blockchain.Tests.Bank;

public sealed class SeenHistoryTests
{
    private static readonly SampleLedger Sample = SampleLedger.Create();
    private readonly List<string> _told = [];
    private readonly SeenHistory _seen;
    private readonly StoredRow[] _rows = [.. Sample.Blocks.Zip(Sample.Hashes())
        .Select((each, index) => new StoredRow(index, each.First.Canonical.ToArray(), each.Second))];

    public SeenHistoryTests()
    {
        _seen = new SeenHistory(_told.Add);
        Follow(8);
    }

    [Fact]
    public void A_shorter_ledger_is_read_again_and_needs_a_restore_until_it_is_whole()
    {
        Follow(5);
        Follow(7);
        (_seen.NeedsRestore, _seen.Replay.Ledger.Ledger.Count).Should().Be((true, 0L), "no replay delays a takeover");

        Follow(8);

        (_seen.NeedsRestore, _seen.Replay.Ledger.Ledger.Count).Should().Be((false, 8L));
        _told.Should().ContainSingle().Which.Should().StartWith("has seen 8 blocks, but the database has fewer");
    }

    [Fact]
    public void A_bank_that_still_has_the_blocks_does_not_leave_them_to_another_banks_restore()
    {
        Follow(5, isRestoring: true);
        _seen.NeedsRestore.Should().BeTrue();

        Follow(5);

        (_seen.NeedsRestore, _seen.Count).Should().Be((true, 8L));
    }

    [Fact]
    public void Only_blocks_that_lead_from_the_stored_head_to_the_seen_one_are_supplied()
    {
        RecentBlocks recent = new();
        Array.ForEach(_rows[4..8], row => recent.Add(row.Index, row.Bytes));

        recent.FindBetween((5, _rows[4].Hash), (8, _rows[7].Hash))!.Hashes.Should().Equal(Sample.Hashes()[5..8]);
        recent.FindBetween((5, _rows[3].Hash), (8, _rows[7].Hash)).Should().BeNull("the ledger has diverged");
        recent.FindBetween((3, _rows[2].Hash), (8, _rows[7].Hash)).Should().BeNull("block 3 was not kept");
    }

    [Fact]
    public void Blocks_that_a_restore_has_given_up_start_no_other()
    {
        // This bank has seen a ninth block, but has not kept it.
        LedgerReplay longer = new();
        longer.Follow((from, count) => [.. _rows.Take(9).Skip((int)from).Take(count)]);
        _seen.Remember(longer.Ledger, 9, isRestoring: false);
        Follow(5, isRestoring: true);
        _seen.NeedsRestore.Should().BeFalse("another bank is waiting for them");

        Follow(6);

        (_seen.NeedsRestore, _seen.Count).Should().Be((false, 6L));
    }

    [Fact]
    public void A_full_page_is_not_seen_until_the_end_of_its_commit_has_been_read()
    {
        using RealisticLedger ledger = new(1_100, 3);
        LedgerBatch all = ledger.Generate().Single();
        SeenHistory seen = new(_told.Add);

        seen.Invoking(each => each.Follow(Read, () => null)).Should().Throw<IOException>();

        (seen.Replay.Ledger.Ledger.Count, seen.Count).Should().Be((1_024L, 0L));

        StoredRow[] Read(long from, int count) => from > 0
            ? throw new IOException("the server is gone")
            : [.. all.Blocks.Take(count).Select((block, i) => new StoredRow(i, block.Canonical, all.Hashes[i]))];
    }

    [Fact]
    public void A_restore_that_a_second_failover_loses_begins_again()
    {
        Follow(6, isRestoring: true);

        Follow(5);

        (_seen.NeedsRestore, _seen.Count).Should().Be((true, 8L));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_bank_that_loses_the_ledger_during_its_restore_still_knows_what_is_missing(bool isRestoring)
    {
        Follow(5, isRestoring: true);
        _seen.Remember(_seen.Replay.Ledger.Ledger, 5, isRestoring);

        Follow(5);

        _seen.NeedsRestore.Should().Be(isRestoring);
    }

    [Fact]
    public void A_standby_restores_the_restrictions_that_were_lost_with_the_blocks()
    {
        BankPolicy lost = BankPolicy.Default with
        {
            IsAdmissionOpen = false,
            Suspended = ["alice", "bob"],
            Revoked = ["carol"],
            RevokedInvitations = ["00"],
        };
        Follow(8, lost);
        using TemporaryFolder folder = new();
        using SqliteLedgerStore replica = SqliteLedgerStore.Open(new LedgerFolder(folder.Path));
        replica.Append(new LedgerBatch(0, [.. Sample.Blocks.Take(5)], Sample.Hashes()[..5], null));
        StoredPolicy.Save(replica, BankPolicy.Default with { Suspended = ["Bob", "dave"] });
        _seen.Follow(replica.Read, replica.ReadPolicy);

        _seen.Restore(replica);

        replica.Count.Should().Be(8);
        StoredPolicy.Parse(replica.ReadPolicy()).Should()
            .BeEquivalentTo(lost with { Suspended = ["Bob", "dave", "alice"], AwaitsAllAccounts = true });
    }

    private void Follow(int stored, bool isRestoring = false) =>
        Follow(stored, BankPolicy.Default.WithRestore(isRestoring));

    private void Follow(int stored, BankPolicy policy) => _seen.Follow(
        (from, count) => [.. _rows.Take(stored).Skip((int)from).Take(count)], () => StoredPolicy.Serialize(policy));
}
