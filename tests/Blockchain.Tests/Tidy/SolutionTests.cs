using System.Text.RegularExpressions;

namespace Blockchain.Tests.Tidy;

/// <summary>The solution as an IDE shows it.</summary>
public sealed partial class SolutionTests
{
    [Fact]
    public void Its_folders_are_those_of_the_checkout()
    {
        string solution = File.ReadAllText(Repository.PathOf("Blockchain.sln"));
        Dictionary<string, string> paths = Pairs(Project()), parents = Pairs(Nesting());
        string[] projects = [.. paths.Keys.Where(id => paths[id].EndsWith(".csproj", StringComparison.Ordinal))];

        projects.Select(FolderOf).Should().NotBeEmpty()
            .And.Equal(projects.Select(id => string.Join('/', paths[id].Split('\\')[..^2])));
        paths.Keys.Except(projects).Should().BeSubsetOf(parents.Values, "no folder is empty");

        Dictionary<string, string> Pairs(Regex pattern) =>
            pattern.Matches(solution).ToDictionary(each => each.Groups["id"].Value, each => each.Groups["value"].Value);

        string FolderOf(string id) =>
            parents.TryGetValue(id, out string? parent) ? $"{FolderOf(parent)}/{paths[parent]}".TrimStart('/') : "";
    }

    [GeneratedRegex("Project.* = \".*\", \"(?<value>.*)\", \"(?<id>.*)\"")]
    private static partial Regex Project();

    [GeneratedRegex(@"(?<id>\{.*\}) = (?<value>\{.*\})")]
    private static partial Regex Nesting();
}
