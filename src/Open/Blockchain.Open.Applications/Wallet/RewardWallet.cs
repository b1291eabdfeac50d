using Blockchain.Open.Core.Transactions;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>The wallet that is paid for blocks when nobody named an address.</summary>
/// <param name="Address">Where it is paid.</param>
/// <param name="Path">Its key file: whoever can read it can spend.</param>
internal readonly record struct RewardWallet(Address Address, string Path)
{
    /// <summary>The name of a wallet that was given none.</summary>
    public const string DefaultName = "default";

    /// <summary>The wallet of that name; made, without a passphrase, when there is none.</summary>
    public static RewardWallet Find(KeyFolder wallets)
    {
        OwnerKeys.AddIfMissing(wallets, DefaultName, passphrase: null);
        Ed25519Key key = new(wallets.Read(DefaultName).PublicKey);
        return new RewardWallet(Address.Of(key), wallets.PathOf(DefaultName));
    }
}
