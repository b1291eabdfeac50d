using System.Text;

namespace Blockchain.Simulator.Worlds;

/// <summary>Names of the rules that can be taken out, as the command line takes them: most-work.</summary>
public static class RuleWords
{
    /// <summary>Every single rule by name.</summary>
    public static IReadOnlyList<string> Each<T>(T all)
        where T : struct, Enum => [.. Enum.GetValues<T>().Where(rule => !rule.Equals(all)).Select(Word)];

    /// <summary>The option that takes out what is missing; empty when nothing is.</summary>
    public static string Without<T>(T rules, T all)
        where T : struct, Enum => rules.Equals(all)
            ? string.Empty
            : " --without " + string.Join(',', Enum.GetValues<T>()
                .Where(rule => !rule.Equals(all) && rules.HasFlag(rule) != all.HasFlag(rule)).Select(Word));

    /// <summary>Reads the names of rules to take out, with commas between them.</summary>
    public static bool TryParseWithout<T>(string text, T all, out T rules)
        where T : struct, Enum
    {
        int removed = 0;
        rules = all;
        foreach (string word in text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
        {
            T[] found = [.. Enum.GetValues<T>().Where(
                rule => !rule.Equals(all) && string.Equals(Word(rule), word, StringComparison.OrdinalIgnoreCase))];
            if (found.Length == 0)
            {
                return false;
            }

            removed |= Convert.ToInt32(found[0], null);
        }

        rules = (T)Enum.ToObject(typeof(T), Convert.ToInt32(all, null) ^ removed);
        return true;
    }

    private static string Word<T>(T rule)
        where T : struct, Enum
    {
        StringBuilder word = new();
        foreach (char letter in rule.ToString())
        {
            word.Append(char.IsUpper(letter) && word.Length > 0 ? "-" : string.Empty)
                .Append(char.ToLowerInvariant(letter));
        }

        // A flag that is set to take its rule out goes by the name of that rule.
        return word.Replace("no-", string.Empty, 0, Math.Min(3, word.Length)).ToString();
    }
}
