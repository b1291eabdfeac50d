using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Web;

/// <summary>Each account's answer to the open question. Only totals leave it, and it forgets the answers when the
/// question closes. It is not thread-safe.</summary>
internal sealed class Ballots
{
    private readonly Dictionary<int, int> _choices = [];
    private OpenVote? _vote;

    /// <summary>Follows the lecturer's plan.</summary>
    /// <returns>The totals of the vote that was open until now, which are final if this closes it.</returns>
    public Tally? Renew(OpenVote? vote, Removal[] removed)
    {
        Array.ForEach(removed, student => _choices.Remove(student.Id));
        Tally? tally = _vote is null
            ? null
            : new(_vote.Id, [.. _vote.Question.Choices.Select((_, i) => _choices.Values.Count(each => each == i))]);
        if (vote?.Id != _vote?.Id)
        {
            _choices.Clear();
        }

        _vote = vote;
        return tally;
    }

    /// <summary>Records a choice, if it is one of the open question's.</summary>
    /// <param name="vote">The vote that the phone shows.</param>
    /// <returns>What is counted for this account; null if no question is open.</returns>
    public Ballot? Cast(int account, long? vote, int? choice)
    {
        if (_vote is not var (id, question))
        {
            return null;
        }

        if (vote == id && choice >= 0 && choice < question.Choices.Length)
        {
            _choices[account] = choice.Value;
        }

        return new Ballot(id, vote == id ? null : question, _choices.TryGetValue(account, out int own) ? own : null);
    }
}
