using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text.Json;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Bank.Store;

/// <summary>The owner-only file that tells <c>admin</c> and <c>backup</c> where the bank listens and authenticates
/// them. The token is new on every start, so a copy of the file is useless once the bank stops.</summary>
public sealed class AdminCredential(LedgerFolder folder)
{
    private const int Format = 1;

    private readonly string _token = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(Pin.RightBytes));

    /// <summary>The address of the bank that last ran in a folder, with its pin and token; null if none has.</summary>
    public static Uri? Find(LedgerFolder folder)
    {
        string path = PathIn(folder);
        try
        {
            Document stored = VersionedJson.Parse(File.ReadAllText(path), StoreJson.Default.Document, Format, path);
            byte[] secret = [.. Convert.FromHexString(stored.Pin), .. Base64Url.DecodeFromChars(stored.Token)];
            return new UriBuilder(stored.Address) { Fragment = Base64Url.EncodeToString(secret) }.Uri;
        }
        catch (IOException fault) when (fault is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
        catch (Exception fault) when (fault is FormatException or IntegrityException)
        {
            throw new StoreFaultException($"{path} is damaged. Restart the bank to rewrite it.", fault);
        }
        catch (UnauthorizedAccessException fault)
        {
            throw new StoreFaultException($"cannot read {path}. Run this as the user that runs the bank.", fault);
        }
    }

    /// <summary>Writes the file for the address that the bank listens on.</summary>
    public void Publish(Uri address, PublicKey key)
    {
        string host = address.Host switch { "0.0.0.0" => "127.0.0.1", "[::]" => "[::1]", var other => other };
        Document document = new(Format, $"{address.Scheme}://{host}:{address.Port}", Pin.Of(key).ToString(), _token);
        DurableFile.Replace(
            PathIn(folder), JsonSerializer.SerializeToUtf8Bytes(document, StoreJson.Default.Document), isPrivate: true);
    }

    /// <summary>Whether a bearer token is the operator's.</summary>
    public bool Admits(string? token) => PartyGuard.IsSame(token, _token);

    /// <summary>The file, which a bank leaves in the folder that it has run in.</summary>
    public static string PathIn(LedgerFolder folder) => Path.Combine(folder.Path, "admin.json");

    /// <summary>The contents of the file.</summary>
    internal sealed record Document(int Version, string Address, string Pin, string Token);
}
