namespace Blockchain.Infrastructure.Files;

/// <summary>Durable storage behind a data folder that is in memory, as in a browser. There, flushing a file does
/// nothing, so whoever relies on a flush must also await a commit.</summary>
public interface IFolderStore
{
    /// <summary>Atomically stores the folder, with at least every write made so far.</summary>
    /// <exception cref="StoreFaultException">It failed, and so will every later commit.</exception>
    Task CommitAsync();
}
