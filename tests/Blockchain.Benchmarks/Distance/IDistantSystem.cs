namespace Blockchain.Benchmarks.Distance;

/// <summary>A payment system whose payers, numbered from 0, reach it through a <see cref="DelayProxy"/>.</summary>
internal interface IDistantSystem
{
    /// <summary>Pays the next account, however long that takes, and throws unless the payment succeeds.</summary>
    Task PayAsync(int payer, int cents, CancellationToken cancel);

    Task FreezeAsync(int payer);

    /// <summary>Waits until earlier payments no longer affect the next one.</summary>
    Task SettleAsync(CancellationToken cancel);

    /// <returns>Null if the system has no views.</returns>
    Task<int?> CountViewsAsync(CancellationToken cancel);

    /// <param name="cents">The total that each payer has paid.</param>
    Task<bool> HasBalancesAsync(long[] cents, CancellationToken cancel);
}
