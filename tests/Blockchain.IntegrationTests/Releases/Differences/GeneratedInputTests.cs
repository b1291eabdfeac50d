using Blockchain.IntegrationTests.Faults;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Releases.Differences;

/// <summary>With default options, the ledger gets exactly the intended entries, or the exit code is not 0 and no wrong
/// entry exists. Harmless input is always booked.</summary>
[Collection(ProcessFaults.Name)]
[Trait("Stage", "faults")]
public sealed class GeneratedInputTests
{
    [LongFact]
    public async Task A_list_or_command_that_runs_twice_is_booked_once_as_it_was_meant_or_stops()
    {
        Random random = new(ProcessFaults.Seed);
        Input[] inputs =
        [
            .. RepeatedInputs.Retries(), .. new TypedInputs(random).All(), .. new ListInputs(random).All(),
            .. RepeatedInputs.WithDerivedKeys(), .. RepeatedInputs.Misleading(),
        ];
        await using TrialBank bank = new();
        await bank.StartAsync(RepeatedInputs.Retries());

        List<(Input Input, RunResult Result)> runs = [];
        foreach (Input input in inputs.Concat(inputs))
        {
            runs.Add((input, await bank.RunAsync(input)));
        }

        ILookup<string, Booking> ledger = await bank.ReadAsync();
        ledger.Select(booked => booked.Key).Should().BeSubsetOf(inputs.Select(input => input.Id), "no key may be lost");
        ShouldHaveNo(
            from run in runs
            let fault = FindFault(run.Input.Meant, [.. ledger[run.Input.Id]], run.Result.ExitCode, run.Input.IsDoubtful)
            where fault is not null
            group $"{run.Input}\n{fault}\n{run.Result}" by run.Input.Id into faults
            select faults.First());
    }

    [LongFact]
    public async Task Input_near_a_check_changes_the_balances_as_it_was_meant_or_stops()
    {
        await using TrialBank bank = new();
        await bank.StartAsync(
            NearMiss.Retries.Select(retry => new Input("", InputKind.Collection, retry.Steps[0].Split(' ')[1..], [])));
        NearMissRun run = new(bank);

        List<string> faults = [];
        foreach (NearMiss input in NearMiss.All)
        {
            (int exitCode, string[] changes) = await run.RunAsync(input);
            string[] meant = (exitCode == 0 ? input.Meant : input.BeforeStop ?? input.Meant)
                .Split(", ", StringSplitOptions.RemoveEmptyEntries);
            if (FindFault(meant, changes, exitCode, input.IsDoubtful) is { } fault)
            {
                faults.Add($"{input}\n{fault}");
            }
        }

        ShouldHaveNo(faults);
    }

    private static string? FindFault<T>(T[] meant, T[] booked, int exitCode, bool isDoubtful)
    {
        bool isStopped = exitCode is 1 or 2 && booked.SequenceEqual(meant.Intersect(booked));
        return (exitCode == 0 && booked.SequenceEqual(meant)) || (isDoubtful && isStopped)
            ? null
            : $"{(isStopped ? "Stopped although harmless" : "Not as meant")}, with exit code {exitCode}\n"
                + $"meant:  {string.Join("; ", meant)}\nbooked: {string.Join("; ", booked)}";
    }

    // FluentAssertions would show only the first.
    private static void ShouldHaveNo(IEnumerable<string> faults)
    {
        string report = string.Join("\n\n", faults);
        Assert.True(report.Length == 0, $"Seed {ProcessFaults.Seed}:\n{report}");
    }
}
