using System.Text.Json;
using Blockchain.Commands.Settings;
using Blockchain.Host.Csv;
using Blockchain.Host.Files;
using Blockchain.Host.Http;

namespace Blockchain.Cli.Treasurer;

/// <summary>The columns and payers that the treasurer has chosen. Payers, such as IBANs, are private, so they are kept
/// here and never in the ledger. Use it for one request at a time.</summary>
internal sealed class DownloadMemory(string path)
{
    private const int Format = 1;
    private const int MaxLayouts = 20;

    // They go to the bank with each download, within its limit for a request.
    private const int MaxChoiceCharacters = 1_000_000;

    public RowChoices Choices => Read().Choices;

    /// <exception cref="IntegrityException">The file is damaged.</exception>
    public static DownloadMemory Load(string folder)
    {
        DownloadMemory memory = new(Path.Combine(folder, DataFolders.Downloads));
        memory.Read();
        return memory;
    }

    /// <summary>Reads a download with the columns that were chosen for the same headings, or else with none.</summary>
    public UploadedSheet Recognize(string text) =>
        (from layout in Read().Layouts
         let sheet = new UploadedSheet(text, ListLayout.Deposits, layout.Choices)
         where sheet.IsReadable && sheet.Headings == layout.Headings
         select sheet).FirstOrDefault() ?? new UploadedSheet(text, ListLayout.Deposits, ColumnChoices.None);

    public void Remember(UploadedSheet sheet)
    {
        StoredDownloads stored = Read();
        IEnumerable<StoredLayout> others = stored.Layouts.Where(layout => layout.Headings != sheet.Headings);
        Save(stored with { Layouts = [new(sheet.Headings, sheet.Choices), .. others.Take(MaxLayouts - 1)] });
    }

    /// <summary>Rows without a payer have nothing in common, so each needs a choice of its own.</summary>
    /// <exception cref="ApiException">There are too many.</exception>
    public void Remember(RowChoices chosen)
    {
        StoredDownloads stored = Read();
        RowChoices all = new(Merge(chosen.Payers, stored.Choices.Payers), Merge(chosen.Rows, stored.Choices.Rows));
        if (all.Payers.Concat(all.Rows).Sum(each => each.Key.Length + each.Value.Length) > MaxChoiceCharacters)
        {
            throw AdminLink.Refuse(
                "the page cannot remember so many payers. Check the Payer column, or ask your operator.");
        }

        Save(stored with { Choices = all });
    }

    private static Dictionary<string, string> Merge(
        Dictionary<string, string> newer, Dictionary<string, string> older) =>
        newer.Concat(older).Where(each => each is { Key: not "", Value: not null }).DistinctBy(each => each.Key)
            .ToDictionary();

    // Read for each use, because a restore may bring the file back while the page runs.
    private StoredDownloads Read()
    {
        try
        {
            return File.Exists(path)
                ? VersionedJson.Parse(File.ReadAllText(path), PageJson.Default.StoredDownloads, Format, path)
                : new StoredDownloads(Format, [], new RowChoices([], []));
        }
        catch (IntegrityException damage)
        {
            throw new IntegrityException(
                -1, $"{damage.Message}. Move it aside; the treasurer then chooses the columns and payers again.");
        }
    }

    private void Save(StoredDownloads next) => DurableFile.Replace(
        path, JsonSerializer.SerializeToUtf8Bytes(next, PageJson.Default.StoredDownloads), isPrivate: true);
}

/// <param name="Layouts">The latest first.</param>
internal sealed record StoredDownloads(int Version, StoredLayout[] Layouts, RowChoices Choices);

internal sealed record StoredLayout(string Headings, ColumnChoices Choices);
