using System.CommandLine;
using System.CommandLine.Parsing;
using Blockchain.Bank;
using Blockchain.Cli;
using Blockchain.Cli.Verbs;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>Text that looks like an option is used as text or refused. It never turns a command into help.</summary>
public sealed class OptionTextTests
{
    private static readonly string[] Requests = ["-h", "-?", "/h", "/?", "--help", "--version"];

    private static readonly string[] Lookalikes =
    [
        .. Requests.SelectMany(_ => (string[])["alf of it", "Q3x", "h", ":x", "=x", "=", "=true"], string.Concat),
        "--json:x", "@file",
    ];

    private readonly RootCommand _root = CommandLine.Create(null);

    [Trait("Tier", "Quick")]
    [Fact]
    public void The_value_of_every_option_is_used_or_refused()
    {
        string[] texts = [.. Requests, .. Lookalikes, "--json", "--data=x", "-cb"];
        string[][] lines =
        [
            .. from each in Subcommands(_root, [])
               from option in ValuedOptionsOf(each.Command)
               from text in texts
               select (string[])[.. each.Path, option, text],
        ];

        lines.Should().Contain(line => line.Contains("--memo")).And.Contain(line => line.Contains("--peer"));
        lines.Where(LosesLastWord).Select(line => string.Join(' ', line)).Should().BeEmpty();
        lines.Where(line => line[^1] is not ['-', '-', ..] && OptionText.Protect(_root, line).Fault is not null)
            .Should().BeEmpty();
    }

    [Trait("Tier", "Quick")]
    [Fact]
    public void Every_argument_is_used_or_refused() => Subcommands(_root, [])
        .SelectMany(_ => Lookalikes, (each, text) => (string[])[.. each.Path, text])
        .Where(LosesLastWord).Select(line => string.Join(' ', line)).Should().BeEmpty();

    [Trait("Tier", "Quick")]
    [Theory]
    [InlineData("client -cb")]
    [InlineData("client -chistory --json=true")]
    [InlineData("client --name=ann --json= -c:b")]
    [InlineData("export bank --output --json")]
    [InlineData("admin deposit ann 5 --memo -- -h")]
    [InlineData("admin deposit ann 5 --expect-total -5 --memo=--json")]
    [InlineData("record add -- -half")]
    public void Other_spellings_reach_the_parser_unchanged(string line)
    {
        (string[] words, string? fault) = OptionText.Protect(_root, line.Split(' '));

        fault.Should().BeNull();
        words.Should().Equal(line.Split(' '));
    }

    [Trait("Tier", "Quick")]
    [Theory]
    [InlineData("client --json")]
    [InlineData("record add")]
    [InlineData("admin deposit ann 5 --memo -h --yes")]
    public async Task A_request_for_help_or_the_version_is_answered(string line)
    {
        foreach (string request in Requests)
        {
            RunResult result = await InProcess.RunHereAsync([.. line.Split(' '), request]);

            result.ExitCode.Should().Be(0, result.ToString());
            result.Output.Should().MatchRegex(request == "--version" ? @"^\d+\.\d+" : "Usage");
        }
    }

    [Fact]
    public async Task A_deposit_is_booked_with_its_text_or_exits_with_2()
    {
        using TempFolder data = new();
        await using BankHost bank =
            BankHost.Build(new BankOptions { Listen = "127.0.0.1:0", DataDirectory = data.Path });
        await bank.StartAsync(CancellationToken.None);
        await ProcessRunner.RunAsync(data, "name,balance\nann,0\n", ["admin", "import", "-"]);

        (await DepositAsync("--MEMO", "-half of it", "--key", "-hQ3x")).Should()
            .Match("exit 0*memo \"-half of it\"   key -hQ3x*balance 5.00*");
        (await DepositAsync("--key", "--json")).Should().Match("exit 2*");
        (await DepositAsync("--memo", "--version")).Should().Match("exit 2*--memo needs a value*");
        (await DepositAsync("-half again")).Should().Match("exit 2*--memo=\"TEXT\"*");
        (await DepositAsync("--key", "/?", "--", "-half again")).Should()
            .Match("exit 0*memo \"-half again\"   key /?*balance 10.00*");
        (await DepositAsync("--memo=--dry-run")).Should().Match("exit 0*memo \"--dry-run\"*balance 15.00*");
        (await DepositAsync("--key", "--json", "dues")).Should().Match("exit 2*--key needs a value*");
        (await DepositAsync("--key", "dues", "--json")).Should().Match("exit 0*\"balance\":\"20.00\"*");

        async Task<string> DepositAsync(params string[] words) =>
            $"{await ProcessRunner.RunAsync(data, ["admin", "deposit", "ann", "5", .. words])}";
    }

    private static IEnumerable<(Command Command, string[] Path)> Subcommands(Command parent, string[] path) =>
        parent.Subcommands.SelectMany(each => Subcommands(each, [.. path, each.Name])).Prepend((parent, path));

    private static IEnumerable<string> ValuedOptionsOf(Command command) => command.Options
        .Where(option => option.ValueType != typeof(bool) && option.Action is null)
        .SelectMany(option => option.Aliases.Append(option.Name))
        .Concat(AdminVerb.ParametersOf(command).Select(each => each.Term.Split(' '))
            .Where(term => term is [['-', ..], _, ..]).Select(term => term[0]));

    private bool LosesLastWord(string[] line)
    {
        (string[] words, string? fault) = OptionText.Protect(_root, line);
        if (fault is not null)
        {
            return false;
        }

        // An admin command gets its options as arguments, and splits them itself.
        Token last = _root.Parse(words, CommandLine.Parser).Tokens[^1];
        return last.Type != TokenType.Argument
            || (last.Value != line[^1] && !(line[0] == "admin" && last.Value == $"{line[^2]}={line[^1]}"));
    }
}
