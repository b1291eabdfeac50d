using Blockchain.Client.Application;
using Blockchain.Client.Prompt;
using Blockchain.Core.Ledger;
using Blockchain.Host.Statements;
using Blockchain.Host.Terminal;

namespace Blockchain.Tests.Terminal;

public sealed class CommandGrammarTests
{
    private const string Usage = "Usage: transfer TO AMOUNT [MEMO] [--key KEY] [--wait]";

    private static readonly AccountWord Bob = new(0, "bob");

    public static readonly TheoryData<string, Command> Understood = new()
    {
        { "transfer 2 10", new Command.Transfer(2, new Money(1_000), "", false) },
        { "t 2 10", new Command.Transfer(2, new Money(1_000), "", false) },
        { "T 2 0.01 lunch", new Command.Transfer(2, new Money(1), "lunch", false) },
        { "t 2 1.5 --wait", new Command.Transfer(2, new Money(150), "", true) },
        { "t --WAIT 2 1.5 'for lunch; # today'", new Command.Transfer(2, new Money(150), "for lunch; # today", true) },
        { "t 2 1 \"a \\\"b\\\" \\\\ c\"", new Command.Transfer(2, new Money(100), "a \"b\" \\ c", false) },
        { "t 2 1 no#comment", new Command.Transfer(2, new Money(100), "no#comment", false) },
        { "t 2 1 ''", new Command.Transfer(2, new Money(100), "", false) },
        { "\tt  2\t1  ", new Command.Transfer(2, new Money(100), "", false) },
        { "t bob 5 rent --key may-17", new Command.Transfer(Bob, new Money(500), "rent", false, "may-17") },
        { "t --key k 2 5", new Command.Transfer(2, new Money(500), "", false, "k") },
        { "send bob $5", new Command.Transfer(Bob, new Money(500), "", false) },
        { "pay bob 5", new Command.Transfer(Bob, new Money(500), "", false) },
        { "trace ON", new Command.Trace(true) },
        { "delay", new Command.Delay(Change: null) },
        { "cancel", new Command.Cancel(null) },
        { "cancel --key k", new Command.Cancel("k") },
        { "pay may.csv", new Command.Pay("may.csv", false) },
        { "pay --dry-run 'for May.csv'", new Command.Pay("for May.csv", true) },
        { "b Bob", new Command.Balance(Bob with { Name = "Bob" }) },
        { "balance", new Command.Balance(null) },
        { "statement", new Command.Statement(null, default, StatementFormat.Parse("text")) },
        { "bal 3", new Command.Balance(3) },
        { "b", new Command.Balance(null) },
        { "B ALL", new Command.Balances() },
        { "print chain", new Command.Chain(null) },
        { "print full last 3", new Command.Chain(3, true) },
        { "Print Chain 5", new Command.Chain(5) },
        { "print blockchain", new Command.Chain(null) },
        { "print_chain", new Command.Chain(null) },
        { "print", new Command.Chain(null) },
        { "print last 7", new Command.Chain(7) },
        { "p", new Command.Chain(null) },
        { "p 3", new Command.Chain(3) },
        { "chain last 2", new Command.Chain(2) },
        { "block 4", new Command.OneBlock("4") },
        { "block 0dc6184c", new Command.OneBlock("0dc6184c") },
        { "queue", new Command.Queue() },
        { "message", new Command.Queue() },
        { "msg", new Command.Queue() },
        { "m", new Command.Queue() },
        { "why", new Command.Why() },
        { "all", new Command.All() },
        { "printall", new Command.All() },
        { "print_all", new Command.All() },
        { "PRINT ALL", new Command.All() },
        { "clock", new Command.Clock() },
        { "peers", new Command.Peers() },
        { "history", new Command.History(null, null) },
        { "history 2", new Command.History(2, null) },
        { "history last 5", new Command.History(null, 5) },
        { "history 2 LAST 5", new Command.History(2, 5) },
        { "verify", new Command.Verify() },
        { "log", new Command.Log(20) },
        { "log 1000", new Command.Log(1_000) },
        { "help", new Command.Help(null) },
        { "?", new Command.Help(null) },
        { "help t", new Command.Help(CommandTable.Find("transfer")) },
        { "help print all", new Command.Help(CommandTable.Find("all")) },
        { "clear", new Command.Clear() },
        { "withdraw 5 x --key k", new Command.Place(MoneyOrder.Withdrawal("5") with { Memo = "x", Key = "k" }, false) },
        { "refund 7 --dry-run", new Command.Place(new RefundOrder("7", null), true) },
        { "refund 7 1.50 too much", new Command.Place(new RefundOrder("7", "1.50") { Memo = "too much" }, false) },
        { "pay a.csv --atomic", new Command.Pay("a.csv", false) { Atomic = true } },
        { "exit", new Command.Exit() },
        { "quit", new Command.Exit() },
        { "q", new Command.Exit() },
    };

