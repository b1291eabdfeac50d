using Blockchain.Benchmarks.Classes;

namespace Blockchain.Benchmarks.Callers;

/// <summary>A bank and three clients. Callers are spread evenly over the clients, and each client pays the next.
/// </summary>
internal sealed class LedgerSystem(ClassNetwork network) : IPaymentSystem
{
    private const int Clients = 3;
    private const int Deposit = 1_000_000_000;

    public IReadOnlyList<int> ProcessIds => [.. network.Processes.Select(child => child.Id)];

    public static async Task<LedgerSystem> StartAsync(ClassNetwork network, CancellationToken cancel)
    {
        await network.StartBankAsync(cancel, Deposit);
        await network.JoinAsync(Clients, cancel);
        return new LedgerSystem(network);
    }

    public ICaller Connect(int caller) => new HttpCaller(
        network.AddressOf(caller % Clients), network.TokenOf(caller % Clients),
        ClassNetwork.NameOf((caller + 1) % Clients), AmountOf(caller));

    public async Task<bool> HasBalancesAsync(IReadOnlyList<long> paid, CancellationToken cancel)
    {
        decimal[] expected = [.. Enumerable.Repeat(Deposit, Clients)];
        foreach ((int caller, long count) in paid.Index())
        {
            expected[caller % Clients] -= count * AmountOf(caller);
            expected[(caller + 1) % Clients] += count * AmountOf(caller);
        }

        decimal[] actual = await Task.WhenAll(expected.Select((_, client) => network.BalanceAsync(client, cancel)));
        return actual.SequenceEqual(expected);
    }

    // Equal amounts would cancel out around the ring, and hide lost payments.
    private static decimal AmountOf(int caller) => 0.01m * (1 + (caller % Clients));
}
