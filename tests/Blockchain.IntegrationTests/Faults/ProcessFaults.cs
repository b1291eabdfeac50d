using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Faults;

/// <summary>Tests that put many processes under load run one after another. Their leases are short, so no other
/// test runs beside them.</summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class ProcessFaults
{
    /// <summary>Name of the collection.</summary>
    public const string Name = "faults on real processes";

    /// <summary>Seed of the random tests: BLOCKCHAIN_FAULT_SEED, else always the same.</summary>
    public static int Seed { get; } = LongRun.Amount(20260, 20260, "BLOCKCHAIN_FAULT_SEED");
}