    public static readonly TheoryData<string, Command> Mandates = new()
    {
        { "allow club 300 --key k", new Command.Place(new SettingOrder.Allow("club", "300") { Key = "k" }, false) },
        { "collect a.csv", new Command.Pay("a.csv", false) { IsCollection = true } },
        { "collect --dry-run --OWED 'a 1'", new Command.CollectOwed("a 1", true) },
        { "owed FORGIVE A1", new Command.Owed("A1") },
        { "owed dismiss", new Command.Owed(Dismiss: true) },
        { "collect 2 5 x", new Command.Place(MoneyOrder.Collection("2", "5") with { Memo = "x" }, false) },
        { "collect 2 5 --memo k", new Command.Place(MoneyOrder.Collection("2", "5") with { Memo = "k" }, false) },
        { "withdraw 5 --memo k", new Command.Place(MoneyOrder.Withdrawal("5") with { Memo = "k" }, false) },
        { "refund 7 --memo 12", new Command.Place(new RefundOrder("7", null) { Memo = "12" }, false) },
        { "guardians NONE --dry-run", new Command.Place(new SettingOrder.Guardians("0", []), true) },
        { "approve correction 7", new Command.Place(new SettingOrder.ApproveCorrection("7", null), false) },
        { "display-name Zoë O'Neil", new Command.Place(new SettingOrder.DisplayName("Zoë O'Neil"), false) },
        { "mandate bob", new Command.ShowMandate("bob") },
    };

    [Theory]
    [MemberData(nameof(Understood))]
    [MemberData(nameof(Mandates))]
    public void Every_command_and_alias_is_understood(string line, Command command)
    {
        ReadResult read = CommandParser.Parse(line).Should().ContainSingle().Subject;
        read.Fault.Should().BeNull();
        read.Command.Should().Be(command);
    }

    [Fact]
    public void Every_name_and_alias_is_in_the_table_above() =>
        CommandTable.Names.Should().AllSatisfy(name =>
            Understood.Concat(Mandates).Select(row => row.Data.Item1).Should().Contain(line =>
                line.Equals(name, StringComparison.OrdinalIgnoreCase)
                || line.StartsWith(name + " ", StringComparison.OrdinalIgnoreCase)));

    [Theory]
    [InlineData("-5", "the amount must be positive, not -5.")]
    [InlineData("0", "the amount must be positive, not 0.")]
    [InlineData("0.00", "the amount must be positive, not 0.00.")]
    [InlineData("NaN", "NaN is refused: the amount is not a number such as 12 or 12.50.")]
    [InlineData("1e9", "1e9 is refused: the amount is not a number such as 12 or 12.50.")]
    [InlineData("1,5", "1,5 is refused: the amount is not a number such as 12 or 12.50.")]
    [InlineData("1\u00a0000", "1\u00a0000 is refused: the amount is not a number such as 12 or 12.50.")]
    [InlineData("1\u202f000", "1\u202f000 is refused: the amount is not a number such as 12 or 12.50.")]
    [InlineData("+5", "+5 is refused: the amount is not a number such as 12 or 12.50.")]
    [InlineData("5.", "5. is refused: the amount is not a number such as 12 or 12.50.")]
    [InlineData("١", "١ is refused: the amount is not a number such as 12 or 12.50.")]
    [InlineData("0.001", "0.001 is refused: an amount has at most two decimals.")]
    [InlineData(
        "9999999999999999", "9999999999999999 is refused: an amount is at most 10000000000000.00.")]
    [InlineData("''", "\"\" is refused: an amount is needed, for example 12 or 12.50.")]
    public void An_amount_that_is_none_is_refused_with_the_cause(string amount, string message) =>
        Fault($"t bob {amount}").Should().Be(new ParseFault(message));

