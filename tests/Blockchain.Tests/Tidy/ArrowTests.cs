using System.Reflection;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Blockchain.Tests.Tidy;

/// <summary>Which project may use which, and that no folders use each other in a circle.</summary>
public sealed partial class ArrowTests
{
    private const string Protocol = "src/Blockchain.Core/Protocol";

    // A project may also use whatever these use.
    private static readonly Dictionary<string, string[]> Arrows = new()
    {
        ["Core"] = [],
        ["Payments"] = [],
        ["Records"] = [],
        ["Infrastructure"] = ["Core"],
        ["Bookkeeping"] = ["Infrastructure"],
        ["Client"] = ["Bookkeeping", "Payments"],
        ["Browser"] = ["Client"],
        ["Hosting"] = ["Infrastructure"],
        ["Pages"] = ["Hosting"],
        ["Client.Hosting"] = ["Client", "Pages"],
        ["Bank"] = ["Bookkeeping", "Pages"],
        ["Simulator"] = ["Core"],
        ["Lab"] = ["Simulator"],
        ["WebUi"] = ["Pages", "Bookkeeping", "Open.Node", "Open.Simulator"],
        ["Open.Core"] = ["Core"],
        ["Open.NativeMiner"] = ["Open.Core"],
        ["Open.Simulator"] = ["Open.Core", "Simulator"],
        ["Open.Node"] = ["Open.Core", "Records", "Hosting"],
        ["Open.Applications"] = ["Open.Node"],
        ["Cli"] = ["Bank", "Client.Hosting", "Lab", "WebUi", "Open.Applications"],
    };

    [Fact]
    public void Projects_refer_only_to_the_projects_that_the_architecture_allows()
    {
        string[] projects = Repository.Files("src", "*.csproj").ToArray();

        projects.Should().NotBeEmpty();
        projects.Should().AllSatisfy(path =>
        {
            string name = NameOf(path);
            Arrows.Should().ContainKey(name, "a project exists only if the architecture names it");
            XDocument.Load(Repository.PathOf(path)).Descendants("ProjectReference")
                .Select(reference => Path.GetFileNameWithoutExtension(reference.Attribute("Include")!.Value))
                .Should().BeSubsetOf(Below(name), "of the arrows of {0}", name);
        });
    }

    [Fact]
    public void Assemblies_use_only_the_assemblies_that_the_architecture_allows() =>
        Repository.Files("src", "*.csproj").Where(IsInSolution).Should().AllSatisfy(path =>
            Assembly.Load(AssemblyNameOf(path)).GetReferencedAssemblies()
                .Select(reference => reference.Name!)
                .Where(reference => reference.StartsWith("Blockchain.", StringComparison.Ordinal))
                .Should().BeSubsetOf(Below(NameOf(path)), "of the arrows of {0}", path));

    [Fact]
    public void Only_the_packages_show_their_internals_to_other_projects() =>
        Repository.Files("src", "*.csproj")
            .Where(path => XDocument.Load(Repository.PathOf(path)).Descendants("InternalsVisibleTo").Any())
            .Select(NameOf).Should().BeEquivalentTo("Payments", "Records");

    [Theory]
    [InlineData("Blockchain.Bookkeeping")]
    [InlineData("Blockchain.Client")]
    [InlineData("Blockchain.Infrastructure")]
    public void What_a_tab_runs_does_not_use_a_web_server(string assembly) =>
        Assembly.Load(assembly).GetReferencedAssemblies()
            .Should().NotContain(each => each.Name!.StartsWith("Microsoft.AspNetCore", StringComparison.Ordinal));

    [Fact]
    public void Core_uses_nothing_but_the_base_library()
    {
        Assembly.Load("Blockchain.Core").GetReferencedAssemblies().Select(reference => reference.Name)
            .Should().OnlyContain(name => name!.StartsWith("System.", StringComparison.Ordinal));
        XDocument.Load(Repository.PathOf("src", "Blockchain.Core", "Blockchain.Core.csproj"))
            .Descendants("PackageReference")
            .Should().OnlyContain(
                package => package.Attribute("PrivateAssets")!.Value == "all",
                    "analyzers leave no trace in the program");
    }

    [Fact]
    public void A_namespace_is_the_folder_that_it_stands_in() =>
        Sources().Where(file => file.Namespace.Length > 0 && file.Namespace != file.Folder)
            .Select(file => file.Path).Should().BeEmpty();

