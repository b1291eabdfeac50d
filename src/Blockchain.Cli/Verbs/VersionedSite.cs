using System.Text.RegularExpressions;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Cli.Verbs;

/// <summary>Copies the browser client with a version in the URL of each script, style sheet and page. A static host
/// lets browsers reuse files without asking, so they would otherwise run old code after an upgrade.</summary>
internal static partial class VersionedSite
{
    /// <param name="title">The group's name; null for none.</param>
    public static void Copy(string source, string target, string? title)
    {
        string[] names =
        [
            .. Directory.GetFiles(source, "*", SearchOption.AllDirectories)
                .Select(file => Path.GetRelativePath(source, file)).Order(StringComparer.Ordinal),
        ];
        Hash version = names.Aggregate(
            Hash.Empty, (hash, name) => Hash.Link(hash, File.ReadAllBytes(Path.Combine(source, name))));

        // The compressed copies of a rewritten file would still have the old text.
        foreach (string name in names.Where(
            each => Path.GetExtension(each) is not (".br" or ".gz") || !(HasUrls(each[..^3]) || HasTitle(each[..^3]))))
        {
            (string original, string copy) = (Path.Combine(source, name), Path.Combine(target, name));
            FolderOwner.CreateFolder(Path.GetDirectoryName(copy)!, isOutput: true);
            if (HasUrls(name))
            {
                string text = QuotedUrl().Replace(File.ReadAllText(original), $"$&?v={$"{version}"[..16]}");
                FolderOwner.WriteText(copy, text);
            }
            else if (HasTitle(name))
            {
                FolderOwner.WriteText(copy, WebTitle.NameManifest(File.ReadAllBytes(original), title!));
            }
            else
            {
                using FileStream file = FolderOwner.Create(copy);
                file.Write(File.ReadAllBytes(original));
            }
        }

        bool HasTitle(string name) => title is not null && name == WebTitle.Manifest;
    }

    // The runtime's loader refers to its other files by names that contain their hashes.
    private static bool HasUrls(string name) =>
        Path.GetExtension(name) is ".js" or ".html" && !name.StartsWith("_framework", StringComparison.Ordinal);

    [GeneratedRegex("""(?<=")\.{0,2}/[\w./-]+\.(js|css|html)(?=")""")]
    private static partial Regex QuotedUrl();
}
