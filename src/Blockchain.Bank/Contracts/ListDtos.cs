using System.Text.Json.Serialization;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Contracts;

/// <summary>A list of members to import. Unknown members are refused, so that a misspelled <c>dryRun</c> imports
/// nothing.</summary>
/// <param name="File">The bytes of a CSV file; base64 in JSON.</param>
/// <param name="Confirm">Whether to go ahead despite questions about the list.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ImportBody(byte[] File, bool DryRun = false, bool Confirm = false)
{
    /// <summary>What the columns mean; null if the headings say so.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ListOptions? Options { get; init; }
}

/// <summary>The plan or the result of an import.</summary>
/// <param name="Total">The sum of the opening balances of all rows.</param>
/// <param name="Notes">Which parts of the file were ignored.</param>
/// <param name="Warnings">The questions about the whole list, which need confirmation.</param>
/// <param name="Invitations">The folder that holds the invitations, on the bank's machine; null in a dry run.</param>
public sealed record ImportDto(
    bool DryRun, ImportRowDto[] Rows, string Total, string[] Notes, string[] Warnings, string? Invitations)
{
    /// <summary>Lines about unused columns that divide the rows into groups.</summary>
    public string[] Remarks { get; init; } = [];

    /// <summary>The folder that holds the invitations as links for browsers; null if none were written.</summary>
    public string? Links { get; init; }
}

/// <summary>One member of an import, with the terms in the file.</summary>
/// <param name="Status">READY in a dry run, IMPORTED, or IMPORTED_BEFORE.</param>
/// <param name="Collector">Who may collect the allowance; null for none.</param>
/// <param name="Managed">False once the account is claimed or closed, so that it has no invitation.</param>
public sealed record ImportRowDto(
    int Line, int Id, string Name, string DisplayName, string Balance, string CreditLimit, int Threshold,
    string[] Guardians, string? Collector, string? Allowance, string Status, bool Managed);

/// <summary>A list of deposits to check.</summary>
/// <param name="File">The bytes of a CSV file; base64 in JSON.</param>
/// <param name="Date">The value date of rows that have none.</param>
/// <param name="AllowSimilar">Whether rows and keys that resemble earlier ones are meant as new.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record DepositListBody(byte[] File, string? Date = null, bool AllowSimilar = false)
{
    /// <summary>What the columns mean; null if the headings say so.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ListOptions? Options { get; init; }

    /// <summary>Whether to hold a row that resembles an earlier deposit; true if omitted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Strict { get; init; }

    /// <summary>The lines to deposit although they would be held, or resemble those of another list.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int[]? Accepted { get; init; }

    /// <summary>What all balances must add up to afterward; omitted for no check.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ExpectTotal { get; init; }

    /// <summary>The first day whose money the opening balances do not include, as YYYY-MM-DD. If omitted, a row is held
    /// unless it is dated after their import.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? FirstDay { get; init; }
}

/// <summary>A list of deposits that has no errors; the members are those of <see cref="ImportDto"/>.</summary>
public sealed record DepositListDto(bool DryRun, DepositRowDto[] Rows, string Total, string[] Notes, string[] Warnings)
{
    /// <summary>Lines about unused columns that divide the rows into groups.</summary>
    public string[] Remarks { get; init; } = [];

    /// <summary>How many deposits the ledger had when the list was checked.</summary>
    public int DepositCount { get; init; }
}

/// <summary>One deposit of a list.</summary>
/// <param name="Status">READY in a dry run, SUCCESS, DEPOSITED_BEFORE or HELD.</param>
public sealed record DepositRowDto(
    int Line, int Id, string Name, string Amount, string Key, string Memo, string? Date, string Status, long? Block)
{
    /// <summary>Why it is held; omitted for any other status.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Reason { get; init; }
}

/// <summary>Deposits to book in order.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record DepositBatchBody(DepositBody[] Deposits)
{
    /// <summary>How many deposits the caller knows of. If the ledger has another number, the batch is refused, because
    /// its rows were not compared with all of them. Omitted for no check.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? DepositCount { get; init; }
}

/// <summary>The results of the first deposits of a batch, at least one. The others must be sent again.</summary>
/// <param name="Results">Each has its account's balance after all of them.</param>
public sealed record DepositBatchDto(BookingDto[] Results);

/// <summary>The states of the rows of an operator's list.</summary>
public static class RowStates
{
    /// <summary>It is valid, and not booked yet.</summary>
    public const string Ready = "READY";

    /// <summary>This command deposited it.</summary>
    public const string Success = "SUCCESS";

    /// <summary>An earlier command deposited it.</summary>
    public const string DepositedBefore = "DEPOSITED_BEFORE";

    /// <summary>It is not deposited now, because an earlier command may have deposited it.</summary>
    public const string Held = "HELD";

    /// <summary>This command imported it.</summary>
    public const string Imported = "IMPORTED";

    /// <summary>An earlier command imported it, on the same terms.</summary>
    public const string ImportedBefore = "IMPORTED_BEFORE";
}
