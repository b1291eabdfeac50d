using Blockchain.Client.Application;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>The options with which a single order answers its questions in advance, or declines to be asked.</summary>
internal readonly record struct AnswerOptions(bool IsStrict, bool Yes, bool AllowSimilar)
{
    public static readonly string[] Names =
        [QuestionPolicy.YesOption, QuestionPolicy.SimilarOption, QuestionPolicy.StrictOption];

    public static AnswerOptions Of(Arguments given) => new(
        given.Has(QuestionPolicy.StrictOption), given.Has(QuestionPolicy.YesOption),
        given.Has(QuestionPolicy.SimilarOption));
}

/// <summary>Applies the <see cref="QuestionPolicy"/> to the two questions about a single order: whether it is read as
/// it was meant, and whether it repeats an earlier one. A person who is asked sees both, since one yes answers both.
/// </summary>
internal sealed class OrderQuestions(Operation op, Action<string>? notice, PlaceOrder command, bool dryRun)
{
    /// <summary>Whether resembling an earlier order is no obstacle.</summary>
    public bool AllowsSimilar => OnSimilar == QuestionAction.Proceed;

    private QuestionAction OnReading => ActionOn(isAnswered: command.Given.Yes);

    private QuestionAction OnSimilar => ActionOn(isAnswered: command.Given.AllowSimilar);

    /// <summary>Call it before the order is carried out.</summary>
    /// <returns>Null to carry it out.</returns>
    public async Task<Reply?> CheckReadingAsync(Order order, CancellationToken cancellation)
    {
        if (OnReading == QuestionAction.Proceed
            || (command.Doubt ?? await WordOrder.FindPayerFirstAsync(command, op.Queries)) is not { } reading)
        {
            return null;
        }

        TransferResult plan = await PreviewAsync(order, cancellation);
        return plan.IsReplay ? null : await RaiseAsync(order, reading, ResemblanceIn(plan), cancellation);
    }

    /// <summary>Call it with the order's result. The client looks for earlier orders in the step in which it takes
    /// this one, so that an ordinary order needs no preview.</summary>
    /// <returns>Null if the result stands.</returns>
    public async Task<Reply?> CheckResultAsync(Order order, TransferResult result, CancellationToken cancellation) =>
        ResemblanceIn(result) is { } similar ? await RaiseAsync(order, null, similar, cancellation) : null;

    // A dry run predicts what a script would do.
    private QuestionAction ActionOn(bool isAnswered) => new QuestionPolicy(
        command.Given.IsStrict || dryRun, isAnswered ? Attendance.Confirmed : command.Attendance).Action;

    private Rejection? ResemblanceIn(TransferResult result) =>
        !AllowsSimilar && result is TransferResult.Rejected { Reason: { IsResemblance: true } reason } ? reason : null;

    private Task<TransferResult> PreviewAsync(Order order, CancellationToken cancellation) =>
        op.RunAsync(order, dryRun: true, op.Wait(notice), cancellation);

    private async Task<Reply> RaiseAsync(
        Order order, string? reading, Rejection? similar, CancellationToken cancellation)
    {
        Wording wording = await op.Session.NamesAsync();
        TransferResult plan = await PreviewAsync(order with { IsStrict = false }, cancellation);
        if (plan is not TransferResult.Preview { Transfer: var transfer })
        {
            // No answer would help, but a misreading may explain why.
            if (reading is not null)
            {
                notice?.Invoke($"warning: {reading}");
            }

            return TransferCommand.Render(plan, wording);
        }

        string booking = $"{wording.Of(transfer)}{Replies.Details(transfer)}";
        if ((reading is null ? OnSimilar : OnReading) == QuestionAction.Ask)
        {
            // The preview of a held collection already says why, without the commands that a script needs.
            string?[] reasons = [reading, similar?.Code == RejectionCode.CollectionHeld ? null : similar?.Message];
            reasons.OfType<string>().Concat(plan.Warnings).Select(line => $"warning: {line}").Append(booking).ToList()
                .ForEach(line => notice?.Invoke(line));
            return Confirmation.Needed("the command was not confirmed; nothing was booked.");
        }

        notice?.Invoke(booking);
        string causes = string.Join(" Also, ", new[] { reading, similar?.Message }.OfType<string>());
        string remedy = (reading, similar) switch
        {
            (_, null) => $"To book it as it is read, add {QuestionPolicy.YesOption}.",
            (null, _) => $"If this is another payment, add {QuestionPolicy.SimilarOption}.",
            _ => $"If it is read correctly and is another payment, add {QuestionPolicy.YesOption} "
                + $"{QuestionPolicy.SimilarOption}.",
        };
        return Replies.Of(
            new Rejection(similar?.Code ?? RejectionCode.Refused, $"{causes} Nothing was booked. {remedy}"));
    }
}
