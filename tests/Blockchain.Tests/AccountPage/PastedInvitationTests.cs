using Blockchain.Cli.Member;

namespace Blockchain.Tests.AccountPage;

public sealed class PastedInvitationTests
{
    private static readonly string Invitation = $"https://bank.test:8000/#{new string('A', 64)}";

    [Theory]
    [InlineData(" {0}{1}\n")]
    [InlineData("{0}{1}\nThanks")]
    [InlineData("{0}\r\n{1}\r\n\r\nAnna")]
    [InlineData("Hi,\nblockchain client --bank \"{0}\n {1}\"\nSee you")]
    [InlineData("Use “{0}{1}”.")]
    [InlineData("Again: \"{0}{1}\"\n\nEarlier: \"{0}\n{1}\"")]
    public void An_invitation_is_found_in_a_message_even_if_its_line_was_wrapped(string message) =>
        PastedInvitation.Extract(string.Format(message, Invitation[..60], Invitation[60..])).Should().Be(Invitation);

    [Fact]
    public void A_wrapped_address_with_only_the_banks_key_is_whole() =>
        PastedInvitation.Extract(Invitation[..^21].Insert(40, "\n")).Should().Be(Invitation[..^21]);

    [Theory]
    [InlineData("")]
    [InlineData("maria")]
    [InlineData("https://a.test https://b.test")]
    [InlineData("https://a.test\nhttps://b.test")]
    public void Text_without_exactly_one_is_refused(string text) =>
        FluentActions.Invoking(() => PastedInvitation.Extract(text)).Should().Throw<FormatException>();
}
