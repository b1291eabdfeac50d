using Blockchain.Bank;
using Blockchain.Bank.Store;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Cli.Operations;

/// <summary>A snapshot of the ledger of the bank in this process. Blocks never change, so it is only a checkpoint.
/// </summary>
/// <param name="ReadStore">Reads blocks from its store.</param>
internal sealed record LiveLedger(
    Func<long, int, IReadOnlyList<StoredRow>> ReadStore, Checkpoint End, BankPolicy Policy) : ILedgerReader
{
    // A commit waits for a read of the store.
    private const int BlocksAtOnce = 256;

    /// <summary>Called before each page is read. It may throw to end the copy.</summary>
    public Action? BeforePage { get; init; }

    /// <returns>Null while the ledger may lack blocks or is disputed.</returns>
    public static Task<LiveLedger?> TakeAsync(BankHost host, CancellationToken cancel) =>
        host.Service.ReadAsync(bank => Of(host, bank, bank.DurableCount, host.Store.Read), cancel);

    /// <summary>The same after the bank has stopped, and closed its store.</summary>
    public static LiveLedger? OfStopped(BankHost host, ILedgerReader store) =>
        Of(host, host.Service.Stopped, host.Blocks, store.Read);

    /// <summary>Whether this ledger has every block of the one that ends there.</summary>
    public bool Continues(Checkpoint end) =>
        end.Index <= End.Index && ReadStore(end.Index, 1) is [var row] && row.Hash == end.Hash;

    /// <inheritdoc/>
    public IReadOnlyList<StoredRow> Read(long from, int count)
    {
        BeforePage?.Invoke();
        List<StoredRow> rows = [];
        long end = Math.Min(from + count, End.Index + 1);
        for (long next = from; next < end; next += BlocksAtOnce)
        {
            rows.AddRange(ReadStore(next, (int)Math.Min(BlocksAtOnce, end - next)));
        }

        return rows;
    }

    /// <summary>The stored accounts have moved on since the snapshot.</summary>
    public IReadOnlyList<StoredAccount> ReadAccounts() => throw new NotSupportedException();

    /// <inheritdoc/>
    public Checkpoint? ReadCheckpoint() => End;

    /// <inheritdoc/>
    public string? FindFault(long count) => count == End.Index + 1 ? null : $"block {count} is missing";

    /// <summary>The store stays open for the bank.</summary>
    public void Dispose()
    {
    }

    private static LiveLedger? Of(
        BankHost host, BankProcess bank, long count, Func<long, int, IReadOnlyList<StoredRow>> read) =>
        BankStates.Of(bank) == BankStates.Serving && !bank.IsOutdated && !bank.Policy.AwaitsAllAccounts
            ? new(read, host.Service.Sign(count - 1, bank.Ledger.HashAt(count - 1)), bank.Policy)
            : null;
}
