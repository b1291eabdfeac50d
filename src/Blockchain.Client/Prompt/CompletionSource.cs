namespace Blockchain.Client.Prompt;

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
        IEnumerable<string> candidates = words.Length == 1
            ? Commands
            : Behind(CommandTable.Find(words[0])?.Name, words.Length - 1, [.. accounts.Values]);
        return [.. candidates.Where(word => word.StartsWith(last, StringComparison.OrdinalIgnoreCase)).Order()];
    }

    private static IEnumerable<string> Behind(string? command, int place, string[] names) => (command, place) switch
    {
        ("transfer" or "allow" or "collect" or "mandate", 1) or ("guardians", > 1) => names,
        ("approve", 1) => ["correction", "key"],
        ("transfer", > 2) => ["--key", "--wait"],
        ("pay", 2) => ListCommand.Flags,
        ("withdraw" or "refund", > 1) => ["--dry-run", "--key"],
        ("balance", 1) => [.. names, "all"],
        ("balance", 2) => ["--at"],
        ("balance", > 2) => ["--tz"],
        ("statement", _) => [.. place == 1 ? names : [], "--from", "--to", "--tz", "--format"],
        ("history", 1) => [.. names, "last"],
        ("history", 2) => ["last", "--tz"],
        ("history", > 2) => ["--tz"],
        ("print chain", 1) => ["all", "chain", "full", "last"],
        ("trace", 1) => ["on", "off"],
        ("delay", 1) => [.. names, "off"],
        ("delay", 2) => ["off"],
        ("help", 1) => Commands,
        _ => [],
    };
}
