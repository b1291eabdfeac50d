using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Bank.Store;

/// <summary>
/// What lets others join a bank that other machines can reach: its address, its key, and the right to open an account,
/// in one line. It lies beside the ledger and not in it, for everybody reads that. It is good until it is replaced.
/// </summary>
public sealed class Invitation(LedgerFolder folder)
{
    private readonly Lock _revoking = new();
    private volatile bool _isUnreadable;

    /// <summary>Called with the cause when the file stops being readable.</summary>
    internal Action<string>? OnUnreadable { get; init; }

    /// <summary>The line; null when no bank has written one here.</summary>
    /// <exception cref="StoreFaultException">The file cannot be read.</exception>
    public Uri? Find()
    {
        try
        {
            Uri? line = Read(folder.Invitation);
            _isUnreadable = false;
            return line is not null && Pin.RightOf(line) is not null ? line : null;
        }
        catch (StoreFaultException fault) when (!_isUnreadable)
        {
            _isUnreadable = true;
            OnUnreadable?.Invoke(fault.Message);
            throw;
        }
    }

    /// <summary>The invitation as a link for a browser; null if the bank last ran without a web listener.</summary>
    /// <exception cref="StoreFaultException">A file cannot be read.</exception>
    public Uri? FindWebLink() =>
        FindWebSite() is { } site && Find() is { } line ? new Uri(site, line.Fragment) : null;

    /// <summary>Where links lead; null if the bank last ran without a web listener.</summary>
    /// <exception cref="StoreFaultException">The file cannot be read.</exception>
    public Uri? FindWebSite() => Read(folder.WebSite);

    /// <param name="site">Where links lead; null if there is no web listener.</param>
    /// <exception cref="StoreFaultException">The file cannot be changed.</exception>
    internal void SetWebSite(Uri? site)
    {
        if (site is not null)
        {
            DurableFile.Replace(folder.WebSite, Encoding.UTF8.GetBytes($"{site}\n"));
            return;
        }

        try
        {
            FolderOwner.Delete(folder.WebSite);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(fault, folder.WebSite);
        }
    }

    /// <summary>Writes it for the address and the key that the bank has now. Earlier ones stay good.</summary>
    /// <exception cref="StoreFaultException">The file cannot be read or written.</exception>
    public Uri Renew(Uri address, PublicKey key) => Write(Pin.Attach(address, Pin.Of(key), Find() is { } known
        ? Base64Url.DecodeFromChars(Pin.RightOf(known))
        : RandomNumberGenerator.GetBytes(Pin.RightBytes)));

    /// <summary>Replaces a line by one with another right: earlier invitations are good no longer.</summary>
    /// <exception cref="StoreFaultException">The file cannot be written.</exception>
    public Uri Replace(Uri line) =>
        Write(Pin.Attach(line, Pin.Of(line)!.Value, RandomNumberGenerator.GetBytes(Pin.RightBytes)));

    /// <summary>Names the current invitation without revealing it; null if there is none.</summary>
    /// <exception cref="StoreFaultException">The file cannot be read.</exception>
    internal string? Fingerprint() => Find() is { } line ? FingerprintOf(line) : null;

    /// <summary>Replaces the invitation if it is revoked. The file is not part of the ledger, so that of a standby bank
    /// still holds a revoked one when it takes over.</summary>
    /// <param name="revoked">Results of <see cref="Fingerprint"/>.</param>
    /// <exception cref="StoreFaultException">The file cannot be read or written.</exception>
    internal void SkipRevoked(IReadOnlyList<string> revoked, KeyPair bank)
    {
        lock (_revoking)
        {
            while (Find() is { } line && revoked.Contains(FingerprintOf(line)))
            {
                Write(Pin.Attach(line, Pin.Of(bank.PublicKey), Pin.NextRight(bank, Pin.RightOf(line)!)));
            }
        }
    }

    /// <summary>Whether somebody new has brought it.</summary>
    /// <exception cref="StoreFaultException">The file cannot be read.</exception>
    public bool Admits(string? right) =>
        right is not null && Find() is { } line && PartyGuard.IsSame(right, Pin.RightOf(line));

    private static Uri? Read(string path)
    {
        try
        {
            return File.Exists(path) && Uri.TryCreate(File.ReadAllText(path).Trim(), UriKind.Absolute, out Uri? line)
                ? line
                : null;
        }
        catch (UnauthorizedAccessException fault)
        {
            throw new StoreFaultException(
                $"{path} cannot be read: access is denied. It must belong to the user that runs the bank.", fault);
        }
        catch (IOException fault)
        {
            throw StoreFaults.From(fault, path);
        }
    }

    private static string FingerprintOf(Uri line) => Hash.Of(Encoding.ASCII.GetBytes(Pin.RightOf(line)!)).ToString();

    private Uri Write(Uri line)
    {
        DurableFile.Replace(folder.Invitation, Encoding.UTF8.GetBytes($"{line}\n"), isPrivate: true);
        return line;
    }
}
