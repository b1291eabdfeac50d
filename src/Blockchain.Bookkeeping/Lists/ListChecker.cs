using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>What the file and the ledger say about one row, apart from the other rows.</summary>
public readonly record struct RowFacts(int Line, string Key)
{
    /// <summary>Its account and amount.</summary>
    public (int From, int To, Money Amount) Terms { get; init; }

    /// <summary>Why the row names a wrong account. It applies even to a row that the ledger already has.</summary>
    public string? AccountError { get; init; }

    /// <summary>Whether the ledger already has the row. The members below then do not apply.</summary>
    public bool IsRepeat { get; init; }

    public string? Error { get; init; }

    public string? Question { get; init; }

    public string? Note { get; init; }

    /// <summary>Says which key in the ledger this one resembles, although that booked something else.</summary>
    public string? KeyNote { get; init; }
}

/// <summary>The result of checking a row.</summary>
public enum RowResult
{
    New,
    Repeated,
    Invalid,
}

/// <summary>Decides each row of a list of payments, collections or deposits, and collects the messages.</summary>
/// <param name="formOf">Gives equal results for keys that resemble each other.</param>
/// <param name="allowSimilar">Whether such keys are meant to differ.</param>
public sealed class ListChecker(Func<string, string> formOf, bool allowSimilar, ListTerms terms)
{
    private readonly Dictionary<string, (int Line, string Key)> _visible = [];
    private readonly Dictionary<string, int> _similar = [];
    private readonly Dictionary<(string, (int, int, Money)), int> _twins = [];

    public List<(int Line, string Text)> Errors { get; } = [];

    /// <summary>About how the whole list is read.</summary>
    public List<(int Line, string Text)> Questions { get; } = [];

    public List<(int Line, string Text)> Notes { get; } = [];

    public RowResult Check(in RowFacts row)
    {
        string? repeated = FindRepeatedKey(row);
        (string? twin, string? resembled) = FindSimilarKey(row);
        if ((row.AccountError ?? repeated ?? (row.IsRepeat ? null : row.Error ?? twin)) is { } error)
        {
            Errors.Add((row.Line, error));
            return RowResult.Invalid;
        }

        if (row.IsRepeat)
        {
            return RowResult.Repeated;
        }

        Add(Questions, row.Line, row.Question);
        Add(Notes, row.Line, row.Note);
        Add(Notes, row.Line, row.KeyNote ?? resembled);
        return RowResult.New;
    }

    private static void Add(List<(int, string)> findings, int line, string? text)
    {
        if (text is not null)
        {
            findings.Add((line, text));
        }
    }

    private string? FindRepeatedKey(in RowFacts row)
    {
        string form = KeyForms.Visible(row.Key);
        if (_visible.TryAdd(form, (row.Line, row.Key)))
        {
            return null;
        }

        (int line, string key) = _visible[form];
        if (key == row.Key)
        {
            return $"the key {key} repeats that of line {line}.";
        }

        return row.IsRepeat
            ? null
            : $"the key '{row.Key}' repeats that of line {line}, apart from invisible or lookalike characters.";
    }

    private (string? Error, string? Note) FindSimilarKey(in RowFacts row)
    {
        string form = formOf(row.Key);
        bool isTwin = !_twins.TryAdd((form, row.Terms), row.Line);
        if (allowSimilar || _similar.TryAdd(form, row.Line))
        {
            return default;
        }

        return isTwin
            ? ($"the key '{row.Key}' resembles that of line {_twins[(form, row.Terms)]}, which has the same account "
                + $"and amount. Remove one row, or {terms.AllowSimilar} to book both.", null)
            : (null, $"the key '{row.Key}' resembles that of line {_similar[form]}, but counts as a different key.");
    }
}
