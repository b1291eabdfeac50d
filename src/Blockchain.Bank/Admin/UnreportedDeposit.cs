using System.Security.Cryptography;
using System.Text;
using Blockchain.Bank.Store;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Admin;

/// <summary>A file in the bank's folder that stands for a deposit without a key, from before it is sent until its
/// result is reported. It has the key that was made up for the call, with which a repeat is safe.</summary>
internal sealed class UnreportedDeposit(LedgerFolder folder, DepositBody deposit, Money amount)
{
    private readonly string _path = Path.Combine(
        folder.Path, NameFor($"{deposit.Account.ToUpperInvariant()}\n{amount}\n{deposit.Date}\n{deposit.Memo}"));

    /// <returns>Null if every equal deposit has been reported.</returns>
    public string? FindKey() => File.Exists(_path) ? File.ReadAllText(_path) : null;

    public void Record(string key) => DurableFile.Replace(_path, Encoding.UTF8.GetBytes(key), isPrivate: true);

    /// <summary>Forgets the deposit if it has this key.</summary>
    public void Clear(string? key)
    {
        if (key is not null && FindKey() == key)
        {
            FolderOwner.Delete(_path);
        }
    }

    private static string NameFor(string terms) =>
        $"unreported-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(terms))[..8])}";
}
