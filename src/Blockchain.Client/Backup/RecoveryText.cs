using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Blockchain.Client.Files;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client.Backup;

/// <summary>A key backup that is short enough for a password manager. docs/reference/browser.md describes its
/// format.</summary>
internal sealed class RecoveryText
{
    private const string Prefix = "BANKKEY";

    // Crockford's Base32, which has no letters that look like digits.
    private const string Alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private const int GroupLength = 5;
    private const int MaxDigits = 200;
    private const byte Version = 1;
    private const byte NameBound = 0x80;
    private const int LedgerBytes = 12;
    private const int ChecksumBytes = 4;
    private const int SecretAt = 1;
    private const int LedgerAt = SecretAt + KeyPair.SecretBytes;
    private const int IdAt = LedgerAt + LedgerBytes;
    private const int NameAt = IdAt + sizeof(int);

    private readonly byte[] _content;

    private RecoveryText(byte[] content) => _content = content;

    public string Name => Encoding.ASCII.GetString(_content.AsSpan(NameAt));

    /// <summary>The account's number; 0 for a key that has not joined its bank yet.</summary>
    public int Id => BinaryPrimitives.ReadInt32BigEndian(_content.AsSpan(IdAt));

    /// <inheritdoc cref="ClientFolder.IsNameBound"/>
    public bool IsNameBound => (_content[0] & NameBound) != 0;

    private bool IsReadable => (_content[0] & ~NameBound) == Version && Id >= 0 && ClientName.IsValid(Name)
        && KeyPair.IsSecret(_content.AsSpan(SecretAt..LedgerAt));

    public static RecoveryText Of(ClientIdentity identity, KeyPair keys)
    {
        byte[] content = [.. new byte[NameAt], .. Encoding.ASCII.GetBytes(identity.Name)];
        content[0] = (byte)(Version | (identity.NamedKey == keys.PublicKey ? NameBound : 0));
        keys.ExportSecret().CopyTo(content, SecretAt);
        if (identity.Ledger is { } ledger)
        {
            Shorten(ledger).CopyTo(content, LedgerAt);
            BinaryPrimitives.WriteInt32BigEndian(content.AsSpan(IdAt), identity.Id);
        }

        return new RecoveryText(content);
    }

    /// <summary>Finds the text in what was pasted; its checksum shows where it ends. Ignores case, spaces, line breaks,
    /// dashes and the marks of a quoted mail. No error repeats the text.</summary>
    /// <exception cref="FormatException">There is none, it has a typo, or there are several.</exception>
    public static RecoveryText Parse(string? pasted)
    {
        string[] parts = string.Concat((pasted ?? string.Empty).Where(IsSignificant)).ToUpperInvariant().Split(Prefix);
        RecoveryText[] found = [.. parts.Skip(1).SelectMany(FindAtStart).DistinctBy(each => each.Encode())];
        return found switch
        {
            [{ IsReadable: true } only] => only,
            [_] => throw new FormatException("this version cannot read that recovery text. Use a newer one."),
            [_, _, ..] => throw new FormatException("these are several recovery texts. Paste one of them."),
            _ when parts.Length > 1 => throw new FormatException(
                "the recovery text has a typo, or a part is missing. Compare it with your copy."),
            _ => throw new FormatException($"this is not a recovery text, which starts with {Prefix}."),
        };
    }

    /// <summary>Whether some text seems to hold one.</summary>
    public static bool IsIn(string? pasted) => $"{pasted}".Contains($"{Prefix}-", StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether the account is in this ledger. The ledger's ID commits to the bank's key.</summary>
    public bool IsOf(Hash ledger) => _content.AsSpan(LedgerAt..IdAt).SequenceEqual(Shorten(ledger));

    public KeyPair CreateKeys() => KeyPair.FromSecret(_content[SecretAt..LedgerAt]);

    /// <summary>The text. Whoever reads it can pay from the account.</summary>
    public string Reveal() =>
        string.Join('-', Encode().Chunk(GroupLength).Select(group => new string(group)).Prepend(Prefix));

    private static IEnumerable<RecoveryText> FindAtStart(string text)
    {
        string digits = string.Concat(
            text.Replace('O', '0').Replace('I', '1').Replace('L', '1').TakeWhile(Alphabet.Contains).Take(MaxDigits));
        byte[] bytes = Regroup(digits.Select(digit => (byte)Alphabet.IndexOf(digit)), from: 5, to: 8, pads: false);
        return Enumerable.Range(0, bytes.Length).Where(length => length > NameAt)
            .Select(length => new RecoveryText(bytes[..length]))
            .Where(each => digits.StartsWith(each.Encode(), StringComparison.Ordinal));
    }

    private static bool IsSignificant(char character) => !char.IsWhiteSpace(character) && character != '>'
        && char.GetUnicodeCategory(character) is not (UnicodeCategory.DashPunctuation or UnicodeCategory.Format);

    private static byte[] Shorten(Hash ledger) => Convert.FromHexString($"{ledger}")[..LedgerBytes];

    /// <summary>Cuts a sequence of <paramref name="from"/>-bit values into <paramref name="to"/>-bit ones.</summary>
    /// <param name="pads">Whether leftover bits are filled up with zeros, or dropped.</param>
    private static byte[] Regroup(IEnumerable<byte> values, int from, int to, bool pads)
    {
        (List<byte> result, int buffer, int bits, int mask) = ([], 0, 0, (1 << to) - 1);
        foreach (byte value in values)
        {
            buffer = ((buffer & byte.MaxValue) << from) | value;
            for (bits += from; bits >= to; bits -= to)
            {
                result.Add((byte)((buffer >> (bits - to)) & mask));
            }
        }

        return pads && bits > 0 ? [.. result, (byte)((buffer << (to - bits)) & mask)] : [.. result];
    }

    private string Encode() => string.Concat(
        Regroup([.. _content, .. SHA256.HashData(_content)[..ChecksumBytes]], from: 8, to: 5, pads: true)
            .Select(value => Alphabet[value]));
}
