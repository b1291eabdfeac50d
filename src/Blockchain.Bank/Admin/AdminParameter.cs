namespace Blockchain.Bank.Admin;

/// <summary>An argument or option of an admin command.</summary>
/// <param name="Term">As help shows it: <c>NAME</c>, <c>[MEMO]</c>, <c>open|closed</c>, <c>--yes</c> or
/// <c>--key KEY</c>.</param>
public sealed record AdminParameter(string Term, string Description)
{
    public static AdminParameter Account { get; } = new("NAME", "The account's name or number.");

    public string Name => Term.Split(' ')[0];

    public bool IsOption => Term.StartsWith('-');

    public bool TakesValue => Term.Contains(' ');

    /// <summary>As a usage line shows it.</summary>
    public string Usage => IsOption ? $"[{Term}]" : Term;

    /// <summary>The words that can be typed as they stand: an option's name, or an argument's choices.</summary>
    public IEnumerable<string> Keywords => Name.Split('|').Where(word => !word.Any(char.IsAsciiLetterUpper));
}
