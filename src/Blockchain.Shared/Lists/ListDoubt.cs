namespace Blockchain.Host.Csv;

/// <summary>A doubt about a list. See <see cref="Terminal.QuestionPolicy"/>.</summary>
internal sealed record ListDoubt(int Line, string Text)
{
    /// <summary>The lines that <c>admin deposit --strict</c> holds; empty if the doubt is about the whole list.
    /// </summary>
    public int[] Rows { get; init; } = [];

    /// <summary>For the treasurer's page: the line that may return the payment; null for another kind of doubt.
    /// </summary>
    public int? Return { get; init; }

    /// <summary>Whether <c>client -c</c> at a terminal asks about it too, as it does about a warning.</summary>
    public bool AsksScripts { get; init; }

    public (int Line, string Text) Message => (Line, Text);
}
