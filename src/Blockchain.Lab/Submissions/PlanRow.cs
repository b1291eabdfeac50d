using Blockchain.Core.Bytes;

namespace Blockchain.Lab.Submissions;

/// <summary>What the teacher has decided for one submission. A null value is detected as usual.</summary>
/// <param name="Line">The row's line in the plan file.</param>
/// <param name="Program">The path of the main file within the submission.</param>
public sealed record PlanRow(
    int Line, string? Student, string? Id, string? Program, TeacherCommands Commands, bool IsSkipped)
{
    /// <summary>Whether a path within the submission is <see cref="Program"/>, on any operating system.</summary>
    public bool Chooses(string path) => Program is not null && Comparable(path) == Comparable(Program);

    private static string Comparable(string path)
    {
        string plain = Characters.Plain(path).Replace('\\', '/').Trim();
        return plain.StartsWith("./", StringComparison.Ordinal) ? plain[2..] : plain;
    }
}
