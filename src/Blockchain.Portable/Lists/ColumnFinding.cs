namespace Blockchain.Host.Csv;

/// <summary>Something that the user should know or decide about an unused column.</summary>
/// <param name="Choices">The ways to answer it.</param>
internal sealed record ColumnFinding(string Text, ColumnChoice[] Choices)
{
    /// <summary>One example of each kind of answer.</summary>
    public string Advice => string.Join("; ", Choices.DistinctBy(choice => choice.Purpose));

    public override string ToString() => $"{Text}; {Advice}";
}

/// <summary>An answer to a <see cref="ColumnFinding"/>, and the options that give it.</summary>
internal sealed record ColumnChoice(string Purpose, params ListOption[] Options)
{
    public static ColumnChoice Use(string purpose, string role, string heading) =>
        new(purpose, new ListOption(ListSyntax.Column, $"{role}={heading}"));

    public static ColumnChoice Ignore(string purpose, string heading) =>
        new(purpose, new ListOption(ListSyntax.Ignore, heading));

    public override string ToString() => $"{Purpose}: {string.Join<ListOption>(' ', Options)}";
}
