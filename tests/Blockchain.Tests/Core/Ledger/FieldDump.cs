using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using Blockchain.Core.Ledger;

namespace Blockchain.Tests.Core.Ledger;

/// <summary>Lists every field of a ledger's state by reflection, so that it also covers fields that are added later.
/// </summary>
internal sealed class FieldDump
{
    // They hold no state of their own, once everything is decoded.
    private static readonly string[] Transient =
    [
        "LedgerState._evaluator", "TransferIndex._unopened", "KeyedTransferList._encoded",
        "KeyedTransferList._searches",
    ];

    private readonly Dictionary<FieldInfo, HashSet<string>> _values = [];

    /// <summary>The fields that have had only one value in all states so far.</summary>
    public IEnumerable<string> Constant => _values.Where(each => each.Value.Count == 1).Select(each => Name(each.Key));

    public string Of(object? value) => value switch
    {
        null => "null",
        Block block => Convert.ToHexString(block.Canonical.Span),
        string or IFormattable or bool => $"{value}",
        IDictionary map => $"{{{string.Join(',', Entries(map).Order(StringComparer.Ordinal))}}}",
        IEnumerable items => $"[{string.Join(',', items.Cast<object?>().Select(Of))}]",
        ITuple tuple => Of(Enumerable.Range(0, tuple.Length).Select(i => tuple[i])),
        _ => Fields(value),
    };

    private static string Name(FieldInfo field) => $"{field.DeclaringType!.Name}.{field.Name}";

    private static IEnumerable<FieldInfo> FieldsOf(Type? type) => type is null ? [] : type
        .GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly)
        .Concat(FieldsOf(type.BaseType));

    private static void Decode(object value)
    {
        _ = (value as KeyedTransferList)?.All;
        for (int part = 0; value is TransferIndex index && part < 1_024; part++)
        {
            index.TryFind(new TransferId((UInt128)part << 86), out _);
        }
    }

    private IEnumerable<string> Entries(IDictionary map) =>
        map.Keys.Cast<object>().Select(key => $"{Of(key)}:{Of(map[key])}");

    private string Fields(object value)
    {
        Decode(value);
        List<string> lines = [];
        foreach (FieldInfo field in FieldsOf(value.GetType()).Where(each => !Transient.Contains(Name(each))))
        {
            // A part of the index is either null or empty until it has a transfer.
            string text = Of(field.GetValue(value));
            text = value is TransferIndex ? text.Replace("null", "{}", StringComparison.Ordinal) : text;
            HashSet<string> seen = _values.GetValueOrDefault(field) ?? (_values[field] = []);
            if (seen.Count < 2)
            {
                seen.Add(text);
            }

            lines.Add($"{field.Name}={text}");
        }

        return $"({string.Join('\n', lines)})";
    }
}
