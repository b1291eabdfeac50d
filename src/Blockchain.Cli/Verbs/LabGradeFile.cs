using System.Text;
using Blockchain.Lab.Submissions;

namespace Blockchain.Cli.Verbs;

/// <summary>Creates a file of grades without losing those of an earlier run.</summary>
internal static class LabGradeFile
{
    /// <summary>Copies what the file holds to an unused name, and opens it for this run alone.</summary>
    public static StreamWriter Create(string path)
    {
        // A device or a pipe has no length.
        FileInfo earlier = new(path);
        if (earlier.Exists && (earlier.ResolveLinkTarget(returnFinalTarget: true) ?? earlier)
            is FileInfo { Exists: true, Length: > 0 })
        {
            string copy = Beside(FileKinds.Unique(earlier.Name, name => Path.Exists(Beside(name))));
            earlier.CopyTo(copy);
            LabSettings.Report($"the earlier {path} is kept as {copy}");
        }

        // The byte order mark makes Excel read names as UTF-8.
        return new StreamWriter(new FileStream(path, FileMode.Create, FileAccess.Write, FileShare.None), Encoding.UTF8);

        string Beside(string name) => Path.Join(Path.GetDirectoryName(path), name);
    }
}
