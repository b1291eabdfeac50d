using Blockchain.Client.Application;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Scenarios.Operations;
using Blockchain.Tests.Terminal;

namespace Blockchain.Tests.Scenarios.Input;

public sealed class TypedInputTests : IDisposable
{
    private readonly InMemoryPayer _alice = new();

    public void Dispose() => _alice.Dispose();

    [Theory]
    [InlineData("t bob 5 invoice #12 --key inv-12", "2|5.00|inv-12|invoice #12")]
    [InlineData("t bob 1 2", "2|1.00||2")]
    [InlineData("t bob 1 '000'", "2|1.00||000")]
    [InlineData("t bob 1.00 200", "2|1.00||200")]
    [InlineData("pay bob $5 Ann's and Joe's 27\" screen - used", "2|5.00||Ann's and Joe's 27\" screen - used")]
    [InlineData("send bob 5 'Ann's lunch' --key #a # a note", "2|5.00|#a|Ann's lunch")]
    [InlineData("t bob 5 'it'\"'\"'s' '--key' k", "2|5.00|k|it's")]
    [InlineData("t bob 5 rock 'n' roll --KEY='a b'", "2|5.00|a b|rock 'n' roll")]
    [InlineData("t bob 1,200.00", "2|1200.00||")]
    public async Task A_typed_transfer_is_recorded_as_it_was_meant(string line, string transfer)
    {
        await _alice.RunAsync(line);
        _alice.Recorded.Should().Equal(transfer);
    }

    [Theory]
    [InlineData("1 000")]
    [InlineData("$1 200,00 rent")]
    [InlineData("1 .50")]
    [InlineData("1,200")]
    [InlineData("5 invoice # 12 --key k")]
    [InlineData("5 #rent --kye k")]
    [InlineData("5 rent; May --key k")]
    [InlineData("5 rent; all of May --key k")]
    [InlineData("5; # --key k")]
    [InlineData("5 rent --kye k")]
    [InlineData("5 rent -key k")]
    [InlineData("5 rent \u2014key k")]
    [InlineData("5 rent -- key k")]
    [InlineData("5 rent--key k")]
    [InlineData("5 rent\u00a0--key k")]
    [InlineData("5 rent key=k")]
    [InlineData("5 --key a --key b")]
    [InlineData("5 --key --wait")]
    [InlineData("5 --key ' '")]
    public async Task An_ambiguous_amount_or_a_lost_option_pays_nothing(string rest)
    {
        (await _alice.RunAsync($"t bob {rest}")).Exit.Should().Be(2);
        _alice.Recorded.Should().BeEmpty();
    }

    [Fact]
    public async Task The_sample_scripts_pay_once_and_show_what_was_recorded()
    {
        (await _alice.RunAsync(File.ReadAllText(InMemoryPayer.Fixture("blank-in-amount.txt")))).Exit.Should().Be(2);
        (await _alice.RunAsync(File.ReadAllText(InMemoryPayer.Fixture("hash-before-key.txt"))))
            .Output.Should().Match("*memo \"#17\"   key invoice-17\n*paid before*");
        _alice.Recorded.Should().Equal("2|0.10|invoice-17|#17");
    }

    [Fact]
    public async Task An_indistinguishable_key_is_refused_and_a_similar_one_is_reported()
    {
        await _alice.RunAsync("t bob 1 --key märz");

        (await _alice.RunAsync("t bob 1 --key ma\u0308rz")).Exit.Should().Be(1);
        (await _alice.RunAsync("t bob 2 --key “März” --dry-run")).Output.Should().Match("warning: *märz*READY*");
        _alice.Recorded.Should().ContainSingle();
    }

    [Fact]
    public async Task Random_commands_run_twice_pay_exactly_once()
    {
        string[] words = ["rent", "#12", "Bob's", "kids'", "e-mail", "-", "50%", "März", "a#b", "7", "(x)", "3\""];
        string[] verbs = ["t", "Transfer", "send", "PAY"];
        Random random = new(1);
        List<string> expected = [];
        for (int i = 0; i < 100; i++)
        {
            Money amount = new(random.Next(1, 10));
            string[] memo = random.GetItems(words, random.Next(5));
            List<string> parts = ["bob", (i % 2 == 0 ? "$" : "") + amount, .. memo];
            parts.Insert(random.Next(parts.Count + 1), i % 3 == 0 ? $"--key=k{i}" : $"--key k{i}");
            string line = $"{verbs[random.Next(verbs.Length)]} {string.Join(' ', parts)}";

            // "0.01 - 7" may be a subtraction.
            line += memo is ["-", [>= '0' and <= '9', ..], ..] ? " --yes" : "";

            (await _alice.RunAsync($"{line}; {line} # again")).Exit.Should().Be(0, line);
            expected.Add($"2|{amount}|k{i}|{string.Join(' ', memo)}");
        }

        _alice.Recorded.Should().Equal(expected);
    }

    [Fact]
    public async Task A_stalled_transfer_names_whom_it_waits_for()
    {
        _alice.Session.Holds = true;
        ClientApplication app = new(_alice.Session, new HastyTime());
        List<string> notices = [];

        TransferResult result = await app.PlaceAsync(
            new MoneyOrder("bob", "0.01"), app.Wait(notices.Add, TimeSpan.FromSeconds(12)));

        result.Should().BeOfType<TransferResult.Pending>().Which.WaitingFor.Should().Equal("bob", "carol");
        notices.Should().ContainSingle().Which.Should().Contain("bob, carol");
    }
}
