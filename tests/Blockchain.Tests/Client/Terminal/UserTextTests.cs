using System.Text;
using Blockchain.Cli.Verbs;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Tests.Client.Terminal;

/// <summary>Scripts, scenarios and invitations as editors and shells save them.</summary>
public sealed class UserTextTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("utf-8", "\r")]
    [InlineData("utf-8", "\n\ufeff")]
    [InlineData("utf-16", "\r\n")]
    [InlineData("utf-16BE", "\n")]
    public void Encoding_and_line_endings_do_not_change_a_script(string encoding, string ending)
    {
        string[] lines = ["# May", "", "t bob 0.10 März", "b"];
        File.WriteAllText(_folder.File("script"), string.Join(ending, lines), Encoding.GetEncoding(encoding));
        using StreamReader file = UserText.Open(_folder.File("script"));
        using LineInput input = new(file);

        Enumerable.Range(0, 5).Select(_ => input.ReadLine()).ToArray().Should().Equal([.. lines, null]);
    }

    [Fact]
    public void A_binary_script_is_refused_even_if_it_starts_like_a_comment()
    {
        using LineInput input = new(new StringReader("#\0 \0M\0"));

        input.Invoking(lines => lines.ReadLine()).Should().Throw<CliException>().WithMessage("*line 1*UTF-8*");
    }

    [Theory]
    [InlineData("b\nt bob 1 M\u00e4rz\nb\n")]
    [InlineData("\u00ef\u00bb\u00bfb\nt bob 1 M\u00e4rz\nb\n")]
    [InlineData("b\nt bob 1 M\u00c3")]
    public void A_script_stops_at_the_line_that_is_not_UTF_8(string bytes)
    {
        using LineInput input = new(UserText.Open(new MemoryStream(Encoding.Latin1.GetBytes(bytes))));

        input.ReadLine().Should().Be("b");
        input.Invoking(lines => lines.ReadLine()).Should().Throw<CliException>()
            .WithMessage("standard input: line 2 is not UTF-8 text. Save the file as UTF-8.");
    }

    [Theory]
    [InlineData("latin1")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    public void A_file_is_refused_if_it_is_not_UTF_8_and_has_no_byte_order_mark(string encoding)
    {
        string path = _folder.File("text");
        File.WriteAllBytes(path, Encoding.GetEncoding(encoding).GetBytes("Jörg 00\n"));
        const string Advice = "*line 1 is not UTF-8 text. Save the file as UTF-8*";

        path.Invoking(Texts.Invitation).Should().Throw<FormatException>().WithMessage(Advice);
        path.Invoking(LabFiles.ReadSchedule).Should().Throw<FormatException>().WithMessage(Advice);
        path.Invoking(SoakRecordings.ReadScenario).Should().Throw<CliException>().WithMessage(Advice);
    }

    [Fact]
    public void A_scenario_may_have_CR_line_endings()
    {
        Script script = Script.Read(File.ReadAllText(Repository.PathOf("tests/fixtures/inputs/cr-only.world")));

        script.Title.Should().Be("Two pay");
        script.Acts.Should().ContainSingle();
    }

    [Theory]
    [InlineData("")]
    [InlineData("\ufeff # nothing yet\r\n\r\n")]
    public void An_empty_scenario_is_refused(string text) =>
        text.Invoking(Script.Read).Should().Throw<FormatException>().WithMessage("the scenario is empty*");

    [Fact]
    public void The_saved_output_of_invite_is_an_invitation_but_two_different_ones_are_refused()
    {
        Uri invitation = new($"https://127.0.0.1:8000/#{new string('A', 64)}");
        string path = _folder.File("invitation");

        File.WriteAllText(path, InviteVerb.Explain(invitation) + "\r\n", Encoding.Unicode);
        Texts.Invitation(path).ToString().Should().Be(invitation.ToString());

        File.WriteAllText(path, $"{invitation}\n{invitation.ToString().Replace('A', 'B')}");
        path.Invoking(Texts.Invitation).Should().Throw<FormatException>().WithMessage("*several addresses*");
    }
}
