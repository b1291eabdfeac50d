using System.Text.Json;
using Blockchain.Host.Csv;
using Blockchain.Host.Files;

namespace Blockchain.Cli.Treasurer;

/// <summary>The columns and payers that the treasurer has chosen. Payers, such as IBANs, are private, so they are kept
/// here and never in the ledger. Use it for one request at a time.</summary>
internal sealed class DownloadMemory(string path, StoredDownloads stored)
{
    private const int Format = 1;
    private const int MaxLayouts = 20;

    /// <summary>The account of each payer.</summary>
    public Dictionary<string, string> Payers => stored.Payers;

    /// <exception cref="IntegrityException">The file is damaged.</exception>
    public static DownloadMemory Load(string folder)
    {
        string path = Path.Combine(folder, "downloads.json");
        try
        {
            return new DownloadMemory(path, File.Exists(path)
                ? VersionedJson.Parse(File.ReadAllText(path), PageJson.Default.StoredDownloads, Format, path)
                : new StoredDownloads(Format, [], []));
        }
        catch (IntegrityException damage)
        {
            throw new IntegrityException(
                -1, $"{damage.Message}. Move it aside; the treasurer then chooses the columns and payers again.");
        }
    }

    /// <summary>Reads a download with the columns that were chosen for the same headings, or else with none.</summary>
    public UploadedSheet Recognize(string text) =>
        (from layout in stored.Layouts
         let sheet = new UploadedSheet(text, ListLayout.Deposits, layout.Choices)
         where sheet.IsReadable && sheet.Headings == layout.Headings
         select sheet).FirstOrDefault() ?? new UploadedSheet(text, ListLayout.Deposits, ColumnChoices.None);

    public void Remember(UploadedSheet sheet)
    {
        IEnumerable<StoredLayout> others = stored.Layouts.Where(layout => layout.Headings != sheet.Headings);
        Save(stored with { Layouts = [new(sheet.Headings, sheet.Choices), .. others.Take(MaxLayouts - 1)] });
    }

    /// <summary>Rows without a payer have nothing in common, so a choice for them is not kept.</summary>
    public void Remember(Dictionary<string, string> payers)
    {
        if (payers.Count > 0)
        {
            Save(stored with
            {
                Payers = payers.Concat(stored.Payers).Where(each => each is { Key: not "", Value: not null })
                    .DistinctBy(each => each.Key).ToDictionary(),
            });
        }
    }

    private void Save(StoredDownloads next)
    {
        DurableFile.Replace(
            path, JsonSerializer.SerializeToUtf8Bytes(next, PageJson.Default.StoredDownloads), isPrivate: true);
        stored = next;
    }
}

/// <param name="Layouts">The latest first.</param>
internal sealed record StoredDownloads(int Version, StoredLayout[] Layouts, Dictionary<string, string> Payers);

internal sealed record StoredLayout(string Headings, ColumnChoices Choices);
