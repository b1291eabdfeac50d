using Blockchain.Client.Hosting.Prompt;

namespace Blockchain.Tests.Client.Terminal;

public sealed class CompletionTests
{
    [Theory]
    [InlineData("t ", "bob")]
    [InlineData("t bob ", "")]
    [InlineData("t bob 5 ", "--allow-similar --dry-run --key --memo --strict --wait --yes")]
    [InlineData("allow bob 5 --", "--allow-similar --dry-run --key --strict --wait --yes")]
    [InlineData("pay bob 5 --w", "--wait")]
    [InlineData("pay a.csv --yes --w", "--where")]
    [InlineData("pay a.csv --a", "--allow-similar --atomic")]
    [InlineData("collect a.csv --a", "--allow-similar")]
    [InlineData("collect a.csv --s", "--sign --strict --strict-columns")]
    [InlineData("b; balance --", "--at --tz")]
    [InlineData("nothing --", "")]
    public void Tab_offers_what_the_command_accepts(string typed, string offered) =>
        string.Join(' ', CompletionSource.Complete(typed, new Dictionary<int, string> { [2] = "bob" }))
            .Should().Be(offered);
}
