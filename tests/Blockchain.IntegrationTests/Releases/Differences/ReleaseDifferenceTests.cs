using Blockchain.IntegrationTests.Faults;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;
using FluentAssertions.Execution;
using Xunit.Abstractions;

namespace Blockchain.IntegrationTests.Releases.Differences;

/// <summary>Gives the same generated lists and commands to releases from 0.4.0 on and to this version. Its output
/// lists every input that a release booked and this version stops.</summary>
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

    [CommitFact(ReleasedProgram.LastCommit)]
    public Task Each_difference_from_the_last_release_is_a_payment_that_was_wrong_or_input_that_is_newly_accepted() =>
        CompareBookingsAsync((ReleasedProgram.LastVersion, ReleasedProgram.LastCommit));

    // Of these inputs, 0.8.0 books all that 0.7.0 does. Those that tell them apart belong in NearMiss.
    [CommitFact(ReleasedProgram.Commit040)]
    public Task Each_difference_is_a_payment_that_was_wrong_or_input_that_is_newly_accepted() => CompareBookingsAsync(
        ("0.4.0", ReleasedProgram.Commit040), ("0.5.0", ReleasedProgram.Commit050),
        ("0.6.0", ReleasedProgram.Commit060), ("0.8.0", ReleasedProgram.Commit080),
        ("0.9.0", ReleasedProgram.Commit090));

    [CommitFact(ReleasedProgram.LastCommit)]
    public Task Input_near_a_check_has_the_results_of_the_last_release_unless_the_guide_says_why() =>
        CompareNearMissesAsync((ReleasedProgram.LastVersion, ReleasedProgram.LastCommit));

    [CommitFact(ReleasedProgram.Commit050)]
    public Task Input_near_a_check_keeps_its_exit_code_balances_and_events_unless_the_guide_says_why() =>
        CompareNearMissesAsync(
            ("0.5.0", ReleasedProgram.Commit050), ("0.6.0", ReleasedProgram.Commit060),
            ("0.7.0", ReleasedProgram.Commit070), ("0.8.0", ReleasedProgram.Commit080),
            ("0.9.0", ReleasedProgram.Commit090));

    [CommitFact(ReleasedProgram.Commit060)]
    public Task A_list_that_0_6_0_booked_with_derived_keys_is_not_booked_again() =>
        ShouldNotBookAgainAsync(ReleasedProgram.Commit060, RepeatedInputs.WithDerivedKeys());

    [CommitFact(ReleasedProgram.Commit070)]
    public Task A_list_that_0_7_0_booked_with_derived_keys_is_not_booked_again() =>
        ShouldNotBookAgainAsync(
            ReleasedProgram.Commit070, [.. RepeatedInputs.WithDerivedKeys(), .. RepeatedInputs.NowInDoubt()]);

    [CommitFact(ReleasedProgram.Commit080)]
    public Task A_list_that_0_8_0_booked_with_derived_keys_is_not_booked_again() =>
        ShouldNotBookAgainAsync(ReleasedProgram.Commit080, RepeatedInputs.WithDerivedKeys());

    [CommitFact(ReleasedProgram.Commit090)]
    public Task A_list_that_0_9_0_booked_with_derived_keys_is_not_booked_again() =>
        ShouldNotBookAgainAsync(ReleasedProgram.Commit090, RepeatedInputs.WithDerivedKeys());

    [CommitFact(ReleasedProgram.Commit0100)]
    public Task A_list_that_0_10_0_booked_with_derived_keys_is_not_booked_again() =>
        ShouldNotBookAgainAsync(ReleasedProgram.Commit0100, RepeatedInputs.WithDerivedKeys());

    [CommitFact(ReleasedProgram.Commit080)]
    public async Task An_older_bank_refuses_an_expected_total()
    {
        using TempFolder data = new();
        await using ProcessRunner bank = ProcessRunner.StartFile(
            "dotnet", data, new Dictionary<string, string>(),
            await ReleasedProgram.BuildAsync(ReleasedProgram.Commit080), "bank", "--json", "--listen", "127.0.0.1:0");
        await bank.WaitForOutputAsync("listening");
        await File.WriteAllTextAsync(data.Sub("members.csv"), "name\nann\n");
        await File.WriteAllTextAsync(data.Sub("list.csv"), "to,amount,key\nann,5,k\n");
        await ProcessRunner.RunAsync(data, "admin", "import", "members.csv");

        foreach (string[] words in (string[][])[["list.csv"], ["ann", "5"]])
        {
            $"{await ProcessRunner.RunAsync(data, ["admin", "deposit", .. words, "--expect-total", "5"])}"
                .Should().Match("exit 1*too old*");
        }

        (await ProcessRunner.RunAsync(data, "admin", "deposit", "ann", "1")).Output.Should().Contain("balance 1.00");
    }

    private static async Task ShouldNotBookAgainAsync(string commit, Input[] lists)
    {
        string[] release = ["dotnet", await ReleasedProgram.BuildAsync(commit)];
        using TempFolder data = new();
        await new TrialBank(release, data).BookAsync(lists);
        TrialBank upgraded = new(TestedProgram.Command, data);

        ILookup<string, Booking> ledger = await upgraded.BookAsync(lists);

        lists.Should().OnlyContain(list => ResultOf(list, ledger) == Result.Right);
        upgraded.Replies.Should().HaveCount(lists.Length)
            .And.OnlyContain(reply => reply.Contains("_BEFORE") && !reply.Contains("SUCCESS"));
    }

    private static Task<string> ReadUpgradeNotesAsync() => File.ReadAllTextAsync(Repository.PathOf("UPGRADING.md"));

    private static Result ResultOf(Input input, ILookup<string, Booking> ledger)
    {
        if (!ledger.Contains(input.Id))
        {
            return Result.Refused;
        }

        return ledger[input.Id].SequenceEqual(input.Meant) ? Result.Right : Result.Wrong;
    }

    private static async Task<(string Name, string Program)[]> BuildAsync((string Name, string Commit)[] commits)
    {
        List<(string, string)> releases = [];
        foreach ((string name, string commit) in commits)
        {
            releases.Add((name, await ReleasedProgram.BuildAsync(commit)));
        }

        return [.. releases];
    }

    private async Task CompareBookingsAsync(params (string Name, string Commit)[] commits)
    {
        Random random = new(ProcessFaults.Seed);
        Input[] of050 =
            [.. new TypedInputs(random).All(), .. new ListInputs(random).All(), .. RepeatedInputs.Retries()];
        Input[] all = [.. of050, .. RepeatedInputs.WithDerivedKeys(), .. RepeatedInputs.Misread()];
        Input[] InputsOf(string release) => release switch
        {
            "0.4.0" => [.. of050.Where(input => KindsOf040.Contains(input.Kind))],
            "0.5.0" => of050,
            _ => all,
        };
        (string Name, string Program)[] releases = await BuildAsync(commits);

        ILookup<string, Booking>[] ledgers = await Task.WhenAll(
        [
            .. releases.Select(release => TrialBank.BookAsync(["dotnet", release.Program], InputsOf(release.Name))),
            TrialBank.BookAsync(TestedProgram.Command, all),
        ]);

        ILookup<string, Booking> now = ledgers[^1];
        Input[] stopped =
            [.. releases.SelectMany((release, i) => Stopped(release.Name, InputsOf(release.Name), ledgers[i], now))];
        string[] faults =
        [
            .. stopped.Where(input => input.Stop is null).Distinct().Select(input => $"Stopped without cause: {input}"),
            .. all.Where(input => ResultOf(input, now) == Result.Wrong).Select(input =>
                $"Wrongly booked: {input}\nmeant:  {string.Join("; ", input.Meant.AsEnumerable())}\n"
                    + $"booked: {string.Join("; ", now[input.Id])}"),
            .. all.Where(input => input.Stop is not null && now.Contains(input.Id))
                .Select(input => $"Booked, but it has two readings: {input}"),
        ];
        Assert.True(faults.Length == 0, $"Seed {ProcessFaults.Seed}:\n{string.Join("\n\n", faults)}");
        now.Select(booked => booked.Key).Should().BeSubsetOf(all.Select(input => input.Id), "no key may be lost");
        string guide = await ReadUpgradeNotesAsync();
        stopped.Select(input => input.Stop!.Kind).Should().NotContain(kind => !guide.Contains($"| {kind} |"));
    }

    private async Task CompareNearMissesAsync(params (string Name, string Commit)[] commits)
    {
        NearMiss[] inputs = NearMiss.All;
        (string Name, string Program)[] releases = await BuildAsync(commits);

        var runs = await Task.WhenAll(
        [
            .. releases.Select(release => NearMissRun.RecordAsync(
                ["dotnet", release.Program], inputs.Where(input => input.AppliesTo(release.Name)))),
            NearMissRun.RecordAsync(TestedProgram.Command, inputs),
        ]);

        using AssertionScope scope = new();
        string guide = await ReadUpgradeNotesAsync();
        foreach ((NearMiss input, (string result, string events)) in runs[^1])
        {
            result.Should().Be(input.Now, "this version ran {0}", input);
            foreach (var (release, run) in releases.Zip(runs).Where(each => each.Second.ContainsKey(input)))
            {
                if (Array.Find(input.Differences, each => each.Releases.Contains(release.Name)) is not { } listed)
                {
                    run[input].Should().Be((result, events), "{0} ran {1}", release.Name, input);
                    continue;
                }

                output.WriteLine($"{input}\n{release.Name} {listed.WrongResult}: {run[input].Result}; now {result}\n");
                run[input].Result.Should().Be(listed.Then, "{0} ran {1}", release.Name, input);
                guide.Contains($"| {listed.Kind} | {listed.Releases[^1]} |").Should().BeTrue(listed.Kind);
            }
        }
    }

    private Input[] Stopped(
        string release, Input[] inputs, ILookup<string, Booking> then, ILookup<string, Booking> now)
    {
        var changes = inputs.ToLookup(input => (Then: ResultOf(input, then), Now: ResultOf(input, now)));
        foreach (var change in changes)
        {
            output.WriteLine($"{release} {change.Key}: {string.Join(' ', change.CountBy(input => input.Kind))}");
        }

        changes[(Result.Right, Result.Right)].Select(input => input.Kind).Distinct().Should().BeEquivalentTo(
            inputs.Select(input => input.Kind).Distinct(), $"each kind of input must work in {release} and now");
        Input[] stopped = [.. changes[(Result.Wrong, Result.Refused)], .. changes[(Result.Right, Result.Refused)]];
        foreach (Input input in stopped)
        {
            output.WriteLine($"\n{input}\n{release} booked: {string.Join("; ", then[input.Id])}");
            output.WriteLine($"{input.Stop?.Kind}: {release} {input.Stop?.WrongResult}");
        }

        return stopped;
    }
}
