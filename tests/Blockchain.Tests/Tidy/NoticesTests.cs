using System.Text.Json.Nodes;
using System.Xml.Linq;

namespace Blockchain.Tests.Tidy;

public sealed class NoticesTests
{
    private const string Preamble = """
        Third-party notices

        The blockchain tool is released under the MIT license. It bundles the packages
        below, each under its own license. The license and notice files that they
        provide are in the folder "licenses", next to the installed program.

        The release archives also contain the .NET runtime and ASP.NET Core, by the
        .NET Foundation and Contributors, under the MIT license. Their license and
        notice files are in the same folder.

        The browser client, in the folder "browser" or hosted as a site, has its own
        folder "licenses". It contains some of the packages below, and also:

        The .NET runtime for WebAssembly
        Microsoft.Extensions.Hosting
        The Microsoft.Extensions packages that it depends on
            Copyright (c) .NET Foundation and Contributors
            MIT: https://spdx.org/licenses/MIT.html

        BouncyCastle.Cryptography
            Copyright © Legion of the Bouncy Castle Inc. 2000-2026
            MIT: https://spdx.org/licenses/MIT.html

        The packages of the program:
        """;

    private static readonly string[] Permissive =
        ["MIT", "Apache-2.0", "MS-PL OR Apache-2.0", "BSD-3-Clause", "ISC", "PostgreSQL"];

    [Fact]
    public void The_notices_list_exactly_the_bundled_packages()
    {
        string path = Repository.PathOf("src", "Blockchain.Cli", "THIRD-PARTY-NOTICES.txt");
        IEnumerable<string> entries = Packages().GroupBy(package => Terms(package), package => Field(package, "id"))
            .Select(group => $"{string.Join('\n', group)}\n{group.Key}\n");
        string expected = $"{Preamble.ReplaceLineEndings("\n")}\n\n{string.Join('\n', entries)}";
        if (Environment.GetEnvironmentVariable("BLOCKCHAIN_UPDATE") == "1")
        {
            File.WriteAllText(path, expected);
        }

        File.ReadAllText(path).Should().Be(expected, "BLOCKCHAIN_UPDATE=1 rewrites the file");
    }

    // The quick tier does not restore that project, so its packages are listed in the preamble.
    [Fact]
    public void The_notices_name_the_packages_of_the_browser_client() =>
        XDocument.Load(Repository.PathOf("src", "Blockchain.Browser", "Blockchain.Browser.csproj"))
            .Descendants("PackageReference").Select(package => package.Attribute("Include")!.Value).Should()
            .BeSubsetOf(File.ReadLines(Repository.PathOf("src", "Blockchain.Cli", "THIRD-PARTY-NOTICES.txt")));

    private static string Terms(XElement package)
    {
        string holder = Field(package, "copyright") ?? $"By {Field(package, "authors")}";
        if (Field(package, "id") == "SQLite")
        {
            return $"    {holder}\n    Public domain: see licenses/SQLite";
        }

        string? license = Field(package, "license");
        Permissive.Should().Contain(license, "the terms of {0} must allow bundling", Field(package, "id"));
        return $"    {holder}\n    {license}: https://spdx.org/licenses/{license!.Split(' ')[^1]}.html";
    }

    private static string? Field(XElement package, string name) =>
        package.Elements().FirstOrDefault(element => element.Name.LocalName == name)?.Value;

    // The metadata of every package that the program's dependency manifest names.
    private static IEnumerable<XElement> Packages()
    {
        string cache = Read(Repository.PathOf("src", "Blockchain.Cli", "obj", "project.assets.json"))["packageFolders"]!
            .AsObject().First().Key;
        return Read(Path.Combine(AppContext.BaseDirectory, "blockchain.deps.json"))["libraries"]!.AsObject()
            .Where(library => (string?)library.Value!["type"] == "package")
            .Select(library => Directory.GetFiles(Path.Combine(cache, (string)library.Value!["path"]!), "*.nuspec")[0])
            .Select(nuspec => XDocument.Load(nuspec).Root!.Elements().First())
            .OrderBy(package => Field(package, "id"), StringComparer.OrdinalIgnoreCase);
    }

    private static JsonNode Read(string path) => JsonNode.Parse(File.ReadAllText(path))!;
}
