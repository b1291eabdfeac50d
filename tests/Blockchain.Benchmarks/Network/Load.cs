namespace Blockchain.Benchmarks.Network;

/// <summary>What waits at each client.</summary>
/// <param name="Depth">Transfers that wait at a time.</param>
/// <param name="Least">How many must have settled to be made up for: those that come together share a flush at their
/// client, as the lines of a script do.</param>
/// <param name="LookEvery">How often that is looked after.</param>
internal readonly record struct Load(int Depth, int Least, TimeSpan LookEvery);
