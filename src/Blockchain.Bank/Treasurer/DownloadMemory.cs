using System.Text.Json;
using Blockchain.Bank.Treasurer.Downloads;
using Blockchain.Bank.Treasurer.Sheets;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Treasurer;

/// <summary>The formats, payers and decisions of the treasurer. Payers, such as IBANs, are private, so they are kept
/// here and never in the ledger. Use it for one request at a time.</summary>
internal sealed class DownloadMemory(string path)
{
    private const int Format = 2;
    private const int MaxLayouts = 20;
    private const int MaxDecisions = 50_000;
    private const int MaxBytes = 16 << 20;

    /// <exception cref="IntegrityException">The file is damaged.</exception>
    public static DownloadMemory Load(string folder)
    {
        DownloadMemory memory = new(Path.Combine(folder, DataFolders.Downloads));
        memory.Read();
        return memory;
    }

    // Read for each use, because a restore may bring the file back while the page runs.
    public StoredDownloads Read()
    {
        try
        {
            return File.Exists(path)
                ? VersionedJson.Parse(File.ReadAllText(path), PageJson.Default.StoredDownloads, 1, Format, path)
                : new StoredDownloads(Format, [], new StoredChoices([], []));
        }
        catch (IntegrityException damage)
        {
            throw new IntegrityException(
                -1, $"{damage.Message}. Move it aside; the treasurer then chooses the columns and payers again.");
        }
    }

    /// <summary>Reads a download in the format that was chosen for the same headings, or else as it seems to be.
    /// </summary>
    public UploadedSheet Recognize(string text) =>
        (from layout in Read().Layouts
         from choices in new[] { layout.Choices, layout.Choices with { HeadingLine = null } }.Distinct()
         let sheet = TryRead(text, choices)
         where sheet is { IsReadable: true } && sheet.Headings == layout.Headings
         select sheet).FirstOrDefault() ?? UploadedSheet.Propose(text);

    public void Remember(string headings, ColumnChoices choices)
    {
        StoredDownloads stored = Read();
        IEnumerable<StoredLayout> others = stored.Layouts.Where(layout => layout.Headings != headings);
        Save(stored with { Layouts = [new(headings, choices), .. others.Take(MaxLayouts - 1)] });
    }

    /// <summary>The oldest decisions make room for new ones.</summary>
    /// <exception cref="ApiException">A change is malformed, or there are too many.</exception>
    public void Remember(MemoryChanges changes)
    {
        (Dictionary<string, string?> payers, Decision[] decisions) = (changes.Payers ?? [], changes.Decisions ?? []);
        if (!payers.Values.All(each => each is null or Payers.Ask || ClientName.IsValid(each))
            || payers.Keys.Any(payer => payer.Length > CsvRecords.MaxCellLength) || !decisions.All(IsValid))
        {
            throw AdminLink.Refuse("choose members from the list, and give each a positive amount.");
        }

        StoredDownloads stored = Read();
        HashSet<string> changed = [.. payers.Keys.Select(Payers.FormOf)];
        IEnumerable<(string, string)> accounts = stored.Choices.Payers
            .Where(each => !changed.Contains(Payers.FormOf(each.Key))).Select(each => (each.Key, each.Value))
            .Concat(payers.Where(each => each is { Key: not "", Value: not null }).Select(e => (e.Key, e.Value!)));
        IEnumerable<Decision> kept = (stored.Decisions ?? []).Concat(decisions).GroupBy(each => each.Id)
            .Select(versions => versions.Last()).TakeLast(MaxDecisions);
        IEnumerable<FirstDay> days = new[] { changes.FirstDay }.OfType<FirstDay>().Concat(stored.FirstDays ?? []);
        Save(stored with
        {
            Choices = stored.Choices with { Payers = accounts.ToDictionary() },
            Decisions = [.. kept],
            Revision = stored.Revision + (decisions is [] ? 0 : 1),
            FirstDays = [.. days.DistinctBy(each => each.Imported)],
        });
    }

    private static UploadedSheet? TryRead(string text, ColumnChoices choices)
    {
        try
        {
            return new UploadedSheet(text, ListLayout.Deposits, choices);
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }

    private static bool IsValid(Decision? decision) => decision is not null
        && new[] { decision.Ties, decision.Returns, decision.Seen }.All(ids => ids?.Contains(null) != true)
        && (decision.Shares ?? []).All(share => share is { Amount: > 0 and <= Limits.AmountMinor / 100 }
            && share.Amount % 0.01m == 0 && (share.Account is Payers.LeftOut || ClientName.IsValid(share.Account)));

    private void Save(StoredDownloads next)
    {
        byte[] json =
            JsonSerializer.SerializeToUtf8Bytes(next with { Version = Format }, PageJson.Default.StoredDownloads);
        if (json.Length > MaxBytes)
        {
            throw AdminLink.Refuse("the page cannot remember so much. Forget some payers, or ask your operator.");
        }

        // The bank takes a backup after each change.
        if (!File.Exists(path) || !File.ReadAllBytes(path).AsSpan().SequenceEqual(json))
        {
            DurableFile.Replace(path, json, isPrivate: true);
        }
    }
}
