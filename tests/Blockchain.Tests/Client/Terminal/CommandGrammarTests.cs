using Blockchain.Bookkeeping.Statements;
using Blockchain.Client.Application;
using Blockchain.Client.Prompt;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Tests.Client.Terminal;

public sealed class CommandGrammarTests
{
    private const string Usage = "Usage: transfer TO AMOUNT [MEMO] [--key KEY] [--wait]";

    private static readonly AccountWord Bob = new(0, "bob");

    public static readonly TheoryData<string, Command> Payments = new()
    {
        { "transfer 2 10", Pays("2", "10", "") },
        { "t 2 10", Pays("2", "10", "") },
        { "T 2 0.01 lunch", Pays("2", "0.01", "lunch") },
        { "t 2 1.5 --wait", Pays("2", "1.5", "", wait: true) },
        { "t --WAIT 2 1.5 'for lunch; # today'", Pays("2", "1.5", "for lunch; # today", wait: true) },
        { "t 2 1 \"a \\\"b\\\" \\\\ c\"", Pays("2", "1", "a \"b\" \\ c") },
        { "t 2 1 no#comment", Pays("2", "1", "no#comment") },
        { "t 2 1 ''", Pays("2", "1", "") },
        { "\tt  2\t1  ", Pays("2", "1", "") },
        { "t bob 5 rent --key may-17", Pays("bob", "5", "rent", key: "may-17") },
        { "t --key k 2 5", Pays("2", "5", "", key: "k") },
        { "send bob $5", Pays("bob", "$5", "") },
        { "pay bob 5", Pays("bob", "5", "") },
        { "pay may.csv", new PayList("may.csv", false) },
        { "pay --dry-run 'for May.csv'", new PayList("for May.csv", true) },
        { "withdraw 5 x --key k", new PlaceOrder(MoneyOrder.Withdrawal("5") with { Memo = "x", Key = "k" }, false) },
        { "refund 7 --dry-run", new PlaceOrder(new RefundOrder("7", null), true) },
        { "refund 7 1.50 too much", new PlaceOrder(new RefundOrder("7", "1.50") { Memo = "too much" }, false) },
        { "pay a.csv --atomic", new PayList("a.csv", false) { Atomic = true } },
    };

    public static readonly TheoryData<string, Command> Others = new()
    {
        { "trace ON", new TraceCommand(true) },
        { "delay", new DelayCommand(Change: null) },
        { "cancel", new CancelCommand(Which: null) },
        { "cancel --key k", new CancelCommand("k") },
        { "b Bob", new BalanceCommand(Bob with { Name = "Bob" }) },
        { "balance", new BalanceCommand(Account: null) },
        { "statement", new StatementCommand(null, default, StatementFormat.Parse("text")) },
        { "bal 3", new BalanceCommand(3) },
        { "b", new BalanceCommand(Account: null) },
        { "B ALL", new BalanceCommand(null, IsForAll: true) },
        { "print chain", new ChainCommand(null) },
        { "print full last 3", new ChainCommand(3, true) },
        { "Print Chain 5", new ChainCommand(5) },
        { "print blockchain", new ChainCommand(null) },
        { "print_chain", new ChainCommand(null) },
        { "print", new ChainCommand(null) },
        { "print last 7", new ChainCommand(7) },
        { "p", new ChainCommand(null) },
        { "p 3", new ChainCommand(3) },
        { "chain last 2", new ChainCommand(2) },
        { "block 4", new BlockCommand("4") },
        { "block 0dc6184c", new BlockCommand("0dc6184c") },
        { "queue", Plain("queue") },
        { "message", Plain("queue") },
        { "msg", Plain("queue") },
        { "m", Plain("queue") },
        { "why", Plain("why") },
        { "all", Plain("all") },
        { "printall", Plain("all") },
        { "print_all", Plain("all") },
        { "PRINT ALL", Plain("all") },
        { "clock", Plain("clock") },
        { "peers", Plain("peers") },
        { "history", new HistoryCommand(null, null) },
        { "history 2", new HistoryCommand(2, null) },
        { "history last 5", new HistoryCommand(null, 5) },
        { "history 2 LAST 5", new HistoryCommand(2, 5) },
        { "verify", new VerifyCommand() },
        { "log", new LogCommand(20) },
        { "log 1000", new LogCommand(1_000) },
        { "help", new HelpCommand(Topic: null) },
        { "?", new HelpCommand(Topic: null) },
        { "help t", new HelpCommand(CommandTable.Find("transfer")) },
        { "help print all", new HelpCommand(CommandTable.Find("all")) },
        { "clear", new ClearCommand() },
        { "exit", new ExitCommand() },
        { "quit", new ExitCommand() },
        { "q", new ExitCommand() },
    };

