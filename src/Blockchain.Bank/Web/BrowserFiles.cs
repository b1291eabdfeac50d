using System.Text;
using System.Text.RegularExpressions;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Files;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.StaticFiles;
using Microsoft.Net.Http.Headers;

namespace Blockchain.Bank.Web;

/// <summary>Serves the browser client's static site. It is read once, so that no request reaches the file system, and
/// an upgrade on disk cannot mix two versions.</summary>
/// <remarks>Every file is also served under <c>/v/VERSION</c>, where browsers cache it for good. The page at <c>/</c>
/// links there, and the scripts refer to each other by relative URLs, so a return visit asks for none of them.
/// </remarks>
public sealed partial class BrowserFiles
{
    private const string Variable = "BLOCKCHAIN_BROWSER_FILES";
    private const string Index = "index.html";
    private const string Manifest = $"/{WebTitle.Manifest}";
    private static readonly (string Name, string Suffix)[] Encodings = [("br", ".br"), ("gzip", ".gz")];

    private readonly FileExtensionContentTypeProvider _types = new();
    private readonly Dictionary<string, Content> _files = [];
    private readonly PathString _versioned;

    /// <param name="title">The group's name; null for none.</param>
    /// <exception cref="StoreFaultException">A file cannot be read.</exception>
    public BrowserFiles(string folder, string? title)
    {
        try
        {
            // These options skip hidden files.
            EnumerationOptions visible = new() { RecurseSubdirectories = true, IgnoreInaccessible = false };
            foreach (string path in Directory.EnumerateFiles(folder, "*", visible))
            {
                string name = Path.GetRelativePath(folder, path).Replace(Path.DirectorySeparatorChar, '/');
                _files[$"/{name}"] = new Content(File.ReadAllBytes(path));
            }
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new StoreFaultException($"cannot read the browser client in {folder}: {fault.Message}", fault);
        }

        Hash version = _files.OrderBy(file => file.Key, StringComparer.Ordinal).Aggregate(
            Hash.Empty, (hash, file) => Hash.Link(hash, Encoding.UTF8.GetBytes($"{file.Key} {file.Value.Tag}")));
        _versioned = $"/v/{$"{version}"[..16]}";
        if (_files.TryGetValue($"/{Index}", out Content? page))
        {
            string linked = LinkedFile().Replace(Encoding.UTF8.GetString(page.Bytes), $"{_versioned}$&");
            _files["/"] = new Content(Encoding.UTF8.GetBytes(linked));
        }

        if (title is not null && _files.TryGetValue(Manifest, out Content? manifest))
        {
            _files[Manifest] = new Content(Encoding.UTF8.GetBytes(WebTitle.NameManifest(manifest.Bytes, title)));
            Array.ForEach(Encodings, each => _files.Remove(Manifest + each.Suffix));
        }
    }

    public static string DefaultFolder => Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } chosen
        ? chosen
        : FolderFor(AppContext.BaseDirectory);

    /// <summary>The site beside a program, or the checkout's for a program that <c>dotnet run</c> built.</summary>
    public static string FolderFor(string programFolder)
    {
        string beside = Path.Combine(programFolder, "browser");
        DirectoryInfo? project = new DirectoryInfo(programFolder).Parent?.Parent?.Parent;
        return project is { Name: "Blockchain.Cli", Parent.Parent: { } checkout } && !Directory.Exists(beside)
            ? Path.Combine(checkout.FullName, "artifacts", "browser")
            : beside;
    }

    /// <returns>Null if the folder holds a site.</returns>
    public static string? FaultOf(string folder) => File.Exists(Path.Combine(folder, Index))
        ? null
        : $"the browser client is missing: there is no {Index} in {folder}. In a checkout, build it with "
            + "'dotnet publish src/Blockchain.Browser'. Keep a release's 'browser' folder beside the program, "
            + $"or set {Variable} to that folder.";

    /// <summary>Middleware for requests that match no route.</summary>
    public Task ServeAsync(HttpContext context, RequestDelegate next)
    {
        HttpRequest request = context.Request;
        bool isVersioned = request.Path.StartsWithSegments(_versioned, out PathString rest) && rest != "/";
        string path = (isVersioned ? rest : request.Path).Value ?? "/";
        if (context.GetEndpoint() is not null || request.Method is not ("GET" or "HEAD")
            || !_files.ContainsKey(path))
        {
            return next(context);
        }

        (string? encoding, string? suffix) =
            Array.Find(Encodings, each => Accepts(request, each.Name) && _files.ContainsKey(path + each.Suffix));
        IHeaderDictionary headers = context.Response.Headers;
        headers.ContentEncoding = encoding;
        headers.Append(HeaderNames.Vary, HeaderNames.AcceptEncoding);
        headers.CacheControl = path switch
        {
            // A restored tab would reuse a stored page without asking, and with it all of an old version.
            "/" => "no-store",
            _ when isVersioned || Fingerprinted().IsMatch(path) => "max-age=31536000, immutable",
            _ => "no-cache",
        };
        Content content = _files[path + suffix];

        // A stream is sent in pieces. An array would be copied whole into the buffer of every slow connection.
        MemoryStream body = new(content.Bytes, writable: false);
        return TypedResults.Stream(body, TypeOf(path), entityTag: content.Tag).ExecuteAsync(context);
    }

    private static bool Accepts(HttpRequest request, string encoding) => request.GetTypedHeaders().AcceptEncoding
        .Any(each => each.Value.Equals(encoding, StringComparison.OrdinalIgnoreCase) && each.Quality is not 0);

    // The SDK puts a hash of the content into these names.
    [GeneratedRegex(@"\A/_framework/.+\.[a-z0-9]{10}\.[a-z]+\z")]
    private static partial Regex Fingerprinted();

    // Not the manifest, whose URL identifies an installed page.
    [GeneratedRegex("""(?<=")/[\w./-]+\.(js|css|html|svg)(?=")""")]
    private static partial Regex LinkedFile();

    private string TypeOf(string path)
    {
        if (!_types.TryGetContentType(path == "/" ? Index : path, out string? type))
        {
            return "application/octet-stream";
        }

        return type.StartsWith("text/", StringComparison.Ordinal) ? $"{type}; charset=utf-8" : type;
    }

    private sealed record Content(byte[] Bytes)
    {
        public EntityTagHeaderValue Tag { get; } = new($"\"{Hash.Of(Bytes)}\"");
    }
}
