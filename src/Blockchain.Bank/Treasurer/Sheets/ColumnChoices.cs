namespace Blockchain.Bank.Treasurer.Sheets;

/// <summary>The format of a file, as the treasurer has given it. The first members are in the terms of
/// <see cref="Infrastructure.Http.ListOptions"/>, and the others are for downloads. Null leaves a choice to the
/// file.</summary>
/// <param name="Outgoing">The heading of a separate column for outgoing amounts.</param>
/// <param name="ByPosition">Whether the file has no heading row.</param>
internal sealed record ColumnChoices(
    string[] Columns, string[] Where, string[] Ignore, string? DateOrder, string? Outgoing, bool ByPosition)
{
    public static ColumnChoices None { get; } = new([], [], [], null, null, false);

    /// <summary>The value that marks money in. The other rows are money out if they have <see cref="OutSign"/>.
    /// </summary>
    public ColumnValue? Credit { get; init; }

    /// <summary>"+" or "-": the sign that money out has in its column.</summary>
    public string? OutSign { get; init; }

    /// <summary>"." or ",".</summary>
    public string? DecimalMark { get; init; }

    public string? Delimiter { get; init; }

    public int? HeadingLine { get; init; }
}

internal sealed record ColumnValue(string Heading, string Value);
