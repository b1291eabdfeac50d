using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>One of the <see cref="ListOptions"/> that takes a value.</summary>
public sealed record ListOption(string Name, string Value)
{
    /// <summary>The option as it is typed. The quoting means the same at the prompt and in a POSIX shell.</summary>
    public string Typed => Value.All(c => char.IsAsciiLetterOrDigit(c) || c is '=' or '_')
        ? $"{Name} {Value}"
        : $"{Name} '{Value.Replace("'", "'\"'\"'")}'";

    public ListOptions AddTo(ListOptions options) => Name switch
    {
        ListSyntax.Column => options with { Columns = [.. options.Columns ?? [], Value] },
        ListSyntax.Where => options with { Where = [.. options.Where ?? [], Value] },
        _ => options with { Ignore = [.. options.Ignore ?? [], Value] },
    };

    public override string ToString() => Wording.Plain(Typed);
}

/// <summary>Reads and validates the options that all commands for lists share.</summary>
public static class ListSyntax
{
    public const string Column = "--column";
    public const string Where = "--where";
    public const string Ignore = "--ignore";
    public const string Key = "--key";
    public const string StrictColumns = "--strict-columns";
    public const string Sign = "--sign";
    public const string DateOrder = "--date-order";
    public const string Encoding = "--encoding";
    public const string Positive = "positive";
    public const string Negative = "negative";

    public static readonly string[] Repeatable = [Column, Where, Ignore];

    /// <summary>Reads a command's words, with its own options in addition to the shared ones.</summary>
    public static (Arguments Arguments, ListOptions Options) Read(
        string command, CommandWords words, string[] valued, string[] flags)
    {
        ListOptions options = ListOptions.None;
        List<int> rest = [];
        for (int at = 0; at < words.Words.Count; at++)
        {
            string[] parts = words.Words[at].Split('=', 2);
            string name = parts[0].ToLowerInvariant();
            string? value = parts.Length == 2 ? parts[1] : words.Words.ElementAtOrDefault(at + 1);

            // Arguments reports an option without a value.
            if (!Repeatable.Contains(name) || value is null or "" or ['-', '-', ..])
            {
                rest.Add(at);
                continue;
            }

            options = new ListOption(name, value).AddTo(options);
            at += parts.Length == 2 ? 0 : 1;
        }

        words = words with { Words = rest.ConvertAll(at => words.Words[at]), Raw = rest.ConvertAll(i => words.Raw[i]) };
        Arguments arguments =
            new(command, words, [.. valued, .. Repeatable, Sign, Encoding], [.. flags, StrictColumns]);
        return (arguments, options with
        {
            KeyPrefix = arguments[Key],
            StrictColumns = arguments.Has(StrictColumns),
            Sign = arguments[Sign],
            DateOrder = arguments[DateOrder],
        });
    }

    /// <summary>Returns an error message if <c>--encoding</c> has an unknown name, or null.</summary>
    public static string? CheckEncoding(Arguments arguments) =>
        arguments[Encoding] is { } name && ListText.FindEncoding(name) is null
            ? $"'{FieldText.Excerpt(name)}' is not an encoding. {Encoding} takes a name such as windows-1252."
            : null;

    /// <summary>1 or -1; 0 if the options name no valid sign.</summary>
    public static int SignOf(ListOptions options) => options.Sign?.ToLowerInvariant() switch
    {
        Positive or "+" => 1,
        Negative or "-" => -1,
        _ => 0,
    };

    /// <summary>Returns an error message if the options fit no file, or null.</summary>
    public static string? Check(ListOptions options, ListLayout layout)
    {
        HashSet<string> roles = [];
        foreach (string? column in options.Columns ?? [])
        {
            if (column?.Split('=', 2) is not [var word, [_, ..]] || layout.RoleOf(word) is not { } role)
            {
                return $"{Column} takes ROLE=HEADING. The roles are {string.Join(", ", layout.Roles)}.";
            }

            if (!roles.Add(role))
            {
                return $"two columns are chosen for '{role}'. Choose one.";
            }
        }

        if (Array.Exists(options.Where ?? [], where => where is null || where.LastIndexOf('=') < 1))
        {
            return $"{Where} takes HEADING=VALUE.";
        }

        if (Array.Exists(options.Ignore ?? [], string.IsNullOrWhiteSpace))
        {
            return $"{Ignore} takes a heading.";
        }

        if (options.Sign is not null && SignOf(options) == 0)
        {
            return $"{Sign} takes {Positive} or {Negative}.";
        }

        if (options.DateOrder is not null && !layout.Known.Contains("date"))
        {
            return "this kind of list has no dates.";
        }

        if (CellDate.CheckOrder(options.DateOrder) is { } error)
        {
            return error;
        }

        if (options.KeyPrefix is not { } prefix)
        {
            return null;
        }

        return layout.Known.Contains("key")
            ? DerivedKeys.CheckPrefix(prefix, ListTerms.Of(options))
            : "this kind of list has no keys.";
    }
}
