using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client.Files;

/// <summary>
/// The data folder of one client, DATA/clients/NAME, locked and opened for one life: everything that the client knows
/// from its earlier lives. Opening it counts the life (rule 11: a life never resumes an earlier one).
/// </summary>
public sealed class ClientFolder : IDisposable
{
    internal const string IdentityName = "identity.json";
    private const string KeyName = "key.pem";
    private const string NextKeyName = "key.next.pem";
    public const string TokenName = "token";
    private const int TokenBytes = 32;
    private const string IncarnationName = "incarnation";
    private readonly FolderLock _lock;
    private ClientIdentity? _savedIdentity;

    private ClientFolder(string path, FolderLock folderLock)
    {
        Path = path;
        _lock = folderLock;
        Fork = new ForkMark(path);
    }

    internal ForkMark Fork { get; }

    /// <summary>Null if this client keeps no snapshot.</summary>
    internal SnapshotFile? Snapshot { get; private init; }

    /// <summary>Where it is.</summary>
    public string Path { get; }

    /// <summary>Who the client is.</summary>
    public ClientIdentity Identity { get; private set; } = null!;

    /// <summary>Its key.</summary>
    public KeyPair Keys { get; private set; } = null!;

    /// <summary>What a program must know to pay from the account: whoever can read the folder can, too.</summary>
    public string Token { get; private set; } = null!;

    /// <summary>Whether an attempt to get another key was interrupted: nobody here knows which one the bank
    /// has.</summary>
    public bool HasNextKeys { get; private set; }

    /// <summary>Whether this life has made its key: no earlier one can have left anything of worth.</summary>
    public bool IsNew { get; private set; }

    /// <summary>Counts the lives, from 1.</summary>
    public long Incarnation { get; private set; }

    /// <summary>The chain on disk.</summary>
    public ChainFile Chain { get; private set; } = null!;

    /// <summary>The accepted transfers on disk.</summary>
    public IntentLog Intents { get; private set; } = null!;

    /// <summary>The chain as it was at the start, replayed.</summary>
    public LedgerState Ledger { get; private set; } = null!;

    /// <summary>The accepted transfers that were not noted as settled at the start.</summary>
    public IReadOnlyList<Transfer> OpenIntents { get; private set; } = [];

    /// <summary>The origin of each of <see cref="OpenIntents"/>.</summary>
    internal IReadOnlyDictionary<TransferId, IntentOrigin> IntentOrigins { get; private set; } = null!;

    /// <summary>What was known at the start to be on disk; null for nothing.</summary>
    public StoredMark? Mark { get; private set; }

    /// <summary>Whether its key was made for the account with its name.</summary>
    internal bool IsNameBound => Identity.NamedKey == Keys.PublicKey;

    /// <summary>The signed key changes that led to <see cref="Keys"/>.</summary>
    internal IReadOnlyList<KeyHandover> KeyHandovers => Identity.KeyHistory.LeadingTo(Keys.PublicKey);

    /// <summary>The folder of a client.</summary>
    public static string PathOf(string dataDirectory, string name) =>
        System.IO.Path.Combine(dataDirectory, "clients", name);

    /// <summary>Where the client of a folder knows its bank; null when no client is there.</summary>
    /// <exception cref="StoreFaultException">The folder cannot be read.</exception>
    public static Uri? FindBank(string folder) => FindIdentity(folder) is { } client ? new Uri(client.Bank) : null;

    /// <summary>Path of the chain in a client's folder.</summary>
    public static string ChainPath(string folder) => System.IO.Path.Combine(folder, "chain.log");

    /// <summary>Path of the mark in a client's folder.</summary>
    public static string MarkPath(string folder) => System.IO.Path.Combine(folder, "checkpoint");

    /// <summary>Locks and opens the folder of a client; makes client and folder if there is none.</summary>
    /// <param name="bank">Where the bank is; null for where the client knows it.</param>
    /// <exception cref="StoreFaultException">It is in use, or cannot be read or written.</exception>
    /// <exception cref="IntegrityException">What it holds was changed by something else.</exception>
    public static ClientFolder Open(string dataDirectory, string name, string? bank, TimeProvider? time = null) =>
        Open(dataDirectory, name, bank, time, snapshotBuild: null);

