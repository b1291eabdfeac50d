using System.CommandLine;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Open.Applications.Wallet;

namespace Blockchain.Open.Applications.Verbs;

/// <summary>The settings that say with which wallet something is signed.</summary>
internal sealed class Signer
{
    private readonly Setting<string> _wallet = new(
        "--name", "Wallet to sign with. The default wallet is created if needed.", "NAME", RewardWallet.DefaultName,
        Texts.Name);

    private readonly Setting<string?> _passphrase = PassphraseSource.Option();
    private readonly Setting<string> _data = CommonSettings.Data();

    /// <summary>What is added to the command.</summary>
    public IReadOnlyList<Symbol> Symbols => [_wallet.Option, _passphrase.Option, _data.Option];

    /// <summary>The folders that the command uses.</summary>
    public string? Data(VerbContext context) => context.Settings.Read(_data);

    /// <summary>Opens the key.</summary>
    /// <exception cref="Infrastructure.CliException">There is no such wallet, or the passphrase is wrong.</exception>
    public OwnerKey Open(VerbContext context)
    {
        string name = context.Settings.Read(_wallet)!;
        PassphraseSource passphrases = PassphraseSource.Of(context.Settings.Read(_passphrase));
        string? data = Data(context);
        context.Settings.ThrowIfFaulty();
        KeyFolder folder = new(DataFolders.Find(data).Wallets, "wallet");
        if (name == RewardWallet.DefaultName)
        {
            RewardWallet.Find(folder, passphrases);
        }

        return OwnerKeys.Open(folder, name, passphrases);
    }
}
