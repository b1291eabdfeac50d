using Blockchain.Bank;
using Blockchain.Bank.Store;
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
    public void Blocks_that_a_restore_has_given_up_start_no_other()
    {
        Follow(5, isRestoring: true);
        _seen.NeedsRestore.Should().BeFalse("another bank is waiting for them");

        Follow(6);

        (_seen.NeedsRestore, _seen.Count).Should().Be((false, 6L));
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

    private void Follow(int stored, bool isRestoring = false) => _seen.Follow(
        (from, count) => [.. _rows.Take(stored).Skip((int)from).Take(count)],
        () => StoredPolicy.Serialize(BankPolicy.Default.WithRestore(isRestoring)));
}
