using Blockchain.Tests;

namespace Blockchain.Open.Tests.Applications.Sending;

public sealed class WalletSimulationTests
{
    private const int Batch = 50;

    // Responses are kept until their test ends, so the long run is split.
    public static TheoryData<int> Batches { get; } = [.. Enumerable.Range(0, 2_000 / Batch).Select(i => i * Batch)];

    [Fact]
    public Task The_rules_hold() => RunAsync(LongRun.Amount(0, 0, "BLOCKCHAIN_FAULT_SEED"), 6);

    [LongTheory]
    [Trait("Stage", "wallets")]
    [MemberData(nameof(Batches))]
    public async Task The_rules_hold_for_many_seeds_that_reach_every_claim(int first) =>
        (await RunAsync(first, Batch)).Should().Contain(
            ["pending", "missing", "unknown", "dropped", "agree", "branches", "unconfirmed", "does not count"])
            .And.Contain(["applied", "not-applied"]);

    [Slow]
    [Theory]
    [InlineData(WalletRules.DoublePayment)]
    [InlineData(WalletRules.SilentLoss)]
    public async Task A_wallet_that_stores_nothing_breaks_them(string violation)
    {
        for (int seed = 0; !(await WalletSimulation.RunAsync(seed, true)).Violations.Contains(violation); seed++)
        {
            seed.Should().BeLessThan(Batch);
        }
    }

    private static async Task<HashSet<string>> RunAsync(int first, int count)
    {
        HashSet<string> claims = [];
        for (int seed = first; seed < first + count; seed++)
        {
            WalletRules rules = await WalletSimulation.RunAsync(seed);
            rules.Violations.Should().BeEmpty($"BLOCKCHAIN_FAULT_SEED={seed} must pass");
            claims.UnionWith(rules.Claims);
        }

        return claims;
    }
}