    [Theory]
    [InlineData("t ? 1", "? is not an account name or number. 'balance all' shows the clients.")]
    [InlineData("t 0 1", "0 is not an account name or number. 'balance all' shows the clients.")]
    [InlineData("t -1 1", "-1 is not an account name or number. 'balance all' shows the clients.")]
    [InlineData("t 2147483648 1",
        "2147483648 is not an account name or number. 'balance all' shows the clients.")]
    [InlineData("b b/b", "b/b is not an account name or number. 'balance all' shows the clients.")]
    [InlineData("history ''", "\"\" is not an account name or number. 'balance all' shows the clients.")]
    [InlineData("t 2 1 M\ufffdrz", "the memo is not valid UTF-8. Convert the input.")]
    [InlineData(
        "t 2 1 \"a\u001bb\"",
        "the memo has a line break or control character (U+001B at position 2); write plain text on one line.")]
    public void A_value_that_is_refused_is_named(string line, string message) =>
        Fault(line).Should().Be(new ParseFault(message));

    [Theory]
    [InlineData("tranfer 2 1", "no such command: tranfer. Did you mean transfer?")]
    [InlineData("blance", "no such command: blance. Did you mean balance?")]
    [InlineData("queu", "no such command: queu. Did you mean queue?")]
    [InlineData("frobnicate", "no such command: frobnicate. 'help' lists the commands.")]
    [InlineData("help tranfer", "no such command: tranfer. Did you mean transfer?")]
    [InlineData("t", "transfer: a payee and an amount are needed. " + Usage)]
    [InlineData("t 2", "transfer: a payee and an amount are needed. " + Usage)]
    [InlineData("t 2 --wait", "transfer: a payee and an amount are needed. " + Usage)]
    [InlineData("t 2 1 --now",
        "transfer has no option --now; it has --key, --memo, --wait, --dry-run, --yes, --allow-similar, --strict. "
        + "If it is text, write --memo=\"TEXT\".")]
    [InlineData("pay --dry-run",
        "pay: name one file, in quotes if it has spaces. Usage: pay FILE.csv [--atomic] "
            + "[--dry-run] [--strict] [--yes] [--allow-similar], "
        + "or pay TO AMOUNT [MEMO]")]
    [InlineData("balance 1 2", "balance: too many arguments. Usage: balance [CLIENT|all] [--at DATE]")]
    [InlineData("queue 1", "queue: too many arguments. Usage: queue")]
    [InlineData("history 2 5",
        "history: expected 'last N', where N is at least 1. Usage: history [CLIENT] [last N]")]
    [InlineData("history 2 last 0",
        "history: expected 'last N', where N is at least 1. Usage: history [CLIENT] [last N]")]
    [InlineData("history last",
        "history: expected 'last N', where N is at least 1. Usage: history [CLIENT] [last N]")]
    [InlineData("history last 5 5",
        "history: expected 'last N', where N is at least 1. Usage: history [CLIENT] [last N]")]
    [InlineData("print last", "print chain: N must be at least 1. Usage: print chain "
        + "[full] [N|last N]")]
    [InlineData("p full 0",
        "print chain: N must be at least 1. Usage: print chain [full] [N|last N]")]
    [InlineData("block", "block: an index or the first digits of a hash are needed. Usage: block INDEX|HASH")]
    [InlineData("log 1001", "log: a number from 1 to 1000 is expected. Usage: log [N]")]
    [InlineData("t 2 1 \"open", "a closing quote is missing.")]
    public void What_does_not_fit_the_grammar_is_answered_with_the_remedy(string line, string message) =>
        Fault(line).Should().Be(new ParseFault(message));

    [Fact]
    public void A_memo_may_have_70_characters_as_people_count_them_and_no_more()
    {
        CommandParser.Parse($"t 2 1 {new string('x', 70)}")[0].Fault.Should().BeNull();
        Fault($"t 2 1 {new string('x', 71)}").Message.Should().Be("the memo has 71 characters; the limit is 70.");
    }

    [Fact]
    public void A_long_wrong_word_is_not_repeated_whole() =>
        Fault(new string('x', 1_000)).Message.Should().Be(
            $"no such command: {new string('x', 40)}.... 'help' lists the commands.");

    [Theory]
    [InlineData("")]
    [InlineData("   ")]
    [InlineData("# t 2 1")]
    [InlineData(" ;; ; # x")]
    public void Blanks_and_comments_are_no_commands(string line) => CommandParser.Parse(line).Should().BeEmpty();

    [Fact]
    public void A_semicolon_separates_and_a_fault_does_not_hide_the_others() =>
        CommandParser.Parse("b;nonsense ; t 2 1 'a;b';q # end").Select(read => read.Command).Should().Equal(
            new Command.Balance(null), null, new Command.Transfer(2, new Money(100), "a;b", false), new Command.Exit());

    private static ParseFault Fault(string line)
    {
        ReadResult read = CommandParser.Parse(line).Should().ContainSingle().Subject;
        read.Command.Should().BeNull();
        return read.Fault!;
    }
}
