using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Refit;

namespace Blockchain.Host.Http;

/// <summary>The bank's route for a client's first use of an operation that needs format 3.</summary>
public interface IUpgradeApi : IDisposable
{
    /// <summary>Moves the ledger to format 3. Fails with 409 if that needs the operator's confirmation.</summary>
    [Post(BankRoutes.Upgrade)]
    Task UpgradeAsync([Body] UpgradeBody body, CancellationToken cancellationToken);
}

/// <summary>An account's request to move the ledger to format 3.</summary>
/// <param name="Signature">By the account's key, over <see cref="Digest"/>.</param>
public sealed record UpgradeBody(int Account, string Signature)
{
    /// <summary>What the account signs.</summary>
    public static Hash Digest(Hash ledger, int account)
    {
        CanonicalWriter writer = CanonicalWriter.Take();
        writer.Raw("blockchain/upgrade/1"u8);
        writer.Hash(ledger);
        writer.U32(account);
        writer.U8(Block.BookkeepingFormat);
        return writer.FinishHash();
    }
}
