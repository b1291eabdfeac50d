using Blockchain.Client.Prompt;

namespace Blockchain.Client.Hosting.Prompt;

/// <summary>What Tab completes: commands at the start of a command, clients and words of the grammar behind
/// it.</summary>
internal static class CompletionSource
{
    // An alias that only shortens its command would keep Tab from going on to the whole word.
    private static readonly string[] Commands =
    [
        .. CommandTable.Names.Where(name => name.Length > 1 && !name.Contains(' ')
            && (CommandTable.Find(name)!.Name is var whole
                && (whole == name || whole.Contains(' ') || !whole.StartsWith(name, StringComparison.Ordinal)))),
    ];

    /// <summary>Completions of the last word.</summary>
    public static IReadOnlyList<string> Complete(string before, IReadOnlyDictionary<int, string> accounts)
    {
        string command = before[(before.LastIndexOf(';') + 1)..].TrimStart();
        string last = command[(command.LastIndexOf(' ') + 1)..];
        string[] words =
            [.. command.Split(' ', StringSplitOptions.RemoveEmptyEntries).SkipLast(last.Length > 0 ? 1 : 0), last];
        IEnumerable<string> candidates = words.Length == 1 ? Commands : Candidates(words, [.. accounts.Values]);
        return [.. candidates.Where(word => word.StartsWith(last, StringComparison.OrdinalIgnoreCase)).Order()];
    }

    private static string[] Candidates(string[] words, string[] names)
    {
        if (CommandTable.Find(words[0]) is not { } spec)
        {
            return [];
        }

        int place = words.Length - 1;
        string[] values = Behind(spec.Name, place, names);
        int required = spec.Arguments.Split(' ').TakeWhile(word => !word.StartsWith('[')).Count();
        if (!words[^1].StartsWith('-') && (values.Length > 0 || place <= required))
        {
            return values;
        }

        bool hasAmount = place > 2 && !words[2].StartsWith('-');
        OptionSet options = hasAmount ? spec.Options : spec.FileOptions ?? spec.Options;
        return [.. options.Valued, .. options.Flags];
    }

    private static string[] Behind(string command, int place, string[] names) => (command, place) switch
    {
        ("transfer" or "allow" or "collect" or "mandate" or "statement", 1) or ("guardians", > 1) => names,
        ("owed", 1) => ["dismiss", "forgive", "paid", "pay"],
        ("approve", 1) => ["correction", "key"],
        ("balance", 1) => [.. names, "all"],
        ("history", 1) => [.. names, "last"],
        ("history", 2) => ["last", "--tz"],
        ("print chain", 1) => ["all", "chain", "full", "last"],
        ("trace", 1) => ["on", "off"],
        ("delay", 1) => [.. names, "off"],
        ("delay", 2) => ["off"],
        ("help", 1) => Commands,
        _ => [],
    };
}
