using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Bank.Treasurer;

/// <summary>Who may use the treasurer's page from another machine. Only hashes are stored, and every request reads
/// them again. The commands write the invitation, and the server writes the key, which counts only for that invitation.
/// So a sign-in that races with a revocation cannot undo it. Each treasurer has a name, and both files.</summary>
/// <param name="onUnreadable">Given the fault of a treasurer's file, which admits nobody.</param>
public sealed class TreasurerAccess(string folder, TimeProvider time, Action<string>? onUnreadable = null)
{
    public const int InvitationDays = 7;

    /// <summary>The name of a treasurer who was invited without one.</summary>
    public const string DefaultName = "treasurer";

    private const int Format = 1;
    private const int SecretDigits = 64;

    private readonly Lock _signIn = new();

    private string SitePath => Path.Combine(folder, "web-url");

    /// <summary>Records where invitations lead.</summary>
    /// <param name="site">Null if the page is not offered to other machines.</param>
    public void Publish(Uri? site) => DurableFile.Replace(SitePath, Encoding.UTF8.GetBytes($"{site}"));

    /// <returns>Null if the page was last started without a public address.</returns>
    public string? FindSite() => Read(SitePath) is [_, ..] site ? site : null;

    /// <summary>Everyone who has been invited and not revoked.</summary>
    public string[] Names() =>
    [
        .. Directory.EnumerateFiles(folder, "invitation*.json").Select(Path.GetFileNameWithoutExtension)
            .Select(file => file!.Split('.', 2) is [_, var name] ? name : DefaultName).Distinct()
            .Where(name => ClientName.IsValid(name) && File.Exists(InvitationPath(name))).Order(StringComparer.Ordinal),
    ];

    /// <summary>Ends the earlier access of this name, and of no other.</summary>
    /// <returns>The link, with its secret.</returns>
    /// <exception cref="CliException">The page has no public address.</exception>
    public string Invite(string name = DefaultName)
    {
        if (FindSite() is not { } site)
        {
            throw new CliException(
                ExitCode.Failed,
                "the treasurer's page has no public address. Start it with 'blockchain treasurer --web-url URL'.");
        }

        string secret = RandomNumberGenerator.GetHexString(SecretDigits, lowercase: true);
        StoredInvitation invitation = new(Format, HashOf(secret), time.GetUtcNow().AddDays(InvitationDays));
        Revoke(name);
        DurableFile.Replace(
            InvitationPath(name), JsonSerializer.SerializeToUtf8Bytes(invitation, PageJson.Default.StoredInvitation),
            isPrivate: true);
        return $"{site}#treasurer-{secret}";
    }

    public void Revoke(string name)
    {
        // This ends the access. Deleting only the key would make a used link work again.
        FolderOwner.Delete(InvitationPath(name));
        DurableFile.FlushFolder(folder);
        FolderOwner.Delete(KeyPath(name));
    }

    /// <returns>The name whose current invitation has registered the key; null for none.</returns>
    public string? FindHolder(string? key) => key is null ? null : FindName(name => Admits(name, key));

    /// <returns>The name whose current invitation has the secret, even if it is used or expired; null for none.
    /// </returns>
    public string? FindInvited(string? secret) => FindName(name => FindInvitation(name, secret) is not null);

    /// <summary>Registers a browser's key. Repeating that with the same key is harmless.</summary>
    /// <returns>False if the invitation is void, expired or used, or the key is malformed or another
    /// treasurer's.</returns>
    public bool SignIn(string? secret, string key)
    {
        lock (_signIn)
        {
            if (FindInvited(secret) is not { } name || FindInvitation(name, secret) is not { } invitation
                || key.Length != SecretDigits || !key.All(char.IsAsciiHexDigitLower)
                || FindName(other => other != name && Admits(other, key)) is not null)
            {
                return false;
            }

            if (FindKey(name, invitation) is null && time.GetUtcNow() < invitation.Expires)
            {
                byte[] stored = JsonSerializer.SerializeToUtf8Bytes(
                    new StoredKey(Format, invitation.Hash, HashOf(key)), PageJson.Default.StoredKey);
                DurableFile.Replace(KeyPath(name), stored, isPrivate: true);
            }

            return Admits(name, key);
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

    // One treasurer's unreadable file must neither lock out the others nor change the answer to a wrong key.
    private string? FindName(Func<string, bool> matches)
    {
        foreach (string name in Names())
        {
            try
            {
                if (matches(name))
                {
                    return name;
                }
            }
            catch (Exception fault)
                when (fault is IntegrityException or StoreFaultException or UnauthorizedAccessException or IOException)
            {
                onUnreadable?.Invoke(fault.Message);
            }
        }

        return null;
    }

    private string InvitationPath(string name) => PathOf("invitation", name);

    private string KeyPath(string name) => PathOf("key", name);

    private string PathOf(string kind, string name) =>
        Path.Combine(folder, name == DefaultName ? $"{kind}.json" : $"{kind}.{name}.json");

    private bool Admits(string name, string key) =>
        FindInvitation(name) is { } invitation && PartyGuard.IsSame(HashOf(key), FindKey(name, invitation));

    private StoredInvitation? FindInvitation(string name) => Read(InvitationPath(name)) is { } text
        ? VersionedJson.Parse(text, PageJson.Default.StoredInvitation, Format, InvitationPath(name))
        : null;

    private StoredInvitation? FindInvitation(string name, string? secret) =>
        secret is not null && FindInvitation(name) is { } found && PartyGuard.IsSame(HashOf(secret), found.Hash)
            ? found
            : null;

    /// <returns>The hash of the key that this invitation has registered; null for none.</returns>
    private string? FindKey(string name, StoredInvitation invitation) => Read(KeyPath(name)) is { } text
        && VersionedJson.Parse(text, PageJson.Default.StoredKey, Format, KeyPath(name)) is var stored
        && stored.Invitation == invitation.Hash
            ? stored.Hash
            : null;
}

internal sealed record StoredInvitation(int Version, string Hash, DateTimeOffset Expires);

/// <param name="Invitation">The hash of the invitation with which it was registered.</param>
internal sealed record StoredKey(int Version, string Invitation, string Hash);
