namespace Blockchain.IntegrationTests.Consistency;

/// <summary>Accounts 1 and 2 open with 10. From time 10 to 20, account 1 pays 4 in block 5. From 30 to 40, it fails to
/// pay 7 in block 6.</summary>
public sealed class ConsistencyCheckerTests
{
    private static readonly Receipt Paid = new("a", 5, IsPaid: true);
    private static readonly Receipt Aborted = new("b", 6, IsPaid: false);

    // What a client would answer if it had not seen the payment, and if it had.
    private static readonly Dictionary<string, (Call Before, Call After)> Reads = new()
    {
        ["balance"] = (new Call.Balance(2, 10), new Call.Balance(2, 14)),
        ["payer's dry run"] = (new Call.DryRun(1, 10, true), new Call.DryRun(1, 10, false)),
        ["payee's dry run"] = (new Call.DryRun(2, 14, false), new Call.DryRun(2, 14, true)),
        ["history"] = (new Call.History(2, 0, [], null), new Call.History(2, 0, [Paid], null)),
        ["lookup"] = (new Call.Lookup(2, "a", null), new Call.Lookup(2, "a", Paid)),
        ["key lookup"] = (new Call.KeyLookup(1, "first", null), new Call.KeyLookup(1, "first", Paid)),
    };

    private static readonly Dictionary<string, Call> WrongAnswers = new()
    {
        ["a balance that never existed"] = new Call.Balance(2, 12),
        ["a history with a gap"] = new Call.History(1, 0, [Aborted], null),
        ["a history out of order"] = new Call.History(1, 0, [Aborted, Paid], null),
        ["a history with another's abort"] = new Call.History(2, 0, [Paid, Aborted], null),
        ["a next page that skips a transfer"] = new Call.History(1, 0, [Paid], 7),
        ["a lookup in another block"] = new Call.Lookup(2, "a", Paid with { Block = 6 }),
        ["a lookup of another transfer"] = new Call.Lookup(1, "b", Paid),
        ["a lookup of another key"] = new Call.KeyLookup(1, "second", Paid),
        ["a replay that is not the payment"] = new Call.Replay(1, "first", Paid with { Id = "c" }),
        ["a payment that the ledger lacks"] = new Call.Transfer(2, "third", 1, 1, new Receipt("c", 7, true)),
    };

    private readonly List<Entry> _ledger = [new(Paid, "first", 1, 2, 4), new(Aborted, "second", 1, 2, 7)];

    private readonly List<Call> _calls =
    [
        At(10, 20, new Call.Transfer(1, "first", 2, 4, Paid)),
        At(30, 40, new Call.Transfer(1, "second", 2, 7, Aborted)),
    ];

    public static TheoryData<string> ReadNames => [.. Reads.Keys];

    public static TheoryData<string> WrongAnswerNames => [.. WrongAnswers.Keys];

    [Theory]
    [MemberData(nameof(ReadNames))]
    public void A_read_after_a_payment_must_see_it(string read)
    {
        Check(At(21, 22, Reads[read].After)).Should().BeNull();
        Check(At(21, 22, Reads[read].Before)).Should().StartWith("stale answer");
    }

    [Theory]
    [MemberData(nameof(ReadNames))]
    public void A_read_before_a_payment_must_not_see_it(string read)
    {
        Check(At(1, 2, Reads[read].Before)).Should().BeNull();
        Check(At(1, 2, Reads[read].After)).Should().StartWith("order against real time");
    }

    [Theory]
    [MemberData(nameof(ReadNames))]
    public void A_read_during_a_payment_may_miss_it_until_another_read_has_seen_it(string read)
    {
        Call seen = At(11, 13, new Call.Balance(1, 6));

        Check(seen, At(12, 15, Reads[read].Before)).Should().BeNull();
        Check(seen, At(14, 15, Reads[read].Before)).Should().StartWith("stale answer");
    }

    [Theory]
    [MemberData(nameof(ReadNames))]
    public void A_local_copy_may_be_behind(string read) =>
        Check(At(21, 22, Reads[read].Before with { IsLocalCopy = true })).Should().BeNull();

    [Theory]
    [MemberData(nameof(WrongAnswerNames))]
    public void Not_even_a_local_copy_may_contradict_the_ledger(string answer) =>
        Check(At(50, 51, WrongAnswers[answer] with { IsLocalCopy = true })).Should().StartWith("wrong answer");

    [Fact]
    public void Pages_of_the_history_and_a_replay_are_accepted() => Check(
        At(50, 51, new Call.History(1, 0, [Paid], 6)), At(52, 53, new Call.History(1, 6, [Aborted], null)),
        At(54, 55, new Call.Replay(1, "first", Paid))).Should().BeNull();

    [Fact]
    public void Only_concurrent_transfers_may_be_recorded_in_either_order()
    {
        _calls[1] = At(1, 11, _calls[1]);
        Check().Should().BeNull();

        _calls[1] = At(1, 9, _calls[1]);
        Check().Should().StartWith("order against real time");
    }

    [Theory]
    [InlineData("second", 7, "a serial run")]
    [InlineData("first", 4, "a serial run")]
    [InlineData("first", 1, "nobody ordered")]
    [InlineData("third", 1, "nobody ordered")]
    public void The_ledger_must_not_overdraw_pay_a_key_twice_or_invent_a_transfer(string key, int amount, string found)
    {
        _ledger.Add(new Entry(new Receipt("c", 7, IsPaid: true), key, 1, 2, amount));

        Check().Should().StartWith(found);
    }

    private static Call At(long invoked, long returned, Call call) =>
        call with { Invoked = invoked, Returned = returned };

    private string? Check(params Call[] more) => ConsistencyChecker.FindViolation(
        new Dictionary<int, decimal> { [1] = 10, [2] = 10 }, _ledger, [.. _calls, .. more]);
}
