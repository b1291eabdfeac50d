using System.Text.RegularExpressions;
using Blockchain.Bank.Postgres;
using Blockchain.Bank.Store;
using Blockchain.Client.Receipts;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Commands.Json;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Open.Applications.Chains;

namespace Blockchain.Cli.Ledgers;

/// <summary>Finds what a user means by a source.</summary>
public static partial class LedgerSources
{
    private const string Database = "ledger.db";
    private const string Chain = "chain.log";
    private const string Identity = "identity.json";

    /// <summary>The ledgers that a text names: one, or all of a data folder.</summary>
    /// <param name="text">A folder, the name of a client, "bank", an address, or a server of PostgreSQL.</param>
    /// <exception cref="CliException">It names nothing.</exception>
    public static IReadOnlyList<LedgerSource> Find(string text, DataFolders folders)
    {
        if (PostgresAddress.IsMeant(text))
        {
            PostgresAddress address = Server(text);
            return [new StoredLedgerSource(address.ToString(), () => PostgresLedger.Open(address), static () => null)];
        }

        if (text.Contains("://", StringComparison.Ordinal))
        {
            return [Address(text, folders)];
        }

        if (FromFolder(text, text) is { Count: > 0 } named)
        {
            WarnIfHiding(text, folders);
            return named;
        }

        bool isName = ClientName.IsValid(text) && !Path.IsPathRooted(text);
        if (isName && FromFolder(text, Path.Combine(folders.Clients, text)) is { Count: > 0 } client)
        {
            return client;
        }

        if (isName && FromFolder(text, Path.Combine(folders.Nodes, text)) is { Count: > 0 } node)
        {
            return node;
        }

        if (text == "bank" && FromFolder(text, folders.Bank) is { Count: > 0 } bank)
        {
            return bank;
        }

        if (HostAndPort().IsMatch(text))
        {
            return [Address(text, folders)];
        }

        if (text == ExportFile.StandardInput || File.Exists(text))
        {
            return [FromFile(text)];
        }

        throw new CliException(
            ExitCode.Usage,
            Directory.Exists(text)
                ? $"{text} holds no ledger. Specify a folder that contains {Database}, {Chain} or node.db, or its "
                    + "parent data folder. In the folder of 'bank --backup', specify latest."
                : $"there is no file, folder, client, node or address '{text}'. Clients are looked for in "
                    + $"{folders.Clients}.");
    }

    /// <summary>A ledger in PostgreSQL.</summary>
    /// <exception cref="CliException">The text is wrong; it is not repeated, since it may hold a password.</exception>
    public static PostgresAddress Server(string text)
    {
        try
        {
            PostgresAddress address = PostgresAddress.Parse(text);
            WarnIfInsecure(address);
            return address;
        }
        catch (FormatException fault)
        {
            throw new CliException(ExitCode.Usage, $"invalid connection string: {fault.Message}.", fault);
        }
    }

    /// <summary>Prints the address's warning, if it has one.</summary>
    internal static void WarnIfInsecure(PostgresAddress? address)
    {
        if (address?.Warning is { } warning)
        {
            Console.Error.WriteLine($"warning: {warning}");
        }
    }

    /// <summary>The one ledger that a text names.</summary>
    /// <exception cref="CliException">It names none, or several.</exception>
    public static LedgerSource FindOne(string text, DataFolders folders) => Find(text, folders) switch
    {
        [var one] => one,
        var several => throw new CliException(
            ExitCode.Usage,
            $"{text} holds {several.Count} ledgers. Specify one: "
                + $"{string.Join(", ", several.Select(each => each.Title))}."),
    };

    // A folder in the working directory takes precedence over a name in the data folder, even with --data.
    private static void WarnIfHiding(string text, DataFolders folders)
    {
        string[] places = [Path.Combine(folders.Clients, text), Path.Combine(folders.Nodes, text)];
        string read = Path.GetFullPath(text);
        if (ClientName.IsValid(text)
            && Array.Find(text == "bank" ? [.. places, folders.Bank] : places, Directory.Exists) is { } hidden
            && hidden != read)
        {
            Console.Error.WriteLine($"warning: reading the folder {read}. To read {hidden}, give its full path.");
        }
    }

