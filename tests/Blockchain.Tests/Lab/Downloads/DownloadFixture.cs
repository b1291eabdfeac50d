using System.IO.Compression;
using System.Text;
using Blockchain.Lab.Exams;

namespace Blockchain.Tests.Lab.Downloads;

/// <summary>Writes class downloads into a temporary folder and prepares their submissions.</summary>
public abstract class DownloadFixture : IDisposable
{
    protected const string Python = "import sys\nfor line in sys.stdin: print('{}')";
    protected const string Java = "public class Node { public static void main(String[] a) { Json.write(1); } }";
    protected const string JsonClass = "final class Json { }";

    protected string Root { get; } = Directory.CreateTempSubdirectory("blockchain test-").FullName;

    public void Dispose()
    {
        Directory.Delete(Root, recursive: true);
        GC.SuppressFinalize(this);
    }

    /// <summary>A zip file of entries whose content is a string or a byte array.</summary>
    protected static byte[] Zip(params (string Name, object Content)[] files) => Zip(zip =>
    {
        foreach ((string name, object content) in files)
        {
            using Stream stream = zip.CreateEntry(name).Open();
            stream.Write(Bytes(content));
        }
    });

    protected static byte[] Zip(Action<ZipArchive> fill, Encoding? encoding = null)
    {
        using MemoryStream bytes = new();
        using (ZipArchive zip = new(bytes, ZipArchiveMode.Create, leaveOpen: true, encoding))
        {
            fill(zip);
        }

        return bytes.ToArray();
    }

    protected static T[] Each<T>(string path, Func<Submission, T> use, string? run = null, string? build = null)
    {
        using ClassDownload download = new(path, run, build, []);
        return [.. Enumerable.Range(0, download.Count).Select(i => download.Use(i, use, CancellationToken.None))];
    }

    /// <summary>Each student's name, ID and main file or problem.</summary>
    protected static string[] Rows(string path) =>
        Each(path, one => $"{one.Student}|{one.Id}|{one.Problem ?? one.MainFile.Replace('\\', '/')}");

    protected static string[] FilesOf(Submission one) =>
        [.. Directory.GetFiles(one.Folder).Select(path => Path.GetFileName(path)).Order(StringComparer.Ordinal)];

    protected string Write(string name, object content)
    {
        string path = Path.Combine(Root, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllBytes(path, Bytes(content));
        return path;
    }

    protected string Folder(string name, params (string Name, object Content)[] files)
    {
        Array.ForEach(files, file => Write(Path.Combine(name, file.Name), file.Content));
        return Path.Combine(Root, name);
    }

    /// <summary>The download as a folder or a zip file, with or without a folder around its entries.</summary>
    protected string Download(string form, string name, params (string Name, object Content)[] files)
    {
        (string, object)[] wrapped = [.. files.Select(file => ($"{name}/{file.Name}", file.Content))];
        return form switch
        {
            "folder" => Folder(name, files),
            "wrapped folder" => Folder("downloads", wrapped),
            "zip" => Write($"{name}.zip", Zip(files)),
            _ => Write("download.zip", Zip([.. wrapped, ($"__MACOSX/{name}/._x", "")])),
        };
    }

    private static byte[] Bytes(object content) => content as byte[] ?? Encoding.UTF8.GetBytes((string)content);
}
