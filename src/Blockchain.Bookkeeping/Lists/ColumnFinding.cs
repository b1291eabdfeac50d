namespace Blockchain.Bookkeeping.Lists;

/// <summary>Something that the user should know or decide about an unused column.</summary>
/// <param name="Choices">The ways to answer it.</param>
public sealed record ColumnFinding(string Text, ColumnChoice[] Choices)
{
    /// <summary>Every answer, because a single example would choose who gets money.</summary>
    public string Advice => string.Join(
        "; ",
        from choice in Choices
        group string.Join<ListOption>(' ', choice.Options) by choice.Purpose into alike
        select $"{alike.Key}: {string.Join(" or ", alike)}");

    public override string ToString() => $"{Text}; {Advice}";
}

/// <summary>An answer to a <see cref="ColumnFinding"/>, and the options that give it.</summary>
public sealed record ColumnChoice(string Purpose, params ListOption[] Options)
{
    public static ColumnChoice Use(string purpose, string role, string column) =>
        new(purpose, new ListOption(ListSyntax.Column, $"{role}={column}"));

    public static ColumnChoice Ignore(string purpose, string column) =>
        new(purpose, new ListOption(ListSyntax.Ignore, column));

    public override string ToString() => $"{Purpose}: {string.Join<ListOption>(' ', Options)}";
}