    private static LedgerSource FromFile(string path)
    {
        if (path != ExportFile.StandardInput && SavedZip.Open(path) is { } zip)
        {
            return FromZip(path, zip);
        }

        ExportFile file = new(path);
        byte[] first = file.Peek();
        if (file.IsOfAnotherKind)
        {
            file.Dispose();
            throw new CliException(
                ExitCode.Usage,
                $"{path} is not an export, a receipt or a ZIP file from the account page. For {Database} or {Chain}, "
                    + "name its folder.");
        }

        return JsonValues.Has(first, "kind", Receipt.Kind) ? new ReceiptSource(path, file)
            : JsonValues.Has(first, "header") ? new NodeSource(path, ChainSource.From(file), file)
            : new ExportSource(path, file);
    }

    private static LedgerSource FromZip(string path, SavedZip zip)
    {
        if (zip.EarlierChains > 0)
        {
            Console.Error.WriteLine(
                $"note: {path} also holds {VerificationText.Plural(zip.EarlierChains, "earlier chain")}. To read one, "
                    + "unpack the file and name that folder.");
        }

        return zip.IsBackup
            ? new BackupSource(path, zip.Folder)
            : new ClientFolderSource(path, zip.Folder);
    }

    private static UrlSource Address(string text, DataFolders folders)
    {
        string shown = Secrets.HideInValue(text.Split('#')[0]);
        try
        {
            return new UrlSource(shown, Texts.Url(text), folders);
        }
        catch (FormatException fault)
        {
            throw new CliException(ExitCode.Usage, $"'{shown}': {fault.Message}.", fault);
        }
    }

    private static List<LedgerSource> FromFolder(string title, string folder)
    {
        if (BackupSource.IsOne(folder))
        {
            // A running bank may move the link to its newest backup meanwhile.
            FileSystemInfo? target = Directory.ResolveLinkTarget(
                Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder)), returnFinalTarget: true);
            return [new BackupSource(title, target?.FullName ?? folder)];
        }

        if (IsBank(folder))
        {
            return [StoredLedgerSource.Of(title, new LedgerFolder(folder))];
        }

        if (File.Exists(Path.Combine(folder, Chain)) || File.Exists(Path.Combine(folder, Identity)))
        {
            return [new ClientFolderSource(title, folder)];
        }

        if (ChainSource.In(folder) is { } stopped)
        {
            return [new NodeSource(title, stopped)];
        }

        DataFolders data = new(folder);
        List<LedgerSource> all = [];
        if (IsBank(data.Bank))
        {
            all.AddRange(FromFolder(data.Bank, data.Bank));
        }

        if (Directory.Exists(data.Clients))
        {
            all.AddRange(Directory.GetDirectories(data.Clients)
                .Where(client => File.Exists(Path.Combine(client, Chain)))
                .Order(StringComparer.Ordinal)
                .Select(client => new ClientFolderSource(client, client)));
        }

        // A chain has nothing in common with a ledger that it could be compared with.
        if (all.Count == 0 && Directory.Exists(data.Nodes))
        {
            all.AddRange(Directory.GetDirectories(data.Nodes).Order(StringComparer.Ordinal)
                .Select(node => (Path: node, Chain: ChainSource.In(node))).Where(node => node.Chain is not null)
                .Select(node => new NodeSource(node.Path, node.Chain!)));
        }

        return all;
    }

    // A key without its database is a bank that lost its ledger: `verify` says so.
    private static bool IsBank(string folder) =>
        new LedgerFolder(folder) is var bank && new[] { bank.Database, bank.Key, bank.RestoreMarker }.Any(File.Exists);

    [GeneratedRegex(@"^(localhost|[\w.\-]+|\[[0-9a-fA-F:]+\]):\d{1,5}$", RegexOptions.CultureInvariant)]
    private static partial Regex HostAndPort();
}
