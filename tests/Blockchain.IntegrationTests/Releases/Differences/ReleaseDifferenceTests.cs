using Blockchain.IntegrationTests.Faults;
using Blockchain.IntegrationTests.Support;
using Xunit.Abstractions;

namespace Blockchain.IntegrationTests.Releases.Differences;

/// <summary>Gives the same generated lists and commands to releases 0.4.0 and 0.5.0 and to this version.</summary>
[Collection(ProcessFaults.Name)]
public sealed class ReleaseDifferenceTests(ITestOutputHelper output)
{
    private static readonly InputKind[] KindsOf040 =
        [InputKind.Transfer, InputKind.Withdrawal, InputKind.Deposit, InputKind.PayList];

    private enum Result
    {
        Refused,
        Right,
        Wrong,
    }

    [CommitFact(ReleasedProgram.Commit040)]
    public async Task Each_difference_is_a_payment_that_was_wrong_or_input_that_is_newly_accepted()
    {
        Random random = new(ProcessFaults.Seed);
        Input[] all = [.. new TypedInputs(random).All(), .. new ListInputs(random).All()];
        Input[] older = [.. all.Where(input => KindsOf040.Contains(input.Kind))];
        string program040 = await ReleasedProgram.BuildAsync(ReleasedProgram.Commit040);
        string program050 = await ReleasedProgram.BuildAsync(ReleasedProgram.Commit050);

        ILookup<string, Booking>[] ledgers = await Task.WhenAll(
            TrialBank.BookAsync(["dotnet", program040], older),
            TrialBank.BookAsync(["dotnet", program050], all),
            TrialBank.BookAsync(TestedProgram.Command, all));

        ILookup<string, Booking> now = ledgers[2];
        string[] faults =
        [
            .. Regressions("0.4.0", older, ledgers[0], now),
            .. Regressions("0.5.0", all, ledgers[1], now),
            .. all.Where(input => ResultOf(input, now) == Result.Wrong).Select(input =>
                $"Wrongly booked: {input}\nmeant:  {string.Join("; ", input.Meant.AsEnumerable())}\n"
                    + $"booked: {string.Join("; ", now[input.Id])}"),
        ];
        Assert.True(faults.Length == 0, $"Seed {ProcessFaults.Seed}:\n{string.Join("\n\n", faults)}");
        all.Where(input => input.IsAmbiguous).Should().OnlyContain(input => !now.Contains(input.Id));
        now.Select(booked => booked.Key).Should().BeSubsetOf(all.Select(input => input.Id), "no key may be lost");
    }

    private static Result ResultOf(Input input, ILookup<string, Booking> ledger)
    {
        if (!ledger.Contains(input.Id))
        {
            return Result.Refused;
        }

        return ledger[input.Id].SequenceEqual(input.Meant) ? Result.Right : Result.Wrong;
    }

    private IEnumerable<string> Regressions(
        string release, Input[] inputs, ILookup<string, Booking> then, ILookup<string, Booking> now)
    {
        var changes = inputs.ToLookup(input => (Then: ResultOf(input, then), Now: ResultOf(input, now)));
        foreach (var change in changes)
        {
            output.WriteLine($"{release} {change.Key}: {string.Join(' ', change.CountBy(input => input.Kind))}");
        }

        changes[(Result.Right, Result.Right)].Select(input => input.Kind).Distinct().Should().BeEquivalentTo(
            inputs.Select(input => input.Kind).Distinct(), $"each kind of input must work in {release} and now");
        return changes[(Result.Right, Result.Refused)].Where(input => !input.IsAmbiguous)
            .Select(input => $"Refused, but right in {release}: {input}");
    }
}
