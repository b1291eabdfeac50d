using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using Npgsql;

namespace Blockchain.Bank.Postgres;

/// <summary>One of the hosts of a connection string.</summary>
/// <param name="Host">A name, an address or a socket folder. Npgsql lets it end in <c>:PORT</c>.</param>
/// <param name="Port">libpq's separate port, or empty.</param>
internal sealed partial record DatabaseServer(string Host, string Port = "")
{
    /// <summary>libpq's default is chosen when it is compiled. Linux distributions use the first folder.</summary>
    public static string DefaultHost => OperatingSystem.IsWindows()
        ? "localhost"
        : Array.Find(["/var/run/postgresql"], Directory.Exists) ?? "/tmp";

    /// <summary>A path, or a name that starts with '@', is a Unix socket.</summary>
    public bool IsSocket => Path.IsPathRooted(Host) || Host.StartsWith('@');

    public bool IsLocal => IsSocket
        || Host.Split(':')[0].Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || (IPEndPoint.TryParse(Host, out IPEndPoint? endpoint) && IPAddress.IsLoopback(endpoint.Address));

    public bool EndsInPort => Port == "" && HostAndPort().IsMatch(Host);

    public override string ToString() => Port switch
    {
        "" => Host,
        _ when Host.Contains(':') && !IsSocket => $"[{Host}]:{Port}",
        _ => $"{Host}:{Port}",
    };

    /// <summary>Makes this the only host of the settings.</summary>
    public void ApplyTo(NpgsqlConnectionStringBuilder settings)
    {
        settings.Host = IsSocket && !EndsInPort ? AvoidSingleColon(Host) : ToString();
        if (Port != "")
        {
            settings.Port = int.Parse(Port, CultureInfo.InvariantCulture);
        }
    }

    // Npgsql takes a single colon for the start of a port, even in a path. "/a:b/../a:b" is the same folder with two.
    private static string AvoidSingleColon(string folder)
    {
        if (!folder.StartsWith('/') || folder.AsSpan().Count(':') != 1)
        {
            return folder;
        }

        int end = $"{folder}/".IndexOf('/', folder.IndexOf(':'));
        (string head, string tail) = (folder[..end], folder[end..]);
        return new DirectoryInfo(head) is { Exists: true, LinkTarget: { } target }
            ? AvoidSingleColon(Path.Combine(Path.GetDirectoryName(head)!, target) + tail)
            : $"{head}/../{Path.GetFileName(head)}{tail}";
    }

    [GeneratedRegex(@"^(\[.*\]|[^:]*):\s*\+?[0-9]+\z")]
    private static partial Regex HostAndPort();
}
