using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

/// <summary>Recovery stores only whole requests and view changes that a serving bank would accept. Bob supplies the
/// blocks.</summary>
public sealed class RecoveryAdmissionTests
{
    private const int Bob = 2;
    private const long Now = StoredBank.StoredMs;

    private readonly StoredBank _bank = new();
    private ulong _ids;

    private LedgerState Ledger => _bank.Process.Ledger;

    private IEnumerable<BankEvent.BlocksRefused> Refusals => _bank.Events.OfType<BankEvent.BlocksRefused>();

    private long Recovered => _bank.Events.OfType<BankEvent.Restored>().Sum(each => each.Count);

    [Theory]
    [InlineData(Limits.ClockAhead, true)]
    [InlineData(Limits.ClockAhead + 1, false)]
    [InlineData(long.MaxValue - 4, false)]
    public void A_recovered_request_has_the_clock_limit_of_a_live_one(long step, bool isAccepted)
    {
        _bank.Start();
        BankEvent.BlocksRefused refusal = new(Bob, Ledger.Count, "its clock is impossibly far ahead");
        Report();

        _bank.Supply([_bank.LastView, .. Request(step, Row())]);

        Recovered.Should().Be(isAccepted ? 1 : 0);
        Refusals.Should().Equal(isAccepted ? [] : [refusal]);
        _bank.Process.Gate.Should().Be(GateState.Serving);
    }

    [Theory]
    [InlineData(Limits.ClockAhead + 1, 1)]
    [InlineData(long.MaxValue - 4, 0)]
    public void A_checkpoint_excuses_a_large_clock_step_but_not_an_exhausted_clock(long step, int recovered)
    {
        _bank.Start();

        SupplyCovered(Request(step, Row()), covered: 1);

        Recovered.Should().Be(recovered);
    }

    [Theory]
    [InlineData(1, 3, 3)]
    [InlineData(2, 3, 3)]
    [InlineData(1, 1, 0)]
    [InlineData(1, 2, 0)]
    public void A_checkpoint_inside_a_request_recovers_all_of_it_or_nothing(int covered, int supplied, int recovered)
    {
        _bank.Start();

        SupplyCovered(Request(1, Row(), Row(), Row())[..supplied], covered);

        Recovered.Should().Be(recovered);
        Refusals.Select(each => each.Client).Should().Equal(recovered == 0 ? [Bob] : []);
    }

    [Fact]
    public void Rows_after_a_checkpoint_must_be_those_that_the_owner_signed()
    {
        _bank.Start();

        SupplyCovered([Request(1, Row(), Row())[0], Request(1, Row(), Row())[1]], covered: 1);

        Recovered.Should().Be(0);
        Refusals.Single().Reason.Should().Be("its signature is invalid");
    }

