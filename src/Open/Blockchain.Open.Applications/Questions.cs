using Blockchain.Infrastructure.Text;

namespace Blockchain.Open.Applications;

/// <summary>A reason to think that a valid payment, record or ballot is not what the user means.</summary>
/// <param name="Cause">One or more sentences.</param>
/// <param name="Condition">When to go on, as in "this is another payment".</param>
/// <param name="Option">The option that says so.</param>
internal sealed record Question(string Cause, string Condition, string Option);

/// <summary>Applies the <see cref="QuestionPolicy"/> to a command of the open network.</summary>
/// <param name="Options">Those of the policy's options that the command was given.</param>
/// <param name="Confirm">Shows a person a warning, and asks whether to go on; null for a script.</param>
internal sealed record Questions(
    IReadOnlyCollection<string> Options, Func<string, CancellationToken, Task<bool>>? Confirm = null)
{
    /// <returns>Why nothing must be sent; null to go on.</returns>
    public async Task<string?> FindRefusalAsync(IEnumerable<Question> questions, CancellationToken cancellationToken)
    {
        Question[] open = [.. questions.Where(each => ActionOn(each) != QuestionAction.Proceed)];
        if (open.Length == 0)
        {
            return null;
        }

        string causes = PlainText.Line(string.Join(' ', open.Select(each => each.Cause)));
        if (ActionOn(open[0]) == QuestionAction.Ask)
        {
            return await Confirm!($"Warning: {causes}", cancellationToken) ? null : "It was not confirmed.";
        }

        return $"{causes} If {string.Join(" and ", open.Select(each => each.Condition).Distinct())}, add "
            + $"{string.Join(' ', open.Select(each => each.Option).Distinct())}.";
    }

    private QuestionAction ActionOn(Question question)
    {
        Attendance attendance = Options.Contains(question.Option) ? Attendance.Confirmed
            : Confirm is null ? Attendance.Unattended
            : Attendance.Attended;
        return new QuestionPolicy(Options.Contains(QuestionPolicy.StrictOption), attendance).Action;
    }
}
