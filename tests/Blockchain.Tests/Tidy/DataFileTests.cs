using System.Text.RegularExpressions;

namespace Blockchain.Tests.Tidy;

/// <summary>Whatever may be in a data folder is written through <c>FolderOwner</c>, or root would keep it.</summary>
public sealed class DataFileTests
{
    private const string DirectWrite = @"\bFile\.(Append|Copy|Create|Delete|Move|OpenWrite|Replace|Write)"
        + @"|\bDirectory\.(CreateDirectory|Delete|Move)\b|\.CreateSubdirectory\(|new StreamWriter\(\w+[,)]"
        + @"|\.Delete\(recursive|(new|new FileStream|File\.Open|File\.OpenHandle)\(\s*\w+, FileMode\.(?!Open\b)";

    // These write only to folders that the user names, or are themselves the exception for an unguarded path.
    private const string Exempt = @"Blockchain\.Lab[/\\]|[/\\](Lab\w+|Soak\w+|ExportedGradebook"
        + @"|FolderOwner|KeyFolder)\.cs$";

    [Fact]
    public void Only_FolderOwner_writes_to_a_data_folder() =>
        Repository.Files("src", "*.cs").Where(path => !Regex.IsMatch(path, Exempt)).Should().NotBeEmpty()
            .And.NotContain(path => Regex.IsMatch(File.ReadAllText(Repository.PathOf(path)), DirectWrite));
}
