using System.Text.RegularExpressions;

namespace Blockchain.Infrastructure.Text;

/// <summary>A word of a command, without and with its quotes.</summary>
public readonly record struct CommandWord(string Text, string Raw)
{
    /// <summary>Whether the whole word is in quotes.</summary>
    public bool IsQuoted => Raw is ['"' or '\'', ..] && Raw != Text;
}

/// <summary>Separates a command's options from its other words. Whatever looks like an option and is not one is an
/// error, because a mistyped <c>--key</c> that became memo text would let a retry pay twice.</summary>
public sealed partial class Arguments
{
    public const string Memo = "--memo";

    private static readonly ParseFault SplitMemo = new($"give the whole memo once, in quotes: {Memo} \"TEXT\".");
    private readonly Dictionary<string, string> _options = [];
    private readonly List<CommandWord> _values = [];
    private readonly bool _endsInBackslash;

    /// <param name="valued">Options that take a value, as the next word or after <c>=</c>.</param>
    /// <param name="flags">Options that take none.</param>
    public Arguments(string command, CommandWords words, string[] valued, string[] flags)
    {
        _endsInBackslash = words.Raw is [.., [.., '\\']];
        Queue<CommandWord> rest = new(words.Words.Zip(words.Raw, (text, raw) => new CommandWord(text, raw)));
        while (Fault is null && rest.TryDequeue(out CommandWord word))
        {
            string[] parts = word.Text.Split('=', 2);
            string name = parts[0].ToLowerInvariant();
            if (parts.Length == 1 && flags.Contains(name))
            {
                _options[name] = string.Empty;
            }
            else if (name == Memo && valued.Contains(name))
            {
                Fault = TakeMemo(word, parts.ElementAtOrDefault(1), rest);
            }
            else if (valued.Contains(name))
            {
                Fault = Take(name, parts.Length == 2 ? parts[1] : rest.TryDequeue(out var next) ? next.Text : "");
            }
            else
            {
                _values.Add(word);
            }
        }

        string? unknown = _values.Find(word => word.Text.StartsWith("--", StringComparison.Ordinal)).Text
            ?? FindOption(string.Join(' ', _values.Where(word => !word.IsQuoted).Select(word => word.Raw)));
        if (unknown is not null)
        {
            string known = string.Join(", ", valued.Union(flags).DefaultIfEmpty("none"));
            string remedy = valued.Contains(Memo) ? $"write {Memo}=\"TEXT\"" : "put the whole text in quotes";
            Fault ??= new ParseFault(
                $"{command} has no option {FieldText.Excerpt(unknown)}; it has {known}. If it is text, {remedy}.");
        }

        if (FindOption(words.Comment) is { } hidden)
        {
            Fault ??= new ParseFault(
                $"{command}: '{words.Comment[0]}' ends the command, so {FieldText.Excerpt(hidden)} would be ignored. "
                    + "Put the memo in quotes, or move the option before it.");
        }
    }

    /// <summary>What is wrong with the options; null if nothing is.</summary>
    public ParseFault? Fault { get; }

    /// <summary>The words that are not options.</summary>
    public IReadOnlyList<CommandWord> Values => _values;

    /// <summary>The value of an option; null if it was not given.</summary>
    public string? this[string option] => _options.GetValueOrDefault(option);

    /// <summary>Whether an option was given.</summary>
    public bool Has(string option) => _options.ContainsKey(option);

    /// <summary>The words from a position on, as a memo. Quotes around only a part of it belong to the text.</summary>
    public string TextFrom(int position) => _values.Count == position + 1
        ? _values[position].Text
        : string.Join(' ', _values.Skip(position).Select(word => word.Raw));

    /// <summary>Refuses a whole amount that the next word might continue or scale, as in <c>1 200.00</c> and
    /// <c>50 cents</c>.</summary>
    public ParseFault? CheckAmountEnds(int position)
    {
        if (position + 1 >= _values.Count || _values[position + 1].IsQuoted
            || _values[position].Text.Contains('.'))
        {
            return null;
        }

        (string amount, string next) = (_values[position].Text, _values[position + 1].Text);
        string words = string.Join(' ', _values.Skip(position + 1).Take(2).Select(word => word.Raw));
        string? unit = ScaleWords.AtStart(words) ?? ScaleWords.BeforeCurrency(TextFrom(position + 1));
        if (unit is not null && FieldText.ParseAmount(amount, out _) is null)
        {
            return new ParseFault(
                $"the amount {FieldText.Excerpt($"{amount} {unit}")} is ambiguous. Write it as a plain number, "
                    + "such as 0.50 or 1200.00, or put the memo in quotes.");
        }

        return amount is [.., >= '0' and <= '9'] && AmountTail().IsMatch(next)
            ? new ParseFault(
                $"the amount {FieldText.Excerpt($"{amount} {next}")} is ambiguous. Write it without spaces, such as "
                    + "1200.00, or put the memo in quotes.")
            : null;
    }

