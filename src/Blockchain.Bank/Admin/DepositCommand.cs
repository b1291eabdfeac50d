using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Admin;

/// <summary><c>admin deposit NAME AMOUNT</c>: its questions and its output.</summary>
internal sealed class DepositCommand(Arguments arguments, Money amount, AdminConsole console)
{
    /// <exception cref="CliException">The words are not a deposit.</exception>
    public static AdminAction Create(
        Arguments arguments, CommandWord name, CommandWord text, string? date, AdminConsole console)
    {
        BookingCommands.ThrowIfInvalid(MemberCells.ValueOf(text.Text) < 0
            ? $"the amount must be positive, not {FieldText.Excerpt(text.Text)}. Only the account or its "
                + "guardians can take a deposit back. At the account's client, run 'refund BLOCK' to correct a "
                + "deposit, or 'withdraw AMOUNT' to correct an opening balance. If the account is unclaimed, start "
                + "that client with 'client --manage INVITATION'."
            : null);
        string? key = arguments["--key"];
        ParseFault? badMemo = arguments.ReadMemo(2, out string memo);
        BookingCommands.ThrowIfInvalid(FieldText.ParseAmount(text.Text, out Money amount)
            ?? arguments.CheckAmountEnds(1)?.Message ?? badMemo?.Message ?? FieldText.CheckMemo(memo)
            ?? FieldText.CheckKey(key));
        DepositBody deposit = new(name.Text, text.Text, memo, key)
        {
            AllowSimilar = arguments.Has(QuestionPolicy.SimilarOption),
            Date = date,
            DryRun = arguments.Has("--dry-run"),
            ExpectTotal = arguments[ExpectedTotal.Option],
        };
        return (bank, cancel) => new DepositCommand(arguments, amount, console).RunAsync(bank, deposit, cancel);
    }

    private async Task<AdminReply> RunAsync(IBankAdmin bank, DepositBody deposit, CancellationToken cancel)
    {
        // The repeat of a keyed deposit books nothing, so there is nothing to decide.
        if (arguments.FindDoubt(amountAt: 1) is { } question
            && await SendAsync(bank, deposit with { DryRun = true, AllowSimilar = true }, cancel) is { Block: null })
        {
            await SettleAsync(deposit, question, QuestionPolicy.YesOption, "If that is what you mean, add --yes.");
        }

        UnreportedDeposit? unreported = console.Folder is { } folder ? new(folder, deposit, amount) : null;
        if (deposit.Key is null && unreported?.FindKey() is { } earlier)
        {
            await SettleAsync(
                deposit, "an equal deposit was sent earlier, and its result was never reported.",
                QuestionPolicy.SimilarOption,
                $"To book that one at most once, repeat this command with --key {earlier}. If this is a further "
                    + $"payment, add {QuestionPolicy.SimilarOption}.");
        }

        DepositBody sent = deposit;
        if (deposit is { Key: null, DryRun: false })
        {
            sent = deposit with { Key = CallKey.Of(Guid.NewGuid()) };
            unreported?.Record(sent.Key);
        }

        try
        {
            BookingDto result = await SendOrAskAsync(bank, sent, cancel);
            return Describe(deposit, result) with
            {
                OnReported = result.DryRun ? null : () => unreported?.Clear(sent.Key),
            };
        }
        catch when (deposit.Key is null && console.Attempt.Outcome == WriteOutcome.NotApplied)
        {
            unreported?.Clear(sent.Key);
            throw;
        }
    }

    private async Task<BookingDto> SendOrAskAsync(IBankAdmin bank, DepositBody deposit, CancellationToken cancel)
    {
        try
        {
            return await SendAsync(bank, deposit, cancel);
        }
        catch (ApiException twin) when (twin.Type == ProblemTypes.Prefix + DepositRequest.Repeated
            && console.ActionFor(arguments, QuestionPolicy.SimilarOption) == QuestionAction.Ask)
        {
            await console.RequireConsentAsync([PlanOf(deposit)], [twin.Message], "deposit");
            return await SendAsync(bank, deposit with { AllowSimilar = true }, cancel);
        }
    }

    /// <param name="answer">The option that answers the question with yes.</param>
    /// <exception cref="CliException">Nobody does.</exception>
    private Task SettleAsync(DepositBody deposit, string question, string answer, string advice) =>
        console.ActionFor(arguments, answer) switch
        {
            QuestionAction.Ask => console.RequireConsentAsync([PlanOf(deposit)], [$"{question} {advice}"], "deposit"),
            QuestionAction.Stop =>
                throw new CliException(ExitCode.Failed, $"{question} This command deposited nothing. {advice}"),
            _ => Task.CompletedTask,
        };

    private string PlanOf(DepositBody deposit) =>
        $"{deposit.Account} would receive a deposit of {amount}   memo \"{deposit.Memo}\"";

    private Task<BookingDto> SendAsync(IBankAdmin bank, DepositBody deposit, CancellationToken cancel)
    {
        string advice = arguments["--key"] is null ? BookingCall.RepeatWith(deposit.Key) : BookingCall.RepeatKeyed;
        return BookingCall.SendAsync(
            console.Attempt, () => bank.DepositAsync(deposit, cancel), deposit.DryRun ? null : advice, cancel);
    }

    private AdminReply Describe(DepositBody deposit, BookingDto result)
    {
        bool isPlanned = result is { DryRun: true, Block: null };
        string details = (deposit.Memo is "" ? "" : $"   memo \"{deposit.Memo}\"")
            + deposit.Date?.Insert(0, "   date ")
            + deposit.Key?.Insert(0, result.Changed || isPlanned ? "   key " : "   deposited before as ");
        return new(
            result,
            [
                isPlanned
                    ? $"{result.Name} would receive a deposit of {amount}{details}"
                    : $"{result.Name} receives a deposit of {amount}   {BookingCommands.Place(result)}{details}",
                $"balance {(isPlanned ? "would be " : "")}{result.Balance}",
                .. result.Note is { } note ? [$"note: {note}"] : (string[])[],
                .. result.DryRun ? ["dry run: nothing was deposited"] : (string[])[],
                .. result.ClockWarning is { } warning ? [$"warning: {warning}"] : (string[])[],
            ]);
    }
}
