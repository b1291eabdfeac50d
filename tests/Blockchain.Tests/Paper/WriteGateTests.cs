using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Tests.Core.Network;
using static Blockchain.Core.Protocol.Bank.GateState;

namespace Blockchain.Tests.Paper;

/// <summary>Each state of the write gate against each input.</summary>
public sealed class WriteGateTests
{
    private static readonly string[] Inputs =
        ["nothing", "refused order", "order", "newcomer", "one hello", "all hellos", "more blocks", "fork", "timeout"];

    // The state two seconds after each input; "timeout" waits for a minute. Only Serving may have written.
    private static readonly Dictionary<GateState, GateState[]> Table = new()
    {
        [Restart] = [Restart, Restart, Restart, Restart, Serving, Serving, Recovering, Alarm, Serving],
        [PossibleCopy] =
        [
            PossibleCopy, PossibleCopy, PossibleCopy, PossibleCopy, PossibleCopy, Serving, PossibleCopy, Alarm, Serving,
        ],
        [ExplicitRestore] =
        [
            ExplicitRestore, ExplicitRestore, ExplicitRestore, ExplicitRestore, ExplicitRestore, Serving,
            ExplicitRestore, Alarm, ExplicitRestore,
        ],
        [Recovering] =
            [Recovering, Recovering, Recovering, Recovering, Recovering, Recovering, Recovering, Alarm, Recovering],
        [Idle] = [Idle, Idle, Serving, Serving, Serving, Serving, Recovering, Alarm, Idle],
        [Serving] = [Serving, Serving, Serving, Serving, Serving, Serving, Serving, Alarm, Serving],
        [Alarm] = [Alarm, Alarm, Alarm, Alarm, Alarm, Alarm, Alarm, Alarm, Alarm],
    };

    public static TheoryData<GateState> States => new(Table.Keys);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_explicit_restore_tells_a_client_without_a_chain_its_number(bool isViewEmpty)
    {
        StoredBank bank = new();
        bank.Start(isViewEmpty, isRestore: true);
        bank.Hello(1);

        bank.Step(new BankInput.Join(1, new JoinRequest("bob", TestSignatures.KeyOf("bob"), 1, 1, "", null)));
        bank.Wait(2_000);

        bank.Answers.Should().ContainSingle().Which.Should()
            .Match<JoinAccepted>(answer => answer.Id == 2 && answer.View.Members.Count == 0);
        bank.Process.Gate.Should().Be(ExplicitRestore, "a join does not say which blocks the client holds");
        bank.Hello(2);
        bank.Process.Gate.Should().Be(Serving);
    }

    [Theory]
    [MemberData(nameof(States))]
    public void Each_input_leads_to_its_state_and_only_a_serving_bank_writes(GateState state)
    {
        foreach ((string input, GateState expected) in Inputs.Zip(Table[state]))
        {
            StoredBank bank = In(state);
            bank.Process.Gate.Should().Be(state);
            long before = bank.Process.Ledger.Count;

            Apply(bank, input);
            bank.Wait(input == "timeout" ? 60_000 : 2_000);

            bank.Process.Gate.Should().Be(expected, input);
            if (state != Serving)
            {
                (bank.Process.Ledger.Count > before).Should().Be(expected == Serving, input);
            }
        }
    }

    [Fact]
    public void A_new_ledger_begins_with_the_first_tick()
    {
        BankProcess bank = new(new BankState(new LedgerState(), default, default, 1, _ => null!), new TestSignatures());
        bank.Gate.Should().Be(NewLedger);

        bank.Step(new BankInput.Tick(0, 0));

        (bank.Gate, bank.Ledger.Count).Should().Be((Serving, 1));
    }

    [Fact]
    public void A_restore_does_not_wait_for_a_closed_account()
    {
        StoredBank bank = new();
        bank.Start(isRestore: true, closed: 2);

        bank.Process.Awaited.Should().Equal(1);
        bank.Hello(1);
        bank.Wait(2_000);

        bank.Process.Gate.Should().Be(Serving);
    }

    [Fact]
    public void Releasing_one_account_gives_up_its_blocks_and_still_waits_for_the_others()
    {
        StoredBank bank = In(ExplicitRestore);
        bank.Hello(2, extraBlocks: 1);

        bank.Step(new BankInput.SetPolicy(bank.Process.Policy with { ReleasedAccounts = [2] }));
        bank.Wait(60_000);
        bank.Process.Awaited.Should().Equal(1);
        bank.Process.IsOutdated.Should().BeTrue();

        bank.Hello(1);
        for (int i = 0; i < 5; i++)
        {
            bank.Step(new BankInput.FetchFailed());
            bank.Wait(1_000);
        }

        bank.Process.Gate.Should().Be(Serving);
    }

    [Theory]
    [InlineData(PossibleCopy, false)]
    [InlineData(Recovering, false)]
    [InlineData(Idle, true)]
    public void A_key_that_missing_blocks_may_contain_is_not_refused_yet(GateState state, bool isRefused)
    {
        BankProcess bank = In(state).Process;

        IReadOnlyList<BankOutput> outputs =
            bank.Step(new BankInput.Join(1, new JoinRequest("alice", TestSignatures.KeyOf("next"), 1, 1, "", null)));

        outputs.OfType<BankOutput.RefuseJoin>().Any().Should().Be(isRefused);
        bank.Gate.Should().Be(state);
    }

    private static StoredBank In(GateState state)
    {
        StoredBank bank = new();
        bank.Start(isEmpty: state == Idle, isCopy: state != Restart, isRestore: state == ExplicitRestore);
        switch (state)
        {
            case Recovering:
                bank.Hello(2, checkpoint: bank.Checkpoint(bank.Process.Ledger.Count), extraBlocks: 1);
                break;
            case Serving:
                Apply(bank, "all hellos");
                break;
            case Alarm:
                Apply(bank, "fork");
                break;
        }

        return bank;
    }

    private static void Apply(StoredBank bank, string input)
    {
        switch (input)
        {
            case "refused order" or "order":
                bank.Step(new BankInput.Book(new OperatorOrder.Limit(input == "order" ? 1 : 9, new Money(1))));
                break;
            case "newcomer":
                bank.Step(new BankInput.Join(1, new JoinRequest("new", TestSignatures.KeyOf("new"), 1, 1, "", null)));
                break;
            case "one hello" or "more blocks":
                bank.Hello(1, extraBlocks: input == "one hello" ? 0 : 1);
                break;
            case "all hellos":
                bank.Hello(1);
                bank.Hello(2);
                break;
            case "fork":
                bank.Hello(1, checkpoint: bank.Checkpoint(1));
                break;
        }
    }
}
