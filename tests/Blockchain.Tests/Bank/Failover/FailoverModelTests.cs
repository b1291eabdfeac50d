namespace Blockchain.Tests.Bank.Failover;

public sealed class FailoverModelTests
{
    private static readonly int First = LongRun.Amount(usual: 0, full: 0, "BLOCKCHAIN_FAILOVER_SEED");
    private static readonly int Seeds = LongRun.Amount(usual: 300, full: 20_000, "BLOCKCHAIN_FAILOVER_SEEDS");

    [Fact]
    public void What_a_surviving_bank_confirmed_is_in_the_ledger_or_reported_and_no_later_choice_is_undone()
    {
        List<string> told = [];
        foreach (int seed in Enumerable.Range(First, Seeds))
        {
            FailoverWorld world = new FailoverWorld(seed).Run();

            world.Violations.Should().BeEmpty("seed {0} ran:\n{1}\n", seed, string.Join('\n', world.Trace));
            told.AddRange(world.Told);
        }

        string[] outcomes =
        [
            "has written the lost blocks*", "cannot write the lost blocks*", "gives up the blocks*",
            "has restored settings*", "reports*alice receives*", "reports*too old to list*",
            "reports*is not in effect*",
        ];
        foreach (string outcome in Seeds < 300 ? [] : outcomes)
        {
            told.Should().ContainMatch(outcome);
        }
    }

    [Fact]
    public void Beside_an_older_bank_a_confirmed_restriction_is_kept_or_reported()
    {
        foreach (int seed in Enumerable.Range(First, (Seeds + 2) / 3))
        {
            FailoverWorld world = new FailoverWorld(seed) { HasOlderBank = true }.Run();

            world.Violations.Should().BeEmpty("seed {0} ran:\n{1}\n", seed, string.Join('\n', world.Trace));
        }
    }

    [Fact]
    public void Without_lag_no_bank_reports_or_restores_anything()
    {
        foreach (int seed in Enumerable.Range(First, (Seeds + 2) / 3))
        {
            FailoverWorld world = new FailoverWorld(seed, lags: false).Run();

            world.Violations.Concat(world.Told).Should().BeEmpty("seed {0} loses no commit", seed);
        }
    }
}
