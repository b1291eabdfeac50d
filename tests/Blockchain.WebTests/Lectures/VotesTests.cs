using Blockchain.Infrastructure.Http;
using Blockchain.WebUi.Lectures;

namespace Blockchain.WebTests.Lectures;

public sealed class VotesTests
{
    private readonly Votes _votes = new();

    private static Question Question => new("Who, then?", ["=1+1", "Zoë"]);

    [Fact]
    public void The_distribution_is_secret_until_the_round_closes_and_survives_a_reload()
    {
        _votes.Show(Question);
        long first = _votes.Open!.Id;
        _votes.Count(new Tally(first, [2, 1]));
        _votes.Show(Question);
        _votes.Describe().Should().BeEquivalentTo(new VoteDto(Question, IsOpen: true, Answers: 3, []));

        _votes.Close();
        _votes.Count(new Tally(first, [3, 1]));
        _votes.Show(Question);

        _votes.Open.Should().BeNull();
        _votes.Describe()!.Results.Single().Should().Equal(3, 1);
    }

    [Fact]
    public void Every_round_with_answers_is_saved_as_text()
    {
        _votes.Show(Question);
        foreach (int[] totals in (int[][])[[3, 1], [0, 0], [0, 4]])
        {
            _votes.AskAgain();
            _votes.Count(new Tally(_votes.Open!.Id, totals));
            _votes.Close();
        }

        _votes.Show(Question with { Text = "Why?" });

        _votes.Describe()!.Results.Should().BeEmpty();
        _votes.ToCsv().Split('\n').Should().Equal(
            "question,round,letter,choice,answers", "\"Who, then?\",1,A,'=1+1,3", "\"Who, then?\",1,B,Zoë,1",
            "\"Who, then?\",2,A,'=1+1,0", "\"Who, then?\",2,B,Zoë,4", "");
    }

    [Fact]
    public void An_open_round_is_saved_with_its_answers_so_far_and_stays_open()
    {
        _votes.Show(Question);
        _votes.Count(new Tally(_votes.Open!.Id, [2, 1]));

        _votes.ToCsv().Split('\n').Skip(1).Should().Equal(
            "\"Who, then?\",1,A,'=1+1,2", "\"Who, then?\",1,B,Zoë,1", "");
        _votes.Describe().Should().BeEquivalentTo(new VoteDto(Question, IsOpen: true, Answers: 3, []));
    }

    [Fact]
    public void Neither_a_restarted_bank_nor_a_visit_to_another_page_loses_totals()
    {
        _votes.Show(Question);
        long first = _votes.Open!.Id;
        _votes.Count(new Tally(first, [2, 1]));

        _votes.OnBankRestarted();
        _votes.Count(new Tally(first, [0, 0]));
        _votes.Open.Id.Should().NotBe(first);
        _votes.Withdraw();
        _votes.Show(Question);

        _votes.Describe()!.Results.Single().Should().Equal(2, 1);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(27, 1)]
    [InlineData(2, 2_001)]
    public void A_question_that_phones_cannot_show_is_refused_and_ends_the_last_one(int choices, int length)
    {
        _votes.Show(Question);

        _votes.Invoking(each => each.Show(new("?", [.. Enumerable.Repeat(new string('a', length), choices)])))
            .Should().Throw<FormatException>().WithMessage("*2 to 26 choices*");
        _votes.Open.Should().BeNull();
    }
}
