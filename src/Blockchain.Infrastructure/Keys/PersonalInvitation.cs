using System.Buffers.Text;
using System.Text;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Infrastructure.Keys;

/// <summary>The invitation to one imported account: <c>https://HOST:PORT/#claim:NAME:DATA</c>, where DATA is the pin of
/// the bank's key followed by the account's temporary private key. It is not a <see cref="Uri"/>, so that nothing that
/// stores or logs addresses gets hold of it.</summary>
public sealed class PersonalInvitation
{
    /// <summary>What tells it from other addresses.</summary>
    public const string Marker = "#claim:";

    private readonly byte[] _secret;

    private PersonalInvitation(Uri address, Hash bankPin, string name, byte[] secret) =>
        (Bank, BankPin, Name, _secret) =
            (new Uri(address.GetLeftPart(UriPartial.Authority)).To(bankPin, []), bankPin, name, secret);

    /// <summary>The bank's address, with its pin if it uses TLS.</summary>
    public Uri Bank { get; }

    /// <summary>The pin of the bank's key.</summary>
    public Hash BankPin { get; }

    /// <summary>The account's name.</summary>
    public string Name { get; }

    /// <summary>Derives the invitation from the bank's key, so that backups and standby banks need nothing else.
    /// </summary>
    public static PersonalInvitation Derive(Uri address, KeyPair bank, Hash ledger, string name) =>
        Derive(address, bank, ledger, name, reinvitedAfter: null);

    /// <summary>The same for an account that may have been reinvited.</summary>
    /// <param name="reinvitedAfter">See <see cref="Account.ReinvitedAfter"/>. Unlike a counter, it cannot repeat a
    /// leaked invitation after a restore.</param>
    public static PersonalInvitation Derive(Uri address, KeyPair bank, Hash ledger, string name, Hash? reinvitedAfter)
    {
        string suffix = reinvitedAfter is { } hash ? $" {hash}" : string.Empty;
        byte[] context = Encoding.ASCII.GetBytes($"blockchain/import-key/1 {ledger} {name.ToLowerInvariant()}{suffix}");
        return new(address, Pin.Of(bank.PublicKey), name, bank.DeriveSecret(context));
    }

    /// <summary>Reads what <see cref="Reveal"/> wrote.</summary>
    /// <exception cref="FormatException">It is something else, or incomplete.</exception>
    public static PersonalInvitation Parse(string text)
    {
        if (text.Trim().Split(Marker) is not [var bank, var rest])
        {
            throw new FormatException("this is not a personal invitation. Give a general one with --bank");
        }

        if (rest.Split(':') is not [var name, var data] || !ClientName.IsValid(name)
            || !Base64Url.IsValid(data, out int length) || length != Hash.Size + KeyPair.SecretBytes
            || Base64Url.DecodeFromChars(data) is var bytes && !KeyPair.IsSecret(bytes.AsSpan(Hash.Size))
            || !Uri.TryCreate(bank, UriKind.Absolute, out Uri? address) || address.PathAndQuery != "/")
        {
            throw new FormatException("the invitation is incomplete. Copy the whole line");
        }

        return address is { Scheme: "https" } or { Scheme: "http", IsLoopback: true }
            ? new(Secrets.WithoutUser(address), new Hash(bytes.AsSpan(0, Hash.Size)), name, bytes[Hash.Size..])
            : throw new FormatException("the invitation needs https for a bank on another machine");
    }

    /// <summary>The account's temporary key.</summary>
    public KeyPair CreateKeys() => KeyPair.FromSecret(_secret);

    /// <summary>The text form. Whoever reads it can claim the account.</summary>
    public string Reveal()
    {
        byte[] bytes = [.. new byte[Hash.Size], .. _secret];
        BankPin.CopyTo(bytes);
        return $"{Bank.GetLeftPart(UriPartial.Authority)}/{Marker}{Name}:{Base64Url.EncodeToString(bytes)}";
    }
}
