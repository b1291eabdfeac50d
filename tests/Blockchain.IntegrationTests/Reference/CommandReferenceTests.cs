using System.CommandLine;
using System.Text.RegularExpressions;
using Blockchain.Cli.Verbs;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.IntegrationTests.Support;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

namespace Blockchain.IntegrationTests.Reference;

/// <summary>Compares the reference and the help with the command line's definition.</summary>
public sealed class CommandReferenceTests
{
    [Fact]
    public void Options_are_current()
    {
        ReferencePage page = new("options");
        Command[] commands = [.. All.Verbs().OrderBy(command => command.Name)];

        page.Set("index", string.Join(" · ", commands.Select(each => $"[{each.Name}](#{each.Name})")) + "\n");
        OptionTables tables = new(commands);
        page.Set("shared", tables.Shared);
        page.Set("options", tables.Subcommands);

        page.Drift().Should().BeEmpty();
    }

    [Theory]
    [InlineData("--help")]
    [InlineData("help")]
    public async Task The_overview_lists_every_subcommand_on_one_screen(string argument)
    {
        RunResult help = await InProcess.RunAsync(null, argument);

        help.Lines.Should().HaveCountLessThan(24).And.OnlyContain(line => line.Length <= 80);
        Regex.Matches(help.Output, "(?m)(?<=^  )[a-z].*?(?=  )").SelectMany(row => row.Value.Split(", "))
            .Should().BeEquivalentTo(All.Verbs().Select(command => command.Name)).And.StartWith(["bank", "client"]);
    }

    [Fact]
    public async Task A_group_lists_its_subcommands_without_their_examples() =>
        (await InProcess.RunAsync(null, "wallet", "--help")).Output.Should().Contain("send").And.NotContain("Example");

    [Theory]
    [InlineData("--timeout 5", "", 5)]
    [InlineData("--patience 5", "Timeout", 5)]
    [InlineData("", "Timeout", 7)]
    [InlineData("", "Patience", 7)]
    public void An_alias_works_on_the_command_line_and_in_the_configuration(string line, string key, int expected) =>
        ReadTimeout(line, key).Should().Be(expected);

    [Fact]
    public void A_setting_configured_under_both_names_is_rejected() =>
        FluentActions.Invoking(() => ReadTimeout("", "Timeout", "Patience"))
            .Should().Throw<OptionsValidationException>().WithMessage("*same setting*");

    private static int ReadTimeout(string line, params string[] keys)
    {
        Setting<int> timeout = new("--patience", "Timeout.", "N", "1", int.Parse);
        IConfiguration configuration = new ConfigurationBuilder()
            .AddInMemoryCollection(keys.Select(key => KeyValuePair.Create($"lab:{key}", (string?)"7"))).Build();
        SettingsReader reader = new(new RootCommand { timeout.Option }.Parse(line), configuration.GetSection("lab"));
        int value = reader.Read(timeout);
        reader.ThrowIfFaulty();
        return value;
    }
}
