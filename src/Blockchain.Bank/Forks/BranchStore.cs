using System.Text;
using Blockchain.Bank.Postgres;
using Blockchain.Bank.Store;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Bank.Forks;

/// <summary>Keeps the longest reported branch of each fork as evidence: in the bank's folder, and beside a ledger in
/// PostgreSQL, where a standby finds it after a failover.</summary>
public sealed class BranchStore(LedgerFolder folder, ILedgerStore store)
{
    private readonly string _folder = Path.Combine(folder.Path, "forks");
    private readonly PostgresForkTable? _table = (store as PostgresLedgerStore)?.Forks;
    private readonly Lock _gate = new();

    /// <summary>Where the operator finds a stored branch.</summary>
    public string LocationOf(Branch branch) =>
        _table is null || HasFile(branch) ? PathOf(branch) : _table.LocationOf(NameOf(branch));

    /// <exception cref="StoreFaultException">It cannot be written.</exception>
    public void Keep(Branch branch)
    {
        lock (_gate)
        {
            try
            {
                KeepRow(branch);
            }
            finally
            {
                KeepFile(branch);
            }
        }
    }

    /// <summary>Adds the files that PostgreSQL lacks: those that were only ever stored in the folder.</summary>
    /// <exception cref="StoreFaultException">One cannot be written.</exception>
    public void ShareFiles()
    {
        lock (_gate)
        {
            Array.ForEach(_table is null ? [] : ReadFiles(), KeepRow);
        }
    }

    public Branch[] ReadAll()
    {
        lock (_gate)
        {
            return
            [
                .. ReadFiles().Concat(ReadRows()).OrderBy(NameOf, StringComparer.Ordinal).ThenByDescending(Extent)
                    .DistinctBy(NameOf),
            ];
        }
    }

    private static string NameOf(Branch branch) => $"{branch.First.Index}-{branch.First.Hash.ToString()[..16]}";

    private static (int, int) Extent(Branch branch) => (branch.Blocks.Length, branch.Uncovered.Length);

    private static bool Covers(Branch kept, Branch branch) =>
        kept.First == branch.First && Extent(kept).CompareTo(Extent(branch)) >= 0;

    private static Branch? ReadFile(string path)
    {
        try
        {
            return StoredBranch.Read(File.ReadAllText(path));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private string PathOf(Branch branch) => Path.Combine(_folder, $"{NameOf(branch)}.json");

    private bool HasFile(Branch branch) => ReadFile(PathOf(branch)) is { } kept && Covers(kept, branch);

    private Branch[] ReadFiles() =>
        Directory.Exists(_folder) ? [.. Directory.GetFiles(_folder, "*.json").Select(ReadFile).OfType<Branch>()] : [];

    private IEnumerable<Branch> ReadRows() => _table?.ReadAll().Select(StoredBranch.Read).OfType<Branch>() ?? [];

    private void KeepRow(Branch branch)
    {
        if (!ReadRows().Any(kept => Covers(kept, branch)))
        {
            _table?.Write(NameOf(branch), StoredBranch.Serialize(branch));
        }
    }

    private void KeepFile(Branch branch)
    {
        if (HasFile(branch))
        {
            return;
        }

        byte[] bytes = Encoding.UTF8.GetBytes(StoredBranch.Serialize(branch));
        try
        {
            FolderOwner.CreateFolder(_folder);
            DurableFile.Replace(PathOf(branch), bytes, isPrivate: true);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(fault, _folder);
        }
    }
}