    [Theory]
    [InlineData("dave", 3, 3)]
    [InlineData("dave", 1, 0)]
    [InlineData("dave", 2, 0)]
    [InlineData("Carol", 3, 0)]
    public void A_view_change_must_be_valid_and_covered_to_its_end(string second, int covered, int recovered)
    {
        _bank.Start();
        Block Open(int seq, string name) =>
            new Block.Open(Ledger.Epoch, Next(seq), Now, 3 + seq, name, default, TestSignatures.KeyOf(name))
            { Format = 3 };

        SupplyCovered([Open(0, "carol"), Open(1, second), View(seq: 2, format: 3)], covered);

        Recovered.Should().Be(recovered);
        Ledger.HasName("carol").Should().Be(recovered > 0);
        _bank.Step(new BankInput.SetPolicy(_bank.Process.Policy.WithAllReleased()));
        _bank.Hello(1);
        for (int retry = 0; retry < 4; retry++)
        {
            _bank.Step(new BankInput.FetchFailed());
            _bank.Wait(600);
        }

        _bank.Process.Gate.Should().Be(GateState.Serving);
    }

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 0)]
    public void A_deposit_with_a_receipts_checkpoint_is_restored_once_everyone_has_reported(bool isHeard, int recovered)
    {
        _bank.Start(isRestore: true);
        _bank.Hello(isHeard ? 1 : Bob);
        _bank.Wait(2_000);
        OperatorOrder.Deposit order = new(Bob, new Money(50), new TransferId(9), "", "");
        Block deposit = new OperatorBlock(Ledger.Epoch, Next(0), Now, order, default)
            .Signed(Ledger.LedgerId, digest => TestSignatures.Sign(Ledger.BankKey, digest));

        SupplyCovered([deposit, View(seq: 1, format: 3)], covered: 1);

        Recovered.Should().Be(recovered);
    }

    [Fact]
    public void A_partly_covered_view_change_waits_for_an_account_that_the_same_download_opened()
    {
        _bank.Start(isRestore: true);
        _bank.Hello(1);
        _bank.Wait(2_000);
        Token later = new(Ledger.LastKey.Token.Clock + 2, Limits.Bank);
        Block[] blocks =
        [
            new Block.Open(Ledger.Epoch, Next(0), Now, 3, "cy", default, TestSignatures.KeyOf("cy")) { Format = 3 },
            View(seq: 1, format: 3),
            new OperatorBlock(Ledger.Epoch + 1, new(later, 0), Now, new OperatorOrder.Close(1), default)
                .Signed(Ledger.LedgerId, digest => TestSignatures.Sign(Ledger.BankKey, digest)),
            new Block.View(Ledger.Epoch + 2, new(later, 1), Now, [], Ledger.BankKey) { Format = 3 },
        ];

        SupplyCovered(blocks, covered: 3);

        Recovered.Should().Be(2);
    }

    [Fact]
    public void A_client_that_could_not_reach_a_released_checkpoint_is_still_asked_for_its_own_blocks()
    {
        _bank.Start();
        _bank.Hello(1, checkpoint: _bank.Checkpoint(Ledger.Count));
        _bank.Hello(Bob, extraBlocks: 2);
        for (int retry = 0; retry < 10; retry++)
        {
            _bank.Wait(600);
            _bank.Step(new BankInput.FetchFailed());
        }

        Block[] own = Request(1, Row(), Row());
        _bank.Step(new BankInput.SetPolicy(_bank.Process.Policy.WithAllReleased()));
        _bank.Supply([_bank.LastView, .. own]);

        Recovered.Should().Be(2);
    }

    [Fact]
    public void An_unsigned_view_can_raise_the_format_of_a_restored_ledger()
    {
        _bank.Start(isRestore: true);
        Report();
        _bank.Wait(2_000);

        _bank.Supply(_bank.LastView, View(seq: 0, format: 5));

        Ledger.Format.Should().Be(5);
    }

    [Fact]
    public void A_long_history_is_checked_in_several_steps()
    {
        _bank.Start();

        SupplyCovered([.. Enumerable.Range(1, 1_500).SelectMany(step => Request(step, Row()))], covered: 1_500);

        _bank.Events.OfType<BankEvent.Restored>().Select(each => each.Count).Should().Equal(1_024, 476);
    }

    [Theory]
    [InlineData("alice", false)]
    [InlineData("nobody", true)]
    public void A_collector_cannot_supply_its_own_collection_from_a_suspended_payer(string suspended, bool isPaid)
    {
        _bank.Start();
        Report(extraBlocks: 0);
        _bank.Step(new BankInput.Book(new OperatorOrder.Limit(1, new Money(9))));
        Block[] allowance = Request(
            1, Row() with { From = 1, To = 0, Amount = default, Terms = new Setting.Allow(Bob, new Money(9)) });
        Ledger.TryAppend(allowance[0]).Should().Be(LedgerFault.None);
        _bank.Restart();
        _bank.Step(new BankInput.SetPolicy(_bank.Process.Policy with { Suspended = [suspended] }));
        Report();

        _bank.Supply(
            [allowance[0], .. Request(1, Row() with { From = 1, To = Bob, Terms = new TransferTerms.Collection() })]);

        Ledger.Find(Bob)!.Balance.Minor.Should().Be(isPaid ? 1 : 0);
    }

    [Fact]
    public void An_endless_supply_of_valid_requests_does_not_keep_the_bank_from_serving()
    {
        _bank.Start();
        Report(extraBlocks: int.MaxValue);
        _bank.Step(new BankInput.Fetched(Ledger.Count - 1, [_bank.LastView]));

        for (int page = 0; page < 8; page++)
        {
            _bank.Step(new BankInput.Fetched(Ledger.Count, Request(1, Row())));
            _bank.Wait(10_000);
        }

        _bank.Process.Gate.Should().Be(GateState.Serving);
        Refusals.Single().Reason.Should().Be("the download timed out");
    }

    [Fact]
    public void A_checkpoint_beyond_any_ledger_does_not_crash_recovery()
    {
        _bank.Start();
        _bank.Step(new BankInput.Connected(Bob));
        ToBank.Hello hello = new(1, "", 0, _bank.Checkpoint(int.MaxValue + 100L, Ledger.Head));
        _bank.Step(new BankInput.Received(Bob, hello));

        _bank.Step(new BankInput.Fetched(Ledger.Count, []));

        _bank.Process.Gate.Should().Be(GateState.Recovering);
    }

    private void Report(int extraBlocks = 1)
    {
        _bank.Hello(Bob, extraBlocks);
        _bank.Hello(1);
    }

    // The first page ends at the checkpoint.
    private void SupplyCovered(Block[] blocks, int covered)
    {
        long from = Ledger.Count;
        Hash hash = blocks.Take(covered).Aggregate(Ledger.Head, (previous, block) => block.HashAfter(previous));
        _bank.Hello(Bob, blocks.Length, _bank.Checkpoint(from + covered - 1, hash));
        _bank.Step(new BankInput.Fetched(from, blocks[..covered]));
        _bank.Step(new BankInput.Fetched(from + covered, blocks[covered..]));
        _bank.Step(new BankInput.Fetched(from + blocks.Length, []));
    }

    private BlockKey Next(int seq) => new(new Token(Ledger.LastKey.Token.Clock + 1, Limits.Bank), seq);

    private Block.View View(int seq, byte format) =>
        new(Ledger.Epoch + 1, Next(seq), Now, Ledger.Members, Ledger.BankKey) { Format = format };

    private Transfer Row() => new(new TransferId(++_ids), Bob, 1, new Money(1), "", Now);

    private Block[] Request(long clockStep, params Transfer[] rows)
    {
        Token token = new(Ledger.LastKey.Token.Clock + clockStep, rows[0].Signer);
        Signature signature = TestSignatures.Sign(
            Ledger.Find(token.Client)!.PublicKey, SignedRequest.Digest(Ledger.LedgerId, Ledger.Epoch, token, rows));
        return Block.Payment.OfRequest(Ledger.Epoch, token, rows, Ledger.Preview(rows), signature, Now, Ledger.Format);
    }
}
