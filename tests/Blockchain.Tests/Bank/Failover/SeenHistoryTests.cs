using Blockchain.Bank.Failover;
using Blockchain.Bank.Store;
using Blockchain.Benchmarks.Joining;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Tests.Bank.Failover;

public sealed class SeenHistoryTests
{
    private readonly ReplicatedDatabase _database = new();
    private readonly ModelBank _first, _second;
    private readonly int _start;

    public SeenHistoryTests()
    {
        (_first, _second) = (new(_database), new(_database));
        _first.Poll();
        _second.Poll();
        _start = _database.Position;
    }

    private BankPolicy Policy => StoredPolicy.Parse(_database.Now.Policy);

    private IEnumerable<string> Reports => _database.ReadOpen().Select(entry => entry.ToString());

    [Fact]
    public void A_bank_that_is_ahead_takes_over_without_a_replay_and_writes_the_blocks_again()
    {
        LedgerBatch lost = _first.Deposit(5_00);
        _database.Promote(_start);

        _first.Follow();
        _first.Follow();
        (_first.Seen.NeedsTakeover, _first.Seen.Replay.Ledger.Ledger.Count).Should().Be((true, 0L));
        _first.TakeOver();

        _database.Now.Rows[^1].Hash.Should().Be(lost.Hashes[^1]);
        Policy.AwaitsAllAccounts.Should().BeTrue("clients may hold later blocks");
        _first.Logged.Should().Be(1, "it may lose the ledger again before it serves");
        Reports.Should().BeEmpty();
        _first.Told.Should().SatisfyRespectively(
            told => told.Should().StartWith("has seen 5 blocks, but the database has fewer"),
            told => told.Should().Be("has written the lost blocks 3 to 4 again"));
    }

    [Fact]
    public void A_bank_that_still_has_the_blocks_does_not_leave_them_to_another_banks_restore()
    {
        _first.Deposit(5_00);
        _database.Promote(_start);
        _database.WritePolicy(StoredPolicy.Serialize(Policy.WithRestore(isAwaiting: true)));

        _first.Follow();

        _first.Seen.NeedsTakeover.Should().BeTrue();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Replaced_deposits_are_reported_with_their_bytes_and_payments_go_on(int replacements)
    {
        LedgerBatch lost = _first.Deposit(500_00);
        _first.Deposit(7_00);
        _database.Promote(_start);
        _second.Poll();
        Enumerable.Range(1, replacements).ToList().ForEach(minor => _second.Deposit(minor));

        _first.Poll();

        Reports.Should().SatisfyRespectively(
            report => report.Should().Match("block 3 *alice*500.00*key k50000"),
            report => report.Should().Match("block 5 *alice*7.00*"));
        _database.ReadOpen()[0].Canonical.Should().Equal(lost.Blocks[0].Canonical.ToArray());
        (_second.IsActive, Policy.AwaitsAllAccounts).Should().Be((true, false));
    }

    [Fact]
    public void Blocks_that_only_clients_can_supply_are_reported_until_they_are_back()
    {
        (ModelBank bank, LedgerBatch lost) = LoseMoreThanABankKeeps();
        Reports.Should().Equal("block 3  the last of 1 blocks that are too old to list");

        bank.Recover(lost);

        Reports.Should().BeEmpty();
    }

    [Fact]
    public void Blocks_that_a_restore_has_given_up_start_no_other()
    {
        (ModelBank bank, _) = LoseMoreThanABankKeeps();
        _second.TakeOver();
        bank.Follow();
        bank.Seen.NeedsTakeover.Should().BeFalse("another bank is waiting for them");

        _second.EndRestore();
        bank.Follow();

        (bank.Seen.NeedsTakeover, bank.Seen.Count).Should().Be((false, 3L));
        Reports.Should().ContainSingle();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_restore_that_a_second_failover_loses_begins_again_unless_it_had_ended(bool hasEnded)
    {
        (ModelBank bank, _) = LoseMoreThanABankKeeps();
        if (hasEnded)
        {
            bank.EndRestore();
        }

        _database.Promote(_start);
        bank.Follow();

        bank.Seen.NeedsTakeover.Should().Be(!hasEnded);
        Reports.Should().ContainSingle("the report was lost too, and is made again");
    }

    [Fact]
    public void A_full_page_is_not_seen_until_the_end_of_its_commit_has_been_read()
    {
        using RealisticLedger ledger = new(1_100, 3);
        ReplicatedDatabase database = new();
        database.Take(_ => { }, _ => { }).Append(ledger.Generate().Single());
        SeenHistory seen = new(_ => { });
        database.BeforeRead = () => _ = seen.Replay.Ledger.Ledger.Count > 0 ? throw new IOException("it is gone") : 0;

        seen.Invoking(each => each.Follow(database)).Should().Throw<IOException>();

        (seen.Replay.Ledger.Ledger.Count, seen.Count).Should().Be((1_024L, 0L));
    }

    [Fact]
    public void Lost_settings_are_restored_beside_those_that_another_bank_has_changed_since()
    {
        _first.Suspend("bob");
        _first.Admit(isOpen: false);
        _first.Revoke("carol");
        _first.SetOpeningDeposit(25_00);
        _database.Promote(_start);
        _second.Poll();
        _second.Suspend("dave");

        _first.Poll();
        _second.Poll();

        Policy.Should().BeEquivalentTo(new BankPolicy(new Money(25_00))
        {
            IsAdmissionOpen = false,
            Suspended = ["bob", "dave"],
            Revoked = ["carol"],
        });
        (_first.IsActive, Reports.Any()).Should().Be((true, false));
        _first.Told.Should().HaveCount(2).And.EndWith(
            "has restored settings that a failover lost: 'admin admission closed', 'bank --deposit 25.00', "
                + "'admin suspend bob', 'admin revoke carol'");
    }

    [Fact]
    public void A_later_resume_is_not_undone_even_if_it_changed_nothing()
    {
        _first.Suspend("bob");
        _database.Promote(_start);
        _second.Poll();
        _second.Suspend("Bob", isSuspended: false);

        _first.Poll();
        _first.Poll();

        (_second.IsActive, Policy.Suspended.Count).Should().Be((true, 0));
        Reports.Should().Equal(
            "'admin suspend bob' is not in effect. Repeat it, unless 'admin resume bob' came later");
    }

    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 1)]
    public void A_resume_at_an_older_bank_is_reported_only_after_a_failover(bool failsOver, int reports)
    {
        _first.Suspend("bob");
        _second.Follow();
        _database.WritePolicy(StoredPolicy.Serialize(BankPolicy.Default));
        if (failsOver)
        {
            _database.Promote(_database.Position);
        }

        _second.Follow();

        _second.Seen.NeedsTakeover.Should().BeFalse();
        Reports.Should().HaveCount(reports);
    }

