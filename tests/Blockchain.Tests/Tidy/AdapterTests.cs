using System.Text.RegularExpressions;

namespace Blockchain.Tests.Tidy;

/// <summary>The client's adapters work through its application layer.</summary>
public sealed class AdapterTests
{
    private const string StateMachine = @"\bClientProcess\b|([sS]ession|[sS]ervice)\.ReadAsync\b";

    [Fact]
    public void The_account_page_does_not_use_the_state_machine() =>
        Repository.Files("src/Blockchain.Client/AccountPage", "*.cs").Should().NotBeEmpty()
            .And.NotContain(path => Regex.IsMatch(File.ReadAllText(Repository.PathOf(path)), StateMachine));

    [Theory]
    [InlineData("Web", @"\bPrompt[.;]")]
    [InlineData("Web", StateMachine)]
    [InlineData("Api", @"\bPrompt[.;]")]
    [InlineData("Api", StateMachine)]
    [InlineData("Prompt", StateMachine)]
    [InlineData("Remote", StateMachine)]
    public void An_adapter_uses_neither_another_adapter_nor_the_state_machine(string folder, string forbidden) =>
        Repository.Files("src", "*.cs").Where(path => Regex.IsMatch(path, $@"Client(\.Hosting)?[/\\]{folder}[/\\]"))
            .Should().NotBeEmpty()
            .And.NotContain(path => Regex.IsMatch(File.ReadAllText(Repository.PathOf(path)), forbidden));
}