    /// <summary>Why the words may not mean what they will be read as; null if they are clear.</summary>
    /// <param name="amountAt">The position of the amount; null for a command without a memo after one.</param>
    public string? FindDoubt(int? amountAt)
    {
        string?[] doubts =
        [
            amountAt is { } position ? DoubtAmountEnds(position) : null,
            _endsInBackslash
                ? "the command ends in a backslash, which is read as text, so options on the next line do not apply. "
                    + "Write the command on one line, or put the text in quotes."
                : null,
        ];
        return string.Join(" Also, ", doubts.OfType<string>()) is { Length: > 0 } text ? text : null;
    }

    /// <summary>Reads the memo from <c>--memo</c>, or else from the words from a position on.</summary>
    public ParseFault? ReadMemo(int position, out string memo)
    {
        memo = this[Memo] ?? TextFrom(position);
        return Has(Memo) && _values.Count > position ? SplitMemo : null;
    }

    private static string? FindOption(string text) =>
        OptionLike().Match(text) is { Success: true } match ? match.Value : null;

    private string? DoubtAmountEnds(int position)
    {
        if (position + 1 >= _values.Count || _values[position + 1].IsQuoted)
        {
            return null;
        }

        string amount = _values[position].Text;
        string memo = string.Join(' ', _values.Skip(position + 1).Select(word => word.Raw));
        return Calculation().IsMatch(memo) || (!amount.Contains('.') && ScaleWords.MayStart(memo))
            ? $"the amount is {FieldText.Excerpt(amount)}, and '{FieldText.Excerpt(memo)}' is only the memo. If it is "
                + "part of the amount, write the amount as one number. If not, put the memo in quotes."
            : null;
    }

    private ParseFault? Take(string option, string value) =>
        value.Length == 0 || value == "=" || value.StartsWith("--", StringComparison.Ordinal)
            ? new ParseFault($"{option} needs a value.")
            : Add(option, value);

    private ParseFault? TakeMemo(CommandWord word, string? attached, Queue<CommandWord> rest)
    {
        // In "--memo --key k", the text was probably an unset variable.
        if (attached is null && (!rest.TryDequeue(out word) || word.Raw is "=" or ['-', '-', ..]))
        {
            return new ParseFault($"{Memo} needs a value.");
        }

        // "refund 7 --memo order 12" must not refund 12.00.
        bool mayContinue = _values.Count > 0 && word.Raw == word.Text
            && rest.TryPeek(out CommandWord next) && next.Text is not ['-', '-', ..];
        return mayContinue ? SplitMemo : Add(Memo, attached ?? word.Text);
    }

    private ParseFault? Add(string option, string value) =>
        _options.TryAdd(option, value) ? null : new ParseFault($"{option} is given twice.");

    // Dashes of any kind before a letter, or a known option with its dashes detached, glued on or replaced.
    [GeneratedRegex(
        @"(?<![^\s#;\p{Cf}])([\p{Pd}\u2212]{1,4}\p{L}\S*|([\p{Pd}\u2212]{1,4}\s|/|__)(key|wait|dry-?run|atomic)(?!\S)"
        + @"|key[=:]\S*)|\S{0,20}(--|[\u2013\u2014])(key|wait|dry-?run|atomic)(?![^\s=])",
        RegexOptions.IgnoreCase)]
    private static partial Regex OptionLike();

    [GeneratedRegex(@"^([0-9]{3}([.,\s][0-9-]*)*|[.,][0-9]+)(\p{Sc}|[A-Z]{3})?\z")]
    private static partial Regex AmountTail();

    [GeneratedRegex(@"^[+*/:@xX\p{Pd}\u00b7\u00d7\u00f7\u2212] ?[(\p{Sc}]*[.,]?[0-9]")]
    private static partial Regex Calculation();
}
