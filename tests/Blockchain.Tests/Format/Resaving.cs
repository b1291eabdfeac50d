using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Blockchain.Tests.Format;

/// <summary>What editors, shells and JSON tools do to a file of JSON lines without changing a value.</summary>
internal static class Resaving
{
    private static readonly JsonSerializerOptions Pretty = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static IEnumerable<(string Name, byte[] Bytes)> Of(string text)
    {
        yield return ("unchanged", Encoding.UTF8.GetBytes(text));
        yield return ("CRLF", Encoding.UTF8.GetBytes(text.Replace("\n", "\r\n")));
        yield return ("CR", Encoding.UTF8.GetBytes(text.Replace('\n', '\r')));
        yield return ("BOM, no final newline", Encoding.UTF8.GetBytes('\ufeff' + text.TrimEnd()));
        yield return ("empty lines", Encoding.UTF8.GetBytes("\n" + text.Replace("\n", " \n\n")));
        yield return ("UTF-16", Encoding.Unicode.GetBytes('\ufeff' + text));
        yield return ("UTF-16 BE", Encoding.BigEndianUnicode.GetBytes('\ufeff' + text));
        yield return ("array", Encoding.UTF8.GetBytes($"[{text.TrimEnd().Replace('\n', ',')}]"));
    }

    /// <summary>The layout of <c>jq --sort-keys</c>.</summary>
    public static string Indented(string text) => string.Concat(text.TrimEnd().Split('\n').Select(line =>
        new JsonObject(JsonNode.Parse(line)!.AsObject().OrderBy(member => member.Key)
            .Select(member => KeyValuePair.Create(member.Key, member.Value?.DeepClone())))
            .ToJsonString(Pretty) + "\n"));
}
