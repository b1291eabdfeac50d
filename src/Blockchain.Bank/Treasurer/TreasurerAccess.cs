using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Bank.Treasurer;

/// <summary>Who may use the treasurer's page from another machine. Only hashes are stored, and every request reads
/// them again. The commands write the invitation, and the server writes the key, which counts only for that invitation.
/// So a sign-in that races with a revocation cannot undo it.</summary>
public sealed class TreasurerAccess(string folder, TimeProvider time)
{
    public const int InvitationDays = 7;

    private const int Format = 1;
    private const int SecretDigits = 64;

    private readonly Lock _signIn = new();

    private string SitePath => Path.Combine(folder, "web-url");

    private string InvitationPath => Path.Combine(folder, "invitation.json");

    private string KeyPath => Path.Combine(folder, "key.json");

    /// <summary>Records where invitations lead.</summary>
    /// <param name="site">Null if the page is not offered to other machines.</param>
    public void Publish(Uri? site) => DurableFile.Replace(SitePath, Encoding.UTF8.GetBytes($"{site}"));

    /// <returns>Null if the page was last started without a public address.</returns>
    public string? FindSite() => Read(SitePath) is [_, ..] site ? site : null;

    /// <returns>The link, with its secret.</returns>
    /// <exception cref="CliException">The page has no public address.</exception>
    public string Invite()
    {
        if (FindSite() is not { } site)
        {
            throw new CliException(
                ExitCode.Failed,
                "the treasurer's page has no public address. Start it with 'blockchain treasurer --web-url URL'.");
        }

        string secret = RandomNumberGenerator.GetHexString(SecretDigits, lowercase: true);
        StoredInvitation invitation = new(Format, HashOf(secret), time.GetUtcNow().AddDays(InvitationDays));
        Revoke();
        DurableFile.Replace(
            InvitationPath, JsonSerializer.SerializeToUtf8Bytes(invitation, PageJson.Default.StoredInvitation),
            isPrivate: true);
        return $"{site}#treasurer-{secret}";
    }

    /// <returns>Whether there was an invitation or a key.</returns>
    public bool Revoke()
    {
        bool wasInvited = File.Exists(InvitationPath);
        FolderOwner.Delete(InvitationPath);
        FolderOwner.Delete(KeyPath);
        DurableFile.FlushFolder(folder);
        return wasInvited;
    }

    /// <summary>Whether a key is the one that was registered with the current invitation.</summary>
    public bool Admits(string? key) =>
        key is not null && FindInvitation() is { } invitation && PartyGuard.IsSame(HashOf(key), FindKey(invitation));

    /// <summary>Whether a secret is that of the current invitation, even if it is used or expired.</summary>
    public bool IsInvited(string? secret) => FindInvitation(secret) is not null;

    /// <summary>Registers a browser's key. Repeating that with the same key is harmless.</summary>
    /// <returns>False if the invitation is void, expired or used, or the key is malformed.</returns>
    public bool SignIn(string? secret, string key)
    {
        lock (_signIn)
        {
            if (FindInvitation(secret) is not { } invitation || key.Length != SecretDigits
                || !key.All(char.IsAsciiHexDigitLower))
            {
                return false;
            }

            if (FindKey(invitation) is null && time.GetUtcNow() < invitation.Expires)
            {
                StoredKey stored = new(Format, invitation.Hash, HashOf(key));
                DurableFile.Replace(
                    KeyPath, JsonSerializer.SerializeToUtf8Bytes(stored, PageJson.Default.StoredKey), isPrivate: true);
            }

            return Admits(key);
        }
    }

    private static string HashOf(string secret) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(secret)));

    private static string? Read(string path)
    {
        try
        {
            return File.ReadAllText(path);
        }
        catch (FileNotFoundException)
        {
            return null;
        }
    }

    private StoredInvitation? FindInvitation() => Read(InvitationPath) is { } text
        ? VersionedJson.Parse(text, PageJson.Default.StoredInvitation, Format, InvitationPath)
        : null;

    private StoredInvitation? FindInvitation(string? secret) =>
        secret is not null && FindInvitation() is { } found && PartyGuard.IsSame(HashOf(secret), found.Hash)
            ? found
            : null;

    /// <returns>The hash of the key that this invitation has registered; null for none.</returns>
    private string? FindKey(StoredInvitation invitation) => Read(KeyPath) is { } text
        && VersionedJson.Parse(text, PageJson.Default.StoredKey, Format, KeyPath) is var stored
        && stored.Invitation == invitation.Hash
            ? stored.Hash
            : null;
}

internal sealed record StoredInvitation(int Version, string Hash, DateTimeOffset Expires);

/// <param name="Invitation">The hash of the invitation with which it was registered.</param>
internal sealed record StoredKey(int Version, string Invitation, string Hash);
