using Blockchain.Host;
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

    private static string VoterIn(string text) =>
        RollFile.Parse(text.Replace("KEY", Key).Split('\n'), "roll").Single().Voter;
}
