using Blockchain.Open.Core.Transactions;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>The wallet that is paid for blocks when nobody named an address.</summary>
/// <param name="Address">Where it is paid.</param>
/// <param name="Path">Its key file: whoever can read it can spend.</param>
internal readonly record struct RewardWallet(Address Address, string Path, bool IsEncrypted)
{
    /// <summary>The name of a wallet that was given none.</summary>
    public const string DefaultName = "default";

    /// <summary>The wallet of that name; made when there is none, and encrypted if a passphrase was given.
    /// </summary>
    public static RewardWallet Find(KeyFolder wallets, PassphraseSource passphrases)
    {
        if (!wallets.Has(DefaultName))
        {
            OwnerKeys.AddIfMissing(wallets, DefaultName, passphrases.ChooseIfGiven());
        }

        KeyFile file = wallets.Read(DefaultName);
        Ed25519Key key = new(file.PublicKey);
        return new RewardWallet(Address.Of(key), wallets.PathOf(DefaultName), file.IsSealed);
    }
}