    [Fact]
    public void A_lost_suspension_is_reported_if_an_older_bank_takes_over_first()
    {
        _first.Suspend("bob");
        _database.Promote(_start);
        _first.Follow();
        _database.WritePolicy(StoredPolicy.Serialize(BankPolicy.Default));

        _first.Follow();

        Reports.Should().ContainSingle().Which.Should().StartWith("'admin suspend bob' is not in effect");
    }

    [Fact]
    public void A_resume_at_an_older_bank_is_not_undone_with_lost_blocks()
    {
        _first.Suspend("carol");
        int replicated = _database.Position;
        _first.Deposit(9_00);
        _database.Promote(replicated);
        _database.WritePolicy(StoredPolicy.Serialize(BankPolicy.Default));

        _first.Poll();

        (_first.IsActive, Policy.Suspended.Count).Should().Be((true, 0));
        Reports.Should().ContainSingle().Which.Should().StartWith("'admin suspend carol' is not in effect");
    }

    [Fact]
    public void A_replaced_view_is_reported_only_if_it_upgraded_the_format()
    {
        _first.ChangeView();
        _first.ChangeView(format: 4);
        _first.ChangeView();
        _database.Promote(_start);
        _second.Poll();
        _second.Deposit(1);

        _first.Poll();

        Reports.Should().Equal("block 4  the upgrade to block format 4");
        _first.Told[0].Should().Match("gives up the blocks 3 to 5*ALARM");
    }

    [Fact]
    public void The_restrictions_of_an_older_bank_are_restored_with_lost_blocks()
    {
        _database.WritePolicy(StoredPolicy.Serialize(BankPolicy.Default with { Suspended = ["Bob", "dave"] }));
        int replicated = _database.Position;
        _first.Deposit(5_00);
        BankPolicy lost = BankPolicy.Default with
        {
            IsAdmissionOpen = false,
            Suspended = ["alice", "bob"],
            Revoked = ["carol"],
            RevokedInvitations = ["00"],
        };
        _database.WritePolicy(StoredPolicy.Serialize(lost));
        _second.Follow();
        _database.Promote(replicated);

        _second.Poll();

        Policy.Should().BeEquivalentTo(lost with { Suspended = ["Bob", "dave", "alice"], AwaitsAllAccounts = true });
        Reports.Should().ContainSingle().Which.Should().StartWith("'admin resume dave' is not in effect");
    }

    [Fact]
    public void A_policy_keeps_one_change_per_setting_and_term_and_its_version()
    {
        Enumerable.Range(0, 10).ToList().ForEach(round => _first.Suspend("bob", round % 2 == 0));

        StoredPolicy.ParseOrdered(_database.Now.Policy).Changes.Select(change => (change.Setting, change.Revision))
            .Should().Equal(("origin", 0), ("suspended:bob", 10));
        StoredPolicy.IsExtended(_database.Now.Policy!).Should().BeFalse("older banks must still open the ledger");
    }

    private (ModelBank Bank, LedgerBatch Lost) LoseMoreThanABankKeeps()
    {
        ModelBank bank = new(_database, capacity: 1);
        bank.TakeOver();
        LedgerBatch lost = bank.Deposit(5_00);
        _database.Promote(_start);
        bank.Poll();
        Policy.AwaitsAllAccounts.Should().BeTrue();
        return (bank, lost);
    }
}