    /// <summary>The same, starting from the folder's snapshot if it is valid.</summary>
    /// <param name="snapshotBuild">Identifies this build of the program; null to use no snapshot.</param>
    public static ClientFolder Open(
        string dataDirectory, string name, string? bank, TimeProvider? time, string? snapshotBuild)
    {
        string path = PathOf(dataDirectory, name);
        if (!Directory.Exists(path) && !ClientName.IsFree(name))
        {
            // The bank would refuse it, and Windows the folder. Whoever is there already keeps the name.
            throw new CliException(ExitCode.Usage, $"{name} is not a valid name for a new client: {ClientName.Rule}.");
        }

        ClientFolder folder = new(path, FolderLock.Take(path))
        {
            Snapshot = snapshotBuild is null ? null : new SnapshotFile(path, snapshotBuild),
        };
        try
        {
            folder.Load(dataDirectory, name, bank, time ?? TimeProvider.System);
            return folder;
        }
        catch
        {
            folder.Dispose();
            throw;
        }
    }

    /// <summary>Locks the first folder client-N that no client has yet.</summary>
    /// <param name="above">Only numbers above this one.</param>
    /// <exception cref="StoreFaultException">No folder can be made.</exception>
    public static ClientFolder OpenNew(
        string dataDirectory, string? bank, int above, out int number, TimeProvider? time = null) =>
        OpenNew(dataDirectory, bank, NumberedName, above, out number, time);

    public static string NumberedName(int number) => string.Create(CultureInfo.InvariantCulture, $"client-{number}");

    internal static string IntentsPath(string folder) => System.IO.Path.Combine(folder, "intents.log");

    /// <summary>The identity stored in a folder; null if no client is there.</summary>
    /// <exception cref="StoreFaultException">The folder cannot be read.</exception>
    public static ClientIdentity? FindIdentity(string folder) =>
        ClientIdentity.Read(System.IO.Path.Combine(folder, IdentityName));

    /// <summary>The key of a client that may be running.</summary>
    public static KeyPair ReadKeysOf(string folder) => ReadKeys(System.IO.Path.Combine(folder, KeyName));

    /// <summary>The same; null if the folder has no key.</summary>
    internal static KeyPair? FindKeysOf(string folder) =>
        System.IO.File.Exists(System.IO.Path.Combine(folder, KeyName)) ? ReadKeysOf(folder) : null;

    /// <summary><see cref="HasNextKeys"/> for a folder that is not open.</summary>
    internal static bool HasNextKeysIn(string folder) =>
        System.IO.File.Exists(System.IO.Path.Combine(folder, NextKeyName));

    /// <summary>The key of an unfinished rotation; null if there is none.</summary>
    internal static KeyPair? FindNextKeysOf(string folder) =>
        HasNextKeysIn(folder) ? ReadKeys(System.IO.Path.Combine(folder, NextKeyName)) : null;

    /// <summary>Gives a folder its key. One that it has stays, unless it is to be replaced.</summary>
    internal static void StoreKeysIn(string folder, KeyPair keys, bool replace = false)
    {
        using FolderLock held = FolderLock.Take(folder);
        string path = System.IO.Path.Combine(folder, KeyName);
        if (replace || !System.IO.File.Exists(path))
        {
            DurableFile.Replace(path, Encoding.ASCII.GetBytes(keys.ExportPem()), isPrivate: true);
        }
    }

    /// <summary>The error for a bank that does not keep the ledger of the client in a folder.</summary>
    public static StoreFaultException OtherLedger(string folder, string bank) => new(
        $"the data folder {folder} belongs to another ledger, not to the bank at {bank}. Use the address of its own "
            + "bank, or another --name. To move to a successor ledger, use --claim with your personal invitation. "
            + $"{StorageAdvice.StartOver}.")
    { IsOtherLedger = true };

