using Blockchain.Client.AccountPage;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure.Invitations;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Tests.Client.AccountPage;

public sealed class PastedInvitationTests
{
    private static readonly string Invitation = $"https://bank.test:8000/#{new string('A', 64)}";

    [Theory]
    [InlineData(" {0}{1}\n")]
    [InlineData("{0}{1}\nThanks")]
    [InlineData("{0}\r\n{1}\r\n\r\nAnna")]
    [InlineData("Hi,\nblockchain client --bank \"{0}\n {1}\"\nSee you")]
    [InlineData("Open {0}{1}.")]
    [InlineData("Hi,\nhere it is ({0}\n{1}), see you")]
    [InlineData("> > {0}\r\n> > {1}\r\n> > Anna")]
    [InlineData("{0}{1}<{0}\n{1}>")]
    [InlineData("Use “{0}{1}”.")]
    [InlineData("Again: \"{0}{1}\"\n\nEarlier: \"{0}\n{1}\"")]
    public void An_invitation_is_found_in_a_message_even_if_its_line_was_wrapped(string message) =>
        PastedInvitation.Extract(string.Format(message, Invitation[..60], Invitation[60..])).Should().Be(Invitation);

    [Fact]
    public void The_words_after_a_pinned_address_do_not_become_an_invitation()
    {
        string pinned = $"https://bank.test:8000/#{new string('A', 43)}";

        InvitationFile.Extract($"{pinned} is the new address for now").Should().Be(pinned);
    }

    [Fact]
    public void The_command_line_reads_a_personal_invitation_wrapped_at_any_width()
    {
        string personal = $"https://bank.test:8000/{PersonalInvitation.Marker}ann:{new string('B', 85)}A";

        foreach (int width in Enumerable.Range(20, personal.Length))
        {
            string wrapped = string.Join("\r\n", personal.Chunk(width).Select(line => new string(line)));
            Texts.Personal($"Yours is {wrapped}. See you").Reveal().Should().Be(personal);
        }
    }

    [Theory]
    [InlineData("http://[::1]")]
    [InlineData("https://bank.test.")]
    [InlineData("http://127.0.0.1:80")]
    public void A_plain_address_is_neither_trimmed_nor_extended(string address) =>
        PastedInvitation.Extract($"{address}\n00 members").Should().Be(address);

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
