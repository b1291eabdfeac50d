using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Blockchain.Pages;

namespace Blockchain.WebUi.Export;

/// <summary>Packs the web UI's player and a trace into one HTML file that needs no server or network.</summary>
public static partial class StandalonePage
{
    /// <summary>Marks where the content goes. The Save menu (saving.js) fills it in, too.</summary>
    private const string Placeholder = "{{content}}";
    private const string EntryModule = "offline.js";
    private static readonly Lazy<string> Packed = new(Pack);

    /// <summary>The page without its content.</summary>
    internal static string Template => Packed.Value;

    /// <summary>A page that plays a trace.</summary>
    /// <param name="lines">The JSON lines of a trace file.</param>
    public static string OfTrace(string title, IEnumerable<string> lines) => Render(Content(title, lines));

    internal static JsonObject Content(string title, IEnumerable<string> lines) => new()
    {
        ["title"] = title,
        ["lines"] = new JsonArray([.. lines.Select(line => JsonNode.Parse(line))]),
    };

    // The default JSON encoder escapes '<', so no string can close the script element.
    internal static string Render(JsonObject content) =>
        Template.Replace(Placeholder, content.ToJsonString(), StringComparison.Ordinal);

    private static string Pack()
    {
        JsonObject imports = [];
        AddModule(EntryModule, imports);
        string map = new JsonObject { ["imports"] = imports }.ToJsonString();
        string hash = Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(map)));
        return $"""
            <!doctype html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy"
              content="default-src 'none'; script-src data: 'sha256-{hash}'; style-src data:; img-src data: blob:">
            <title>Blockchain</title>
            <link rel="icon" href="{DataUrl("image/svg+xml", WebFiles.Text("icon.svg"))}">
            <link rel="stylesheet" href="{DataUrl("text/css", WebFiles.Text("style.css"))}">
            <script type="importmap">{map}</script>
            <script type="module" src="{imports[EntryModule]}"></script>
            </head>
            <body>
            <header><span class="brand">Blockchain</span><nav aria-label="Lessons"></nav><p id="status"></p>
            <button id="keys" aria-label="Keyboard shortcuts">?</button></header>
            <main><noscript>This page needs JavaScript.</noscript></main>
            <script type="application/json" id="content">{Placeholder}</script>
            </body>
            </html>

            """;
    }

    // A data: URL has no base for relative imports, so they become bare names that the import map resolves.
    private static void AddModule(string name, JsonObject imports)
    {
        if (imports.TryAdd(name, null))
        {
            imports[name] = DataUrl("text/javascript", RelativeImport().Replace(WebFiles.Text(name), import =>
            {
                AddModule(import.Groups[1].Value, imports);
                return $"from \"{import.Groups[1].Value}\"";
            }));
        }
    }

    private static string DataUrl(string type, string text) =>
        $"data:{type};charset=utf-8;base64,{Convert.ToBase64String(Encoding.UTF8.GetBytes(text))}";

    [GeneratedRegex("from \"\\./([\\w-]+\\.js)\"")]
    private static partial Regex RelativeImport();
}