    public static readonly TheoryData<string, Command> Mandates = new()
    {
        { "allow club 300 --key k", new PlaceOrder(new SettingOrder.Allow("club", "300") { Key = "k" }, false) },
        { "collect a.csv", new PayList("a.csv", false) { IsCollection = true } },
        { "collect --dry-run --OWED 'a 1'", new CollectOwed("a 1", true) },
        { "owed FORGIVE A1", new EndOwed(new("A1", IsPaid: false)) },
        { "owed paid A1", new EndOwed(new("A1", IsPaid: true)) },
        { "owed pay club A1 --dry-run", new PlaceOrder(new ClaimOrder.Pay("club", "A1"), DryRun: true) },
        { "owed dismiss", new ShowOwed(Dismiss: true) },
        { "collect 2 5 x", new PlaceOrder(MoneyOrder.Collection("2", "5") with { Memo = "x" }, false) },
        { "collect 2 5 --memo k", new PlaceOrder(MoneyOrder.Collection("2", "5") with { Memo = "k" }, false) },
        { "withdraw 5 --memo k", new PlaceOrder(MoneyOrder.Withdrawal("5") with { Memo = "k" }, false) },
        { "refund 7 --memo 12", new PlaceOrder(new RefundOrder("7", null) { Memo = "12" }, false) },
        { "guardians NONE --dry-run", new PlaceOrder(new SettingOrder.Guardians("0", []), true) },
        { "approve correction 7", new PlaceOrder(new SettingOrder.ApproveCorrection("7", null), false) },
        { "display-name Zoë O'Neil", new PlaceOrder(new SettingOrder.DisplayName("Zoë O'Neil"), false) },
        { "mandate bob", new ShowMandate("bob") },
    };

    [Theory]
    [MemberData(nameof(Payments))]
    [MemberData(nameof(Others))]
    [MemberData(nameof(Mandates))]
    public void Every_command_and_alias_is_understood(string line, Command command)
    {
        ReadResult read = CommandParser.Parse(line).Should().ContainSingle().Subject;
        read.Fault.Should().BeNull();
        read.Command.Should().Be(command);
    }

    [Fact]
    public void Every_name_and_alias_is_in_the_tables_above() =>
        CommandTable.Names.Should().AllSatisfy(name =>
            Payments.Concat(Others).Concat(Mandates).Select(row => row.Data.Item1).Should().Contain(line =>
                line.Equals(name, StringComparison.OrdinalIgnoreCase)
                || line.StartsWith(name + " ", StringComparison.OrdinalIgnoreCase)));

    [Theory]
    [InlineData("-5", "the amount must be positive, not -5.")]
    [InlineData("0", "the amount must be positive, not 0.")]
    [InlineData("0.00", "the amount must be positive, not 0.00.")]
    [InlineData("NaN", "NaN is refused: the amount is not a number such as 12 or 12.50.")]
    [InlineData("1e9", "1e9 is refused: the amount is not a number such as 12 or 12.50.")]
    [InlineData("1,200", "1,200 is refused: the comma is ambiguous. If it separates thousands, write 1200.")]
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
            new BalanceCommand(Account: null), null, Pays("2", "1", "a;b"), new ExitCommand());

    private static ParseFault Fault(string line)
    {
        ReadResult read = CommandParser.Parse(line).Should().ContainSingle().Subject;
        read.Command.Should().BeNull();
        return read.Fault!;
    }

    private static Command Plain(string name) => CommandTable.Find(name)!.Read([]).Command!;

    private static PlaceOrder Pays(string to, string amount, string memo, bool wait = false, string? key = null) =>
        new(new MoneyOrder(to, amount) { Memo = memo, Key = key }, DryRun: false) { Wait = wait, Words = new() };
}
