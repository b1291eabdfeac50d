using System.Collections.Concurrent;
using System.CommandLine;
using System.Diagnostics;
using System.Text.RegularExpressions;
using Blockchain.Cli.Verbs;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Outcomes;

/// <summary>Runs every row of <see cref="OutcomeTable"/> under every <see cref="Fault"/>.</summary>
public sealed class OutcomeTests(ITestOutputHelper output) : IDisposable
{
    private readonly SemaphoreSlim _slots = new(8);
    private readonly ConcurrentQueue<string> _failures = [];

    public void Dispose() => _slots.Dispose();

    [Fact]
    public void Every_command_is_in_the_table_or_needs_no_row()
    {
        string[] commands =
        [
            .. All.Verbs().SelectMany(NamesOf),
            .. Client.Prompt.CommandTable.All.Select(command => OutcomeTable.Prompt + command.Name),
        ];

        IEnumerable<string?> tested = OutcomeTable.Rows.Where(row => row.Call is null)
            .Select(row => commands.Where(name => $"{row.Command} ".StartsWith($"{name} ")).MaxBy(name => name.Length));

        string?[] listed = [.. tested.Distinct(), .. OutcomeTable.WriteToNoLedger, .. OutcomeTable.LongRunning];
        commands.Except(listed).Should().BeEmpty("a command that writes to a ledger needs a row in OutcomeTable");
        listed.Should().OnlyHaveUniqueItems().And.BeSubsetOf(commands);

        static IEnumerable<string> NamesOf(Command command) => command.Subcommands.SelectMany(NamesOf)
            .Select(name => $"{command.Name} {name}").Concat(command.Action is null ? [] : [command.Name]);
    }

    [UnixFact]
    public async Task Every_failed_write_states_its_outcome_and_a_retry_applies_it_once()
    {
        string filter = Environment.GetEnvironmentVariable("BLOCKCHAIN_OUTCOME_CELLS") ?? "";
        await using Ledgers ledgers = new();
        await ledgers.StartAsync();

        await Task.WhenAll(OutcomeTable.Rows.Select(async row =>
        {
            foreach (Fault fault in Enum.GetValues<Fault>().Except([Fault.None]))
            {
                string name = $"{row.Command}: {fault}";
                if (Regex.IsMatch(name, filter))
                {
                    string result = row.WhyNot(fault) ?? await RunAsync(ledgers, row, fault);
                    output.WriteLine($"{name}: {result}");
                }
            }
        }));

        Assert.True(_failures.IsEmpty, string.Join("\n\n", _failures.Order()));
    }

    [UnixFact]
    public async Task A_claim_states_its_own_outcome_even_if_an_order_is_to_follow()
    {
        await using Ledgers ledgers = new();
        await ledgers.StartAsync();
        Row claim = OutcomeTable.Rows.Single(row => row.Command.StartsWith("client --claim", StringComparison.Ordinal));
        await using Cell cell = new(ledgers, claim);
        await cell.PrepareAsync();

        Attempt failed = await cell.AttemptAsync(claim.Command.Replace("help", "withdraw 1"), Fault.LostReply);

        (failed.Outcome, await cell.CountAsync()).Should().Be(("unknown", 1));
        failed.Run!.Errors.Should().Contain("may hold the only key");
    }

    private static async Task CheckAsync(Cell cell, Row row, Fault fault, Attempt failed)
    {
        (string outcome, int entries) = fault switch
        {
            Fault.NoConnection => ("not-applied", 0),
            Fault.LostRequest => ("unknown", 0),
            Fault.FullOutput => ("applied", row.Entries),
            _ => ("unknown", row.Entries),
        };
        (await cell.CountAsync()).Should().Be(entries);
        if (row.Target == Target.BankLink && fault == Fault.LostReply)
        {
            failed.Run!.ExitCode.Should().Be(0, "the client reconnects, and learns the outcome");
            return;
        }

        failed.Outcome.Should().Be(outcome);
        failed.Run?.ExitCode.Should().BeOneOf(
            fault switch { Fault.Interrupt => [130], Fault.FullOutput => [1], _ => [1, 3] });
        if (fault == Fault.FullOutput)
        {
            failed.Run!.Errors.Split('\n').Where(line => line.StartsWith('{'))
                .Should().HaveCountGreaterThan(1, "the result precedes the problem");
        }

        string? retry = outcome switch
        {
            "not-applied" => row.Command,
            "unknown" => row.AfterUnknown?.Replace("$txid", failed.Txid)
                .Replace("$call", Regex.Match($"{failed.Run}", "call:[0-9a-f]+").Value),
            _ => row.Entries > 1 ? row.Command : null,
        };
        if (outcome == "unknown" && row.Check is var (check, sign))
        {
            string shown = (await cell.Server.RunAsync(check.Replace("$id", cell.Id))).ToJsonString();
            bool isFound = shown.Contains(sign.Replace("$id", cell.Id));
            isFound.Should().Be(entries > 0, "'{0}' must agree with the ledger", check);
            retry = isFound ? null : retry;
        }

        if (retry is not null)
        {
            Attempt again = await cell.AttemptAsync(retry, Fault.None);
            again.Run?.ExitCode.Should().BeOneOf(
                row.RefusesRepeat && entries > 0 ? [0, 1] : [0], "the retry gave {0}", again);
            (await cell.CountAsync()).Should().Be(row.Entries, "the retry gave {0}", again);
        }

        if (row is { Target: Target.Node, Call: null } && fault != Fault.NoConnection)
        {
            failed.Txid.Should().Be($"{(await cell.EntriesAsync()).Single()["txid"]}");
        }
    }

    /// <returns>How long the cell took.</returns>
    private async Task<string> RunAsync(Ledgers ledgers, Row row, Fault fault)
    {
        await _slots.WaitAsync();
        Stopwatch watch = Stopwatch.StartNew();
        Attempt? failed = null;
        try
        {
            await using Cell cell = new(ledgers, row);
            await cell.PrepareAsync();
            Task<Attempt> attempt = cell.AttemptAsync(row.Command, fault);
            if (fault == Fault.NoConnection)
            {
                // A client tries to connect for up to 30 s. Other cells run meanwhile.
                _slots.Release();
                await Task.WhenAny(attempt);
                await _slots.WaitAsync();
            }

            failed = await attempt;
            await CheckAsync(cell, row, fault, failed);
        }
        catch (Exception error)
        {
            _failures.Enqueue($"{row.Command}: {fault}: {error.Message}\n{failed?.Run}");
        }

        _slots.Release();
        return $"{watch.Elapsed.TotalSeconds:0.0} s";
    }
}
