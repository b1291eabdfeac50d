using Blockchain.Lab.Exams;
using Blockchain.Lab.Submissions;

namespace Blockchain.Tests.Lab.Downloads;

/// <summary>A name that the grading machine cannot store never changes a grade.</summary>
public sealed class FileNameTests : DownloadFixture
{
    private static readonly FileNameRules Windows = new(
        isWindows: true,
        name => name.Split('.')[0].ToUpperInvariant() is "NUL" or "AUX",
        path => Directory.GetFileSystemEntries(Path.GetDirectoryName(path)!)
            .Contains(path, StringComparer.OrdinalIgnoreCase));

    [Theory]
    [InlineData("readme.md", "readme (2).md")]
    [InlineData("nul", "_nul")]
    [InlineData("aux.txt", "_aux.txt")]
    [InlineData("why?.txt", "why_ (2).txt")]
    [InlineData("notes.", "notes_")]
    public void A_document_is_renamed_with_a_note(string name, string stored)
    {
        Submission ann = Prepare(Windows, null, "node.py", "README.md", "why*.txt", name);

        (ann.MainFile, ann.Problem, ann.Obstacle).Should().Be(("node.py", null, null));
        ann.Notes.Should().Contain($"{name} was renamed to {stored}, because its name cannot be used on this system.");
    }

    [Theory]
    [InlineData("Lab 1: Mutex/node.py", "Lab 1_ Mutex/node.py")]
    [InlineData("aux/node.py", "_aux/node.py")]
    [InlineData("docs/node.py", "docs (2)/node.py")]
    public void The_folder_around_the_program_may_be_renamed(string name, string stored)
    {
        Submission ann = Prepare(Windows, null, name, "Docs/answer.txt");

        (ann.MainFile.Replace('\\', '/'), ann.Obstacle).Should().Be((stored, null));
    }

    [Theory]
    [InlineData("Node.py", null, "node.py")]
    [InlineData("aux.py", null, "aux.py")]
    [InlineData("aux/clock.py", null, "aux")]
    [InlineData("aux.c", "./run", "aux.c")]
    public void Code_that_loses_its_name_is_not_graded(string name, string? run, string displaced) =>
        Prepare(Windows, run, "node.py", name).Obstacle
            .Should().Be($"this file system cannot store {displaced} under that name");

    [Fact]
    public void Names_are_kept_where_the_system_allows_them()
    {
        FileNameRules linux = new(isWindows: false, _ => false, Path.Exists);

        (linux.Sanitize("why?."), linux.Available(Root, "aux.py")).Should().Be(("why?.", "aux.py"));
    }

    [Fact]
    public void A_name_that_is_too_long_is_shortened()
    {
        Submission ann = Prepare(FileNameRules.Local, null, "node.py", $"{new string('é', 300)}.txt");

        (ann.MainFile, ann.Obstacle).Should().Be(("node.py", null));
        ann.Notes.Should().ContainSingle().Which.Should().Contain($"renamed to {new string('é', 100)}.txt,");
    }

    [Fact]
    public void Every_label_can_name_a_feedback_folder_on_Windows()
    {
        string path = Write("class.zip", Zip(("Aux/a.py", ""), ("Jr./a.py", ""), ("a*/a.py", ""), ("a?/a.py", "")));
        using ClassDownload download = new(path, new TeacherCommands(null, null), [], Windows);

        Enumerable.Range(0, download.Count).Select(i => download.Use(i, one => one.Name, CancellationToken.None))
            .Should().Equal("_Aux", "Jr_", "a_", "a_ (2)");
    }

    private Submission Prepare(FileNameRules rules, string? run, params string[] files)
    {
        byte[] zip = Zip([.. files.Select(name => ($"ann/{name}", (object)Python)), ("bob/node.py", Python)]);
        using ClassDownload download = new(Write("class.zip", zip), new TeacherCommands(run, null), [], rules);
        return download.Use(0, one => one, CancellationToken.None);
    }
}
