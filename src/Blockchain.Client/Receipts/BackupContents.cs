using System.Security.Cryptography;
using Blockchain.Client.Files;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client.Receipts;

/// <summary>Checks that a client could run on the files of a backup, whatever its manifest says.</summary>
public static class BackupContents
{
    public const string ClientKey = "key.pem";
    public const string ClientIdentityFile = "identity.json";

    /// <summary>The files of a client's backup. Key rotation moves the next key over the current one, so copying in
    /// this order cannot miss it.</summary>
    public static readonly string[] ClientFiles =
        ["key.next.pem", ClientKey, ClientIdentityFile, "token", OwedFile.Name];

    /// <summary>Checks a client's key, and returns its identity.</summary>
    public static ClientIdentity CheckClient(string folder)
    {
        string key = Path.Combine(folder, ClientKey);
        if (ClientIdentity.Read(Path.Combine(folder, ClientIdentityFile)) is not { } identity || !File.Exists(key))
        {
            throw new CliException(
                ExitCode.Failed, $"{folder} lacks {ClientKey} or {ClientIdentityFile}. Check --name and --data.");
        }

        try
        {
            KeyPair.Load(File.ReadAllText(key)).Dispose();
            return identity;
        }
        catch (Exception fault) when (fault is FormatFaultException or CryptographicException)
        {
            throw new IntegrityException(-1, $"{key} is not a valid key.");
        }
    }
}