    [Fact]
    public void No_folders_use_each_other_in_a_circle()
    {
        Source[] sources = [.. Sources()];
        ILookup<string, (string Folder, string Type)> declared = sources
            .SelectMany(file => file.Declares.Select(type => (file.Folder, Type: type)))
            .ToLookup(each => each.Folder);
        Dictionary<string, HashSet<string>> uses = sources.GroupBy(file => file.Folder).ToDictionary(
            folder => folder.Key,
            folder => folder.SelectMany(file => file.Sees.Append(Parent(file.Folder)))
                .Where(other => other != folder.Key && declared.Contains(other)
                    && declared[other].Any(each => folder.Any(file => file.Names(each.Type, other))))
                .ToHashSet());

        uses.Keys.Where(folder => Reaches(uses, folder, folder, []))
            .Should().BeEmpty("each of these folders uses one that uses it");
    }

    [Fact]
    public void Neither_half_of_the_protocol_names_a_type_of_the_other()
    {
        (Source[] bank, Source[] client) = (ProtocolHalf("Bank"), ProtocolHalf("Client"));

        Mentions(bank, client).Concat(Mentions(client, bank)).Should().BeEmpty("the halves exchange only messages");

        static IEnumerable<string> Mentions(Source[] half, Source[] other) => half.SelectMany(file => other
            .SelectMany(each => each.Declares).Where(file.Mentions).Select(type => $"{file.Path} names {type}"));
    }

    private static Source[] ProtocolHalf(string folder) =>
        [.. Sources().Where(file => file.Path.StartsWith($"{Protocol}/{folder}/", StringComparison.Ordinal))];

    private static bool IsInSolution(string project) => Path.GetFileName(project) != "Blockchain.Browser.csproj";

    private static string NameOf(string project) => Path.GetFileNameWithoutExtension(project)["Blockchain.".Length..];

    private static IEnumerable<string> Below(string project) =>
        Arrows[project].SelectMany(used => Below(used).Prepend($"Blockchain.{used}")).Distinct();

    // A folder sees what the folder above declares without saying so.
    private static string Parent(string folder) => folder[..Math.Max(0, folder.LastIndexOf('.'))];

    private static bool Reaches(
        Dictionary<string, HashSet<string>> uses, string from, string goal, HashSet<string> seen) =>
        uses.TryGetValue(from, out HashSet<string>? next)
            && next.Any(other => other == goal || (seen.Add(other) && Reaches(uses, other, goal, seen)));

    private static IEnumerable<Source> Sources() => Repository.Files("src", "*.cs").Select(Read);

    private static Source Read(string path) => new(path, File.ReadAllText(Repository.PathOf(path)));

    private static string AssemblyNameOf(string project)
    {
        XElement? name = XDocument.Load(Repository.PathOf(project)).Descendants("AssemblyName").SingleOrDefault();
        return name?.Value ?? Path.GetFileNameWithoutExtension(project);
    }

    [GeneratedRegex(@"^namespace ([\w.]+);", RegexOptions.Multiline)]
    private static partial Regex NamespaceLine();

    [GeneratedRegex(@"^using ([\w.]+);", RegexOptions.Multiline)]
    private static partial Regex UsingLine();

    [GeneratedRegex(@"^(?:\w+ )*(?:class|struct|interface|enum|record|delegate \S+) (\w+)", RegexOptions.Multiline)]
    private static partial Regex Declaration();

    [GeneratedRegex(@"//.*")]
    private static partial Regex Comment();

    /// <summary>A file, and what it says of itself.</summary>
    private sealed class Source
    {
        private readonly HashSet<string> _words;

        public Source(string path, string text)
        {
            text = Comment().Replace(text, string.Empty);
            Path = path;
            string folder = System.IO.Path.GetDirectoryName(path)!.Replace('\\', '/');
            Folder = folder.Replace("src/Open/", string.Empty).Replace("src/", string.Empty).Replace('/', '.');
            Namespace = NamespaceLine().Match(text).Groups[1].Value;
            Sees = [.. UsingLine().Matches(text).Select(line => line.Groups[1].Value)];
            Declares = [.. Declaration().Matches(text).Select(type => type.Groups[1].Value)];
            string code = text[NamespaceLine().Match(text).Index..];
            _words = [.. Regex.Matches(code, @"\w+").Select(word => word.Value)];
        }

        public string Path { get; }

        public string Folder { get; }

        public string Namespace { get; }

        public IReadOnlyList<string> Sees { get; }

        public IReadOnlyList<string> Declares { get; }

        /// <summary>Whether the file uses a type of a folder that it sees.</summary>
        public bool Names(string type, string folder) =>
            (Sees.Contains(folder) || Parent(Folder) == folder) && Mentions(type);

        public bool Mentions(string type) => _words.Contains(type);
    }
}
