namespace Blockchain.Benchmarks.Callers;

/// <summary>A running system that callers pay through: a bank with its clients, PostgreSQL or etcd.</summary>
internal interface IPaymentSystem
{
    /// <summary>The server processes. Their children belong to the system too.</summary>
    IReadOnlyList<int> ProcessIds { get; }

    /// <summary>The unmeasured payments of each new caller. A PostgreSQL connection plans a statement anew for its
    /// first five executions.</summary>
    int WarmUpPayments => 10;

    /// <summary>Opens a connection for a caller, numbered from 0.</summary>
    ICaller Connect(int caller);

    /// <summary>Whether every balance is what these numbers of payments, by caller, should have left.</summary>
    Task<bool> HasBalancesAsync(IReadOnlyList<long> paid, CancellationToken cancel);
}

/// <summary>One connection that makes one payment at a time.</summary>
internal interface ICaller : IDisposable
{
    /// <summary>Blocks until a new payment has succeeded, and throws if it has not.</summary>
    void Pay();
}
