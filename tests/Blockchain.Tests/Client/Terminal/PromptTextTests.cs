using Blockchain.Client.Application;
using Blockchain.Client.Hosting;
using Blockchain.Client.Prompt;
using Blockchain.Hosting.Terminal;
using Blockchain.Infrastructure.Text;
using Blockchain.Tests.Terminal;

namespace Blockchain.Tests.Client.Terminal;

public sealed class PromptTextTests
{
    [Theory]
    [InlineData("exactly twenty wide.", "exactly twenty wide.")]
    [InlineData("  one two three four five", "  one two three four|  five")]
    [InlineData("12:00:00  one two three", "12:00:00  one two|          three")]
    [InlineData("paid to alice   in full", "paid to alice|in full")]
    [InlineData("see https://example.org/a/long/path now", "see|https://example.org/a/long/path|now")]
    [InlineData("日本語日本語 日本語日本語", "日本語日本語|日本語日本語")]
    public void Long_lines_break_between_words(string line, string expected) =>
        string.Join('|', TextWrap.Lines(line, 20)).Should().Be(expected);

    [Fact]
    public void Only_two_consecutive_presses_of_Ctrl_C_on_an_empty_line_quit()
    {
        using FakeTerminal terminal = new(80);
        LineEditor editor = new(terminal, new LineHistory(null), _ => []);
        terminal.Type("\u0003x\u0003\u0003b\r");

        editor.ReadLine(() => "> ").Should().Be("b");
        terminal.HangUp();
    }

    [Fact]
    public async Task Everyday_phrasing_pays_or_says_what_to_type()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        await network.MemberAsync("bob");
        ClientHost payer = await network.MemberAsync("client-1");

        (await RunAsync(payer, "transfer 2 to bob tea")).Should().Match("*pays bob 2.00: SUCCESS*memo \"tea\"*");
        (await RunAsync(payer, "pay $3 TO 1")).Should()
            .Match("warning: account 1 is bob; client-1 is account 2.*pays bob 3.00: SUCCESS*");
        (await RunAsync(payer, "t 5 bob")).Should().EndWith("t bob 5");
        (await RunAsync(payer, "t to bob 5")).Should().EndWith("t bob 5");
        (await RunAsync(payer, "t bob to 5")).Should().EndWith("t bob 5");
        (await RunAsync(payer, "t 2 to 1 3")).Should().StartWith("it is ambiguous whether 2 or 3");
        (await RunAsync(payer, "t 1 200 to bob")).Should().StartWith("this is ambiguous");
        (await RunAsync(payer, "t 1 2 'to bob' --dry-run")).Should().Contain("READY");
        (await RunAsync(payer, "t 1 2 to bob --dry-run", atPrompt: false)).Should().StartWith("this is ambiguous");
        (await RunAsync(payer, "t 1 200 to bbo")).Should().Match("this is ambiguous*t bob AMOUNT");
        (await RunAsync(payer, "t 1 200 to david")).Should().Match("this is ambiguous*t CLIENT AMOUNT");
        (await RunAsync(payer, "t 1 150 to cover rent --dry-run")).Should().Contain("pays bob 150.00");
        (await RunAsync(payer, "t 1 2 to bob, rent")).Should().StartWith("this is ambiguous");
        (await RunAsync(payer, "t 1 2 to 2026 --dry-run")).Should().Contain("READY");
        string list = Path.Combine(network.DataDirectory, "list.csv");
        await File.WriteAllTextAsync(list, "to,amount,key\n1,1.00,inv-7\n1,2.00,INV-7\n");
        (await RunAsync(payer, $"pay '{list}' --dry-run")).Should().ContainAll("resembles", "account 1 is bob");
        (await RunAsync(payer, "t 5 to")).Should().Contain("the payee is missing");
        (await RunAsync(payer, "pay bob")).Should().StartWith("the amount is missing");
        (await RunAsync(payer, "delay dave 1s")).Should().StartWith("there is no account named dave");
        (await RunAsync(payer, "delay 2 1s")).Should().StartWith("2 is this client");

        await network.MemberAsync("to");
        await SmallNetwork.UntilAsync(payer, process => process.Ledger.Accounts.Count == 3);
        (await RunAsync(payer, "t 1 to bob")).Should().StartWith("this is ambiguous");
        (await RunAsync(payer, "b")).Should().EndWith("5.00");
    }

    [Fact]
    public async Task Tables_fit_with_long_names_and_amounts()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        await network.MemberAsync("maria-garcia-fernandez");
        ClientHost payer = await network.MemberAsync("the-allotment-society");
        await SmallNetwork.PayAsync(payer, 1, 123_456_789, "seeds, compost and a new wheelbarrow");

        foreach (string command in (string[])["print", "history"])
        {
            string table = await RunAsync(payer, command);
            table.Should().ContainAll("maria-garcia-fernandez", "1234567.89", "ABORT");
            table.Split('\n').Should().OnlyContain(line => line.Length <= 78);
        }
    }

    [Fact]
    public async Task Print_full_folds_membership_blocks_only_at_a_prompt_and_without_a_count()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        await network.MemberAsync("alice");
        ClientHost bob = await network.MemberAsync("bob");
        await SmallNetwork.PayAsync(bob, 1, 100, "tea");

        string folded = await RunAsync(bob, "p full");
        string whole = await RunAsync(bob, "p full", atPrompt: false);

        int transfer = whole.IndexOf("Block 7:  TRANSFER", StringComparison.Ordinal);
        folded.Should().Be("Blocks 0-6:  7 membership blocks; 'print full 8' shows them\n" + whole[transfer..]);
        whole.Should().ContainAll("Block 0:  VIEW", "name='alice'");
        (await RunAsync(bob, "print full 8")).Should().Be(whole);
    }

    private static async Task<string> RunAsync(ClientHost client, string line, bool atPrompt = true)
    {
        List<string> lines = [];
        CommandRunner runner = new(
            new ClientApplication(client.Session, TimeProvider.System), lines.Add, columns: atPrompt ? () => 78 : null);
        ReadResult read = CommandParser.Parse(line).Single();
        lines.AddRange(
            read.Fault is { } fault ? [fault.Message] : (await runner.RunAsync(read.Command!, default)).Lines);
        return string.Join('\n', lines);
    }
}
