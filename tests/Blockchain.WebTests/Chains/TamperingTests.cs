using System.Text.Json;
using Blockchain.Core.Bytes;
using Blockchain.Tests.Audit;
using Blockchain.WebUi;
using Blockchain.WebUi.Chains;

namespace Blockchain.WebTests.Chains;

public sealed class TamperingTests
{
    private readonly HeldChain[] _chains;

    public TamperingTests()
    {
        SampleLedger ledger = SampleLedger.Create();
        _chains = [.. Enumerable.Range(0, 3).Select(
            holder => new HeldChain(holder, ledger.Blocks, ledger.CheckpointAt(10)))];
    }

    [Theory]
    [InlineData("\"Hashes\"", TamperPower.Hashes)]
    [InlineData("\"bank\"", TamperPower.Bank)]
    [InlineData("2", TamperPower.Bank)]
    [InlineData("\"Field,Hashes\"", null)]
    [InlineData("\"9\"", null)]
    [InlineData("9", null)]
    [InlineData("1.5", null)]
    [InlineData("null", null)]
    [InlineData("[]", null)]
    public void A_request_names_exactly_one_power(string power, TamperPower? expected)
    {
        string json = $$"""{"holder":1,"index":5,"to":3,"amount":"1","memo":"","power":{{power}}}""";
        Func<TamperPower> read = () => JsonSerializer.Deserialize(json, UiJson.Default.TamperDto)!.Power;

        if (expected is null)
        {
            read.Should().Throw<JsonException>();
            return;
        }

        read().Should().Be(expected);
    }

    [Fact]
    public void Without_a_change_all_chains_hold_and_agree()
    {
        JudgementDto judgement = Tampering.Judge(_chains, null);

        judgement.PartsAt.Should().BeNull();
        judgement.Chains.Should().HaveCount(3).And.OnlyContain(chain => chain.Holds && chain.Hashes.Length == 11);
    }

    [Theory]
    [InlineData(TamperPower.Field, "BAD at block 5: its stored hash is * but its content hashes to *")]
    [InlineData(TamperPower.Hashes, "BAD at block 5: client 2 did not sign request (6,2) as this block records it")]
    public void A_changed_payment_is_found_by_the_verifier(TamperPower power, string expected)
    {
        JudgementDto judgement = Tampering.Judge(_chains, new TamperDto(1, 5, 3, "5.01", "", power));

        judgement.Chains[1].Text.Should().Match(expected);
        judgement.Chains.Where(chain => !chain.Holds).Select(chain => chain.Holder).Should().Equal(1);
        judgement.PartsAt.Should().Be(5);
    }

    [Fact]
    public void A_payment_that_the_bank_leaves_out_is_found_by_the_other_copies()
    {
        JudgementDto judgement = Tampering.Judge(_chains, new TamperDto(0, 7, 1, "11.00", "", TamperPower.Bank));

        judgement.Chains.Should().OnlyContain(chain => chain.Holds);
        judgement.PartsAt.Should().Be(7);
    }

    [Theory]
    [InlineData(4, "5.00")]
    [InlineData(11, "5.00")]
    [InlineData(5, "five")]
    public void What_is_no_change_of_a_payment_is_refused(int index, string amount)
    {
        Action judge = () => Tampering.Judge(_chains, new TamperDto(1, index, 3, amount, "", TamperPower.Field));

        judge.Should().Throw<FormatFaultException>();
    }
}
