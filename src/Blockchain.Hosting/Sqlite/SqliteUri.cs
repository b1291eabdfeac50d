namespace Blockchain.Hosting.Sqlite;

/// <summary>SQLite URI file names. <see cref="Uri"/> would put the server of a UNC path into the authority, which
/// SQLite requires to be empty.</summary>
public static class SqliteUri
{
    /// <summary>The URI that opens a database without creating or changing any file.</summary>
    public static string Immutable(string path) => Immutable(Path.GetFullPath(path), Path.DirectorySeparatorChar);

    internal static string Immutable(string fullPath, char separator)
    {
        string path = fullPath.Replace(separator, '/').Replace("%", "%25").Replace("?", "%3F").Replace("#", "%23");
        return $"file://{(path.StartsWith('/') ? path : $"/{path}")}?immutable=1";
    }
}
