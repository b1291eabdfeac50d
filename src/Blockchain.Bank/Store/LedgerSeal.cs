using Blockchain.Hosting.Sqlite;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Bank.Store;

/// <summary>The seal of a stopped bank's database.</summary>
public static class LedgerSeal
{
    /// <summary>Seals a closed database.</summary>
    /// <exception cref="StoreFaultException">The seal cannot be written.</exception>
    public static void Write(LedgerFolder folder) => FileSeal.Write(folder.Database, folder.Seal);

    /// <summary>What is wrong with a sealed database, in words; null when it is as it was closed.</summary>
    public static string? FindFault(LedgerFolder folder) => FileSeal.FindFault(folder.Database, folder.Seal);
}
