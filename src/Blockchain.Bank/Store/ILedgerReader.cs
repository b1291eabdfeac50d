using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Bank.Store;

/// <summary>What an audit reads of a stored ledger, whatever keeps it.</summary>
public interface ILedgerReader : IDisposable
{
    /// <summary>Blocks from an index on, as <see cref="ILedgerStore.Read"/> gives them.</summary>
    /// <exception cref="IntegrityException">The first of them cannot be read.</exception>
    IReadOnlyList<StoredRow> Read(long from, int count);

    /// <summary>The accounts as they are stored beside the blocks, by number.</summary>
    /// <exception cref="IntegrityException">They cannot be read.</exception>
    IReadOnlyList<StoredAccount> ReadAccounts();

    /// <summary>The latest checkpoint stored, null for none.</summary>
    /// <exception cref="IntegrityException">It cannot be read.</exception>
    Checkpoint? ReadCheckpoint();

    /// <summary>The operator's policy as it is stored; null for none.</summary>
    string? ReadPolicy() => null;

    /// <summary>What is wrong with the store as a whole, whether or not a block shows it; null for nothing.</summary>
    /// <param name="count">How many blocks were read.</param>
    string? FindFault(long count);
}
