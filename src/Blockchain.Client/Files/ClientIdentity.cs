using System.Text.Json;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client.Files;

/// <summary>Who a client is to its bank; what identity.json holds. The secret key is in a file of its own.</summary>
/// <param name="Bank">Address of the bank, with its key and the invitation when it has TLS.</param>
/// <param name="Id">Number of the account; 0 before the first join.</param>
/// <param name="Ledger">Hash of the ledger's first block; null before the first join.</param>
/// <param name="BankKey">The bank's key; null before the first join.</param>
public sealed record ClientIdentity(string Name, string Bank, int Id, Hash? Ledger, PublicKey? BankKey)
{
    /// <summary>Where a bank is when nobody says otherwise.</summary>
    public const string UsualBank = "http://127.0.0.1:8000";

    private const int Format = 1;
    private const int MaxBytes = 1 << 16;

    /// <summary>The key that the program made for the account with this name; null if none is recorded.</summary>
    internal PublicKey? NamedKey { get; init; }

    internal KeyHistory KeyHistory { get; init; } = KeyHistory.Empty;

    /// <summary>Compares only the public members, because other programs cannot set the rest.</summary>
    public bool Equals(ClientIdentity? other) => other is not null
        && (Name, Bank, Id, Ledger, BankKey) == (other.Name, other.Bank, other.Id, other.Ledger, other.BankKey);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Name, Bank, Id, Ledger, BankKey);

    /// <summary>The same client at another address. One that does not say whose it is means the bank that the client
    /// knows.</summary>
    public ClientIdentity At(Uri bank)
    {
        if (bank is { Scheme: "https", Fragment: "" })
        {
            string known = new Uri(Bank).Fragment;
            bank = known.Length > 0 ? new UriBuilder(bank) { Fragment = known }.Uri
                : BankKey is { } key ? bank.To(key)
                : bank;
        }

        return this with { Bank = bank.ToString() };
    }

    /// <summary>The same, with the <see cref="LocalInvitation"/> unless the address has one.</summary>
    /// <param name="bank">Null for the address that the client knows.</param>
    /// <param name="dataDirectory">Null to look for no invitation.</param>
    internal ClientIdentity At(Uri? bank, string? dataDirectory)
    {
        ClientIdentity moved = bank is null ? this : At(bank);
        return dataDirectory is null || bank is { Fragment: not "" }
            ? moved
            : moved with { Bank = LocalInvitation.Complete(new Uri(moved.Bank), dataDirectory).OriginalString };
    }

    /// <summary>Reads the file.</summary>
    /// <returns>Null when there is none.</returns>
    /// <exception cref="StoreFaultException">It cannot be read, or is not what this program writes.</exception>
    public static ClientIdentity? Read(string path)
    {
        try
        {
            if (!File.Exists(path))
            {
                return null;
            }

            return new FileInfo(path).Length <= MaxBytes
                ? Parse(File.ReadAllBytes(path), path)
                : throw new FormatException("it is too long");
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(fault, path);
        }
        catch (Exception fault) when (
            fault is FormatException or JsonException or KeyNotFoundException or InvalidOperationException
                or FormatFaultException)
        {
            throw new StoreFaultException(
                $"{path} is not a valid client identity: {fault.Message.TrimEnd('.')}. "
                    + StorageAdvice.CopyFromBackup(path), fault);
        }
    }

    /// <summary>Replaces the file.</summary>
    /// <exception cref="StoreFaultException">It cannot be written.</exception>
    public void Write(string path)
    {
        using MemoryStream stream = new();
        using (Utf8JsonWriter writer = new(stream, new JsonWriterOptions { Indented = true }))
        {
            writer.WriteStartObject();
            writer.WriteNumber("format", Format);
            writer.WriteString("name", Name);
            writer.WriteString("bank", Bank);
            writer.WriteNumber("id", Id);
            writer.WriteString("ledger", Ledger?.ToString());
            writer.WriteString("bankKey", BankKey?.ToString());
            writer.WriteString("namedKey", NamedKey?.ToString());
            KeyHistory.Write(writer);
            writer.WriteEndObject();
        }

        DurableFile.Replace(path, stream.ToArray(), isPrivate: true);
    }

    private static ClientIdentity Parse(ReadOnlyMemory<byte> bytes, string path)
    {
        using JsonDocument document = JsonDocument.Parse(bytes);
        JsonElement root = document.RootElement;
        if (root.TryGetProperty("format", out JsonElement format) && format.GetInt32() > Format)
        {
            throw StoreFaults.Newer(path, $"format {format}");
        }

        string name = root.GetProperty("name").GetString() ?? string.Empty;
        string? ledger = root.GetProperty("ledger").GetString();
        string? bankKey = root.GetProperty("bankKey").GetString();
        string? bank = root.GetProperty("bank").GetString();
        string? namedKey = root.TryGetProperty("namedKey", out JsonElement stored) ? stored.GetString() : null;
        Hash ledgerHash = default;
        PublicKey key = default, named = default;
        int id = root.GetProperty("id").GetInt32();
        if (!ClientName.IsValid(name) || id < 0 || !Uri.TryCreate(bank, UriKind.Absolute, out _)
            || (ledger is not null && !Hash.TryParse(ledger, out ledgerHash))
            || (bankKey is not null && !PublicKey.TryParse(bankKey, out key))
            || (namedKey is not null && !PublicKey.TryParse(namedKey, out named)))
        {
            throw new FormatException("a value in it is not allowed");
        }

        return new ClientIdentity(
            name, bank, id, ledger is null ? null : ledgerHash, bankKey is null ? null : key)
        {
            NamedKey = namedKey is null ? null : named,
            KeyHistory = KeyHistory.Read(root),
        };
    }
}
