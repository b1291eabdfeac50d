using System.Runtime.InteropServices.JavaScript;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Browser;

/// <summary>Commits the data folder through <c>tab/store.js</c>.</summary>
internal sealed partial class IndexedDbStore : IFolderStore
{
    public async Task CommitAsync()
    {
        try
        {
            await CommitFolderAsync();
        }
        catch (JSException error)
        {
            throw new StoreFaultException("this browser could not store the account.", error);
        }
    }

    [JSImport("commit", "store")]
    private static partial Task CommitFolderAsync();
}
