using Blockchain.Infrastructure;
using Blockchain.Open.Applications.Voting;
using Blockchain.Tests;

namespace Blockchain.Open.Tests.Applications.Voting;

public sealed class RollFileTests
{
    private static readonly string Key = new('a', 64);

    [Theory]
    [InlineData("roll-comma.txt")]
    [InlineData("roll-joined-bom.txt")]
    public void Separators_and_byte_order_marks_are_not_part_of_an_id(string file) =>
        RollFile.Read(Repository.PathOf("tests", "fixtures", "inputs", file)).Select(entry => entry.Voter)
            .Should().Equal("alice", "bob", "carol");

    [Theory]
    [InlineData("Voter;Key;\n;;\nalice;KEY;", "alice")]
    [InlineData("\"Arc, Joan\",\"KEY\"", "Arc, Joan")]
    [InlineData("\"Lee, Ann KEY\"", "Lee, Ann")]
    [InlineData("\"# board, 2026\",\r\n\"Lee, Ann KEY\",\r", "Lee, Ann")]
    [InlineData("\"\"\"#12\"\" KEY\"", "#12")]
    [InlineData("\"Al\" Smith \"KEY\"", "\"Al\" Smith")]
    public void A_roll_saved_by_a_spreadsheet_is_read(string text, string voter) => VoterIn(text).Should().Be(voter);

    [Theory]
    [InlineData("#12")]
    [InlineData("Arc, Joan")]
    [InlineData("\"Al\",")]
    public void The_line_printed_for_a_voter_is_read_back(string voter) =>
        VoterIn(RollFile.LineOf(voter, Key)).Should().Be(voter);

    [Theory]
    [InlineData("alice,board,KEY", "more than two columns")]
    [InlineData("alice\tboard\tKEY", "more than two columns")]
    [InlineData("alice\u200b KEY", "U+200B")]
    [InlineData("Joan\u00a0Arc KEY", "U+00A0")]
    [InlineData("alice KEYbob KEY", "id has 1 to")]
    public void An_id_that_its_voter_could_not_type_is_refused(string text, string cause) =>
        text.Invoking(VoterIn).Should().Throw<CliException>().WithMessage($"roll, line 1: *{cause}*");

    [Theory]
    [InlineData("#12,KEY", 1, "skipped as a comment")]
    [InlineData("\"#12 KEY\"", 1, "skipped as a comment")]
    [InlineData("\"Lee KEY", 2, "unmatched quote")]
    public void A_doubtful_line_gets_a_warning(string line, int voters, string cause)
    {
        List<string> warnings = [];

        RollFile.Parse(["# board", $"\"#1\" {Key}", line.Replace("KEY", Key)], "roll", warnings.Add)
            .Should().HaveCount(voters);

        warnings.Should().ContainSingle().Which.Should().Match($"roll, line 3 *{cause}*");
    }

    private static string VoterIn(string text) =>
        RollFile.Parse(text.Replace("KEY", Key).Split('\n'), "roll").Single().Voter;

    [Fact]
    public void A_roll_in_another_encoding_is_refused_with_its_line()
    {
        using TemporaryFolder folder = new();
        File.WriteAllBytes(folder.File("roll"), [.. "# Voters\nJ"u8, 0xF6, .. "rg 00\n"u8]);

        folder.File("roll").Invoking(path => RollFile.Read(path)).Should().Throw<CliException>()
            .WithMessage("*line 2 is not UTF-8 text. Save the file as UTF-8.");
    }
}
