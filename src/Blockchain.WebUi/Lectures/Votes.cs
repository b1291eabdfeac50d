using Blockchain.Bookkeeping.Statements;
using Blockchain.Infrastructure.Http;

namespace Blockchain.WebUi.Lectures;

/// <summary>The question on the projector.</summary>
/// <param name="Answers">How many have answered in the open round, whose distribution is still secret.</param>
/// <param name="Results">The totals per choice of each closed round that had answers.</param>
internal sealed record VoteDto(Question Question, bool IsOpen, int Answers, int[][] Results);

/// <summary>The questions that a class was asked, with the totals of each round. It is not thread-safe.</summary>
internal sealed class Votes
{
    private const int MaxChoices = 26;
    private const int MaxLength = 4_000;

    private readonly List<Round> _rounds = [];

    // Random, because the bank may outlive this process. Short, because every poll carries it twice.
    private readonly int _firstId = Random.Shared.Next(1_000_000);
    private Question? _shown;

    public OpenVote? Open { get; private set; }

    private IEnumerable<Round> Answered => _rounds.Where(round => round.Totals.Sum() > 0);

    /// <summary>Opens a first round, unless this question is already shown, as after a reload of the page.</summary>
    public void Show(Question question)
    {
        if (question is not { Text: not null, Choices: not null })
        {
            throw new FormatException("a question for the class needs 'text' and 'choices'");
        }

        if (IsSame(_shown))
        {
            return;
        }

        Withdraw();
        if (question.Choices.Length is < 2 or > MaxChoices || question.Choices.Contains(null)
            || question.Choices.Append(question.Text).Sum(text => text.Length) > MaxLength)
        {
            throw new FormatException(
                $"a question for the class needs 2 to {MaxChoices} choices, and at most {MaxLength} characters in all");
        }

        _shown = _rounds.Select(round => round.Vote.Question).FirstOrDefault(IsSame, question);
        AskAgain();

        bool IsSame(Question? other) => other?.Text == question.Text && other.Choices.SequenceEqual(question.Choices);
    }

    public void AskAgain()
    {
        if (Open is null)
        {
            Open = new(_firstId + _rounds.Count, _shown ?? throw new FormatException("no question is shown"));
            _rounds.Add(new Round(Open));
        }
    }

    /// <summary>The bank has lost who answered, so the totals so far become a round of their own.</summary>
    public void OnBankRestarted()
    {
        if (Open is not null && _rounds[^1].Totals.Sum() > 0)
        {
            // The new bank already has this round's ID, and must not overwrite its totals.
            _rounds[^1] = _rounds[^1] with { Vote = Open with { Id = -1 } };
            Close();
            AskAgain();
        }
    }

    public void Close() => Open = null;

    public void Withdraw() => (_shown, Open) = (null, null);

    public void Count(Tally? tally) => _rounds.FindLast(round => round.Vote.Id == tally?.Id)?.Totals = tally!.Totals;

    public VoteDto? Describe() => _shown is null ? null : new VoteDto(
        _shown, Open is not null, Open is null ? 0 : _rounds[^1].Totals.Sum(),
        [.. Answered.Where(each => each.Vote != Open && each.Vote.Question == _shown).Select(each => each.Totals)]);

    public string ToCsv()
    {
        using StringWriter csv = new();
        Tables.WriteCsv(
            csv, ["question", "round", "letter", "choice", "answers"], freeText: ["question", "choice"],
            from asked in Answered.GroupBy(round => round.Vote.Question)
            from round in asked.Index()
            from total in round.Item.Totals.Index()
            select new[]
            {
                asked.Key.Text, $"{round.Index + 1}", $"{(char)('A' + total.Index)}", asked.Key.Choices[total.Index],
                $"{total.Item}",
            });
        return csv.ToString();
    }

    private sealed record Round(OpenVote Vote)
    {
        public int[] Totals { get; set; } = [];
    }
}
