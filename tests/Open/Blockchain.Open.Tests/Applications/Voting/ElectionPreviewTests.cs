using Blockchain.Infrastructure;
using Blockchain.Open.Applications.Voting;
using Blockchain.Open.Core.Transactions;

namespace Blockchain.Open.Tests.Applications.Voting;

public sealed class ElectionPreviewTests
{
    [Theory]
    [InlineData(0, 0, "anyone may vote; any choice is allowed")]
    [InlineData(2, 1, "1 voter on the roll; 2 choices: c1, c2")]
    [InlineData(256, 3, "3 voters on the roll; 256 choices: *, c256")]
    public void It_shows_the_voters_and_choices(int choices, int voters, string text) =>
        Preview(choices, voters).Should().Match($"Opening election board: {text}");

    [Theory]
    [InlineData(257, 0, "*257 choices, and the limit is 256.")]
    [InlineData(0, 1_000, "*bytes, and the limit is 100000. Use shorter voter ids*")]
    public void A_refusal_names_the_limit(int choices, int voters, string message) =>
        FluentActions.Invoking(() => Preview(choices, voters)).Should().Throw<CliException>().WithMessage(message)
            .Which.ExitCode.Should().Be(ExitCode.Usage);

    private static string Preview(int choices, int voters) => ElectionPreview.Of(
        "board",
        [.. Enumerable.Range(1, choices).Select(i => $"c{i}")],
        [.. Enumerable.Range(1, voters).Select(i => new RollEntry($"{new string('ж', 40)}{i}", default))]);
}
