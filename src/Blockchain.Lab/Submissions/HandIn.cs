namespace Blockchain.Lab.Submissions;

/// <summary>The entries of a download that belong to one student.</summary>
/// <param name="Label">The student's file or folder in the download, or the common prefix of several.</param>
/// <param name="Id">The platform's ID; empty if there is none.</param>
/// <param name="Parts">Each entry and its original name, which is empty for the student's own folder.</param>
internal sealed record HandIn(string Label, string Student, string Id, IReadOnlyList<(Entry Entry, string Name)> Parts)
{
    /// <summary>Whether Canvas or Moodle named the entries.</summary>
    public bool IsFromPlatform { get; init; }

    /// <summary>The original names of Canvas uploads, oldest first.</summary>
    public string[] Uploads { get; init; } = [];

    /// <summary>Its row in the teacher's plan; null without a plan.</summary>
    public PlanRow? Plan { get; init; }

    /// <summary>Whether it is a script that stands alone, and has no commands of its own in a plan.</summary>
    public bool IsLooseScript => !IsFromPlatform && !IsFolder && Plan is null or { Commands.Text: "" }
        && SourceFile.Of(Parts[0].Name) is { IsScript: true };

    /// <summary>Whether it is one folder, whose layout the student chose.</summary>
    public bool IsFolder => Parts is [(_, "")];

    /// <summary>Whether the plan, if there is one, lets a path within the submission be the main file.</summary>
    public bool MayStart(string path) => Plan?.Program is null || Plan.Chooses(path);
}