    public static ClientFolder OpenNew(
        string dataDirectory, string? bank, Func<int, string> nameOf, int above, out int number, TimeProvider? time)
    {
        const int Most = 100_000;
        for (number = above + 1; number <= above + Most; number++)
        {
            string name = nameOf(number);
            if (Directory.Exists(PathOf(dataDirectory, name)))
            {
                continue;
            }

            // Another new client may look for a name at the same moment; the folder's lock decides who gets this one.
            FolderLock? folderLock = TryTake(PathOf(dataDirectory, name));
            if (folderLock is null)
            {
                continue;
            }

            ClientFolder folder = new(PathOf(dataDirectory, name), folderLock);
            if (System.IO.File.Exists(folder.File(KeyName)))
            {
                folder.Dispose();
                continue;
            }

            folder.Load(dataDirectory, name, bank, time ?? TimeProvider.System);
            return folder;
        }

        throw new StoreFaultException($"{dataDirectory} has {Most} clients. Specify one with --name.");
    }

    /// <summary>Notes what the bank said about itself at the first join, or that it moved.</summary>
    /// <exception cref="StoreFaultException">The disk is full or broken.</exception>
    public void Update(ClientIdentity identity)
    {
        Identity = identity;
        if (identity != _savedIdentity || identity.NamedKey != _savedIdentity.NamedKey)
        {
            identity.Write(File(IdentityName));
            _savedIdentity = identity;
        }
    }

    /// <summary>Stores the key changes, but not a new address at which no bank has accepted the client yet.</summary>
    internal void Update(KeyHistory history)
    {
        Identity = Identity with { KeyHistory = history };
        _savedIdentity = _savedIdentity! with { KeyHistory = history };
        _savedIdentity.Write(File(IdentityName));
    }

    /// <summary>Stores a mark; the chain must have been flushed up to it.</summary>
    /// <exception cref="StoreFaultException">The disk is full or broken.</exception>
    public void WriteMark(StoredMark mark) => CheckpointFile.Write(MarkPath(Path), mark);

    /// <summary>The key that is to take the place of <see cref="Keys"/>, on disk before anybody hears of it: the one
    /// that an interrupted attempt has left, else a new one.</summary>
    /// <exception cref="StoreFaultException">The disk is full or broken.</exception>
    public KeyPair PrepareNextKeys()
    {
        string path = File(NextKeyName);
        return System.IO.File.Exists(path) ? ReadKeys(path) : MakeKeys(path);
    }

    /// <summary>Makes the next key the one in <see cref="Keys"/>. Both stay on disk.</summary>
    internal void UseNextKeys()
    {
        bool isNamed = IsNameBound || Ledger.FindNamed(Identity.Name)?.Id == Identity.Id;
        using KeyPair previous = Keys;
        Keys = ReadKeys(File(NextKeyName));
        Identity = isNamed ? Identity with { NamedKey = Keys.PublicKey } : Identity;
    }

    /// <summary>Ends a rotation without destroying its key, which another copy of the ledger may hold.</summary>
    internal void SetNextKeysAside()
    {
        byte[] key = FolderOwner.ReadToCopy(File(NextKeyName));
        DurableFile.Replace(File($"key.refused-{Incarnation}.pem"), key, isPrivate: true);
        DropNextKeys();
    }

    internal void KeepPreviousKeys() => DurableFile.Replace(
        File($"key.previous-{Incarnation}.pem"), FolderOwner.ReadToCopy(File(KeyName)), isPrivate: true);

    /// <summary>The bank has taken the next key: from here on it is the client's.</summary>
    /// <exception cref="StoreFaultException">The disk is full or broken.</exception>
    public void AdoptNextKeys()
    {
        string path = File(NextKeyName);
        DurableFile.Replace(File(KeyName), FolderOwner.ReadToCopy(path), isPrivate: true);
        DropNextKeys();
    }

    /// <summary>The bank has never heard of the next key: the client keeps the one that it has.</summary>
    public void DropNextKeys()
    {
        FolderOwner.Delete(File(NextKeyName));
        HasNextKeys = false;
    }

