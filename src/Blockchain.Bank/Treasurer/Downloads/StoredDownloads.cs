using Blockchain.Bank.Treasurer.Sheets;

namespace Blockchain.Bank.Treasurer.Downloads;

/// <summary>The content of downloads.json.</summary>
/// <param name="Layouts">The latest first.</param>
/// <param name="Decisions">In the order of each row's first one.</param>
/// <param name="Revision">Counts the changes of the decisions.</param>
internal sealed record StoredDownloads(
    int Version, StoredLayout[] Layouts, StoredChoices Choices, Decision[]? Decisions = null,
    FirstDay[]? FirstDays = null, int Revision = 0);

internal sealed record StoredLayout(string Headings, ColumnChoices Choices);

/// <param name="Payers">See <see cref="Downloads.Payers"/>.</param>
/// <param name="Rows">The decisions of format 1: an account, by <see cref="DownloadLine.FormerId"/>.</param>
internal sealed record StoredChoices(Dictionary<string, string> Payers, Dictionary<string, string> Rows);
