using System.Text.Json.Nodes;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Hosting.Http;

/// <summary>The group's name on the account page, from <c>bank --web-title</c>.</summary>
public static class WebTitle
{
    /// <summary>The site's file that names its icon on a home screen.</summary>
    public const string Manifest = "manifest.webmanifest";

    private const int MaxCharacters = 60;

    /// <returns>Null if the title is valid.</returns>
    public static string? FaultOf(string title) => string.IsNullOrWhiteSpace(title)
        ? "the title is empty. Give the group's name, such as \"Garden Club\"."
        : FieldText.CheckText("title", title, MaxCharacters);

    /// <summary>A web app manifest, with the title as its name.</summary>
    public static string NameManifest(byte[] manifest, string title)
    {
        JsonNode named = JsonNode.Parse(manifest)!;
        named["name"] = title;
        named["short_name"] = title;
        return named.ToJsonString();
    }
}