    /// <summary>Removes the folder of a client that the bank never let join and that accepted nothing.</summary>
    public void Discard()
    {
        Dispose();
        try
        {
            FolderOwner.DeleteFolder(Path, recursive: true);
        }
        catch (IOException)
        {
            // It holds nothing of worth; the next new client passes it over.
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Chain?.Dispose();
        Intents?.Dispose();
        Keys?.Dispose();
        _lock.Dispose();
    }

    private static FolderLock? TryTake(string path)
    {
        try
        {
            return FolderLock.Take(path);
        }
        catch (StoreFaultException) when (System.IO.File.Exists(System.IO.Path.Combine(path, "lock")))
        {
            return null;
        }
    }

    private string File(string name) => System.IO.Path.Combine(Path, name);

    private void Load(string dataDirectory, string name, string? bank, TimeProvider time)
    {
        ClientIdentity? stored = ClientIdentity.Read(File(IdentityName));
        Keys = LoadKeys(isKnown: stored is { Id: > 0 });
        Token = LoadToken();
        HasNextKeys = System.IO.File.Exists(File(NextKeyName));
        Identity = stored ?? new ClientIdentity(name, ClientIdentity.UsualBank, 0, null, null);
        Identity = IsNew ? Identity with { NamedKey = Keys.PublicKey } : Identity;

        // An account needs no invitation, and one that is closed must not get the new one.
        Identity = Identity.At(bank is null ? null : new Uri(bank), Identity.Id > 0 ? null : dataDirectory);
        _savedIdentity = stored;

        // An account keeps its saved address until the bank at the new one has accepted it.
        if (stored is not { Id: > 0 })
        {
            Update(Identity);
        }

        Incarnation = CountLife(time.GetUtcNow().ToUnixTimeMilliseconds());
        Mark = CheckpointFile.Read(MarkPath(Path));
        Chain = ChainFile.Open(ChainPath(Path), Mark, Snapshot?.Read(), out LedgerState ledger);
        Ledger = ledger;
        if (Identity.Ledger is { } known && ledger.Count > 0
            && (known != ledger.LedgerId || Identity.BankKey != ledger.BankKey))
        {
            throw new IntegrityException(0,
                $"block 0 of {ChainPath(Path)} belongs to a different ledger from the one this client joined");
        }

        Intents = IntentLog.Open(IntentsPath(Path), ledger, out IReadOnlyList<Transfer> open);
        OpenIntents = open;
        IntentOrigins = Intents.Origins.ToDictionary();
    }

    private KeyPair LoadKeys(bool isKnown)
    {
        string path = File(KeyName);
        if (System.IO.File.Exists(path))
        {
            return ReadKeys(path);
        }

        IsNew = !isKnown;
        return isKnown
            ? throw new StoreFaultException($"{path} is missing. {StorageAdvice.CopyFromBackup(path)}")
            : MakeKeys(path);
    }

    private string LoadToken()
    {
        string path = File(TokenName);
        try
        {
            if (System.IO.File.Exists(path) && System.IO.File.ReadAllText(path).Trim() is { Length: > 0 } known)
            {
                return known;
            }

            string token = RandomNumberGenerator.GetHexString(2 * TokenBytes, lowercase: true);
            DurableFile.Replace(path, Encoding.ASCII.GetBytes(token + "\n"), isPrivate: true);
            return token;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(fault, path);
        }
    }

    private static KeyPair ReadKeys(string path)
    {
        try
        {
            return KeyPair.Load(System.IO.File.ReadAllText(path));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(fault, path);
        }
        catch (Exception fault) when (fault is FormatFaultException or CryptographicException)
        {
            throw new StoreFaultException(
                $"{path} does not contain a valid key. {StorageAdvice.CopyFromBackup(path)}", fault);
        }

    }

    private static KeyPair MakeKeys(string path)
    {
        KeyPair keys = KeyPair.Create();
        DurableFile.Replace(path, Encoding.ASCII.GetBytes(keys.ExportPem()), isPrivate: true);
        return keys;
    }

    // Not only the number before and one: a disk that says it has flushed and has not may show an older number, and a
    // life under the number of another would be taken for that one and go on in its view, with nothing remembered.
    private long CountLife(long unixMs)
    {
        string path = File(IncarnationName);
        try
        {
            long before = 0;
            if (System.IO.File.Exists(path)
                && !long.TryParse(System.IO.File.ReadAllText(path), NumberStyles.None, CultureInfo.InvariantCulture,
                    out before))
            {
                throw new StoreFaultException(
                    $"{path} does not hold a number. {StorageAdvice.MoveFile}. Nothing is lost: the next number "
                        + "comes from this machine's clock, which must be correct.");
            }

            long now = Math.Max(checked(before + 1), unixMs);
            DurableFile.Replace(path, Encoding.ASCII.GetBytes(now.ToString(CultureInfo.InvariantCulture)));
            return now;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(fault, path);
        }
    }
}
