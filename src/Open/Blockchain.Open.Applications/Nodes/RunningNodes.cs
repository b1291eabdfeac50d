using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Open.Applications.Nodes;

/// <summary>The nodes that run on this machine. Each has a file with its address in its folder for as long as it runs,
/// so that every command finds it, whatever its port is.</summary>
/// <param name="folder">The folder that holds one folder per node.</param>
internal sealed class RunningNodes(string folder)
{
    /// <summary>Where a node listens that was told nothing else, if the port is free.</summary>
    public static readonly Uri Usual = new("http://127.0.0.1:8100");

    private const string FileName = "address";
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    /// <summary>Says where the node of a folder is.</summary>
    /// <param name="node">The node's own folder.</param>
    /// <param name="listening">Where it listens.</param>
    /// <returns>Takes that back.</returns>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    public static IDisposable Tell(string node, Uri listening)
    {
        string path = Path.Combine(node, FileName);
        FolderOwner.WriteText(path, ReachedHere(listening).GetLeftPart(UriPartial.Authority));
        return new Announcement(path);
    }

    /// <summary>Where a node answers; null when none does.</summary>
    public async Task<Uri?> FindAsync(CancellationToken cancellation)
    {
        await foreach (Uri address in FindAllAsync(cancellation))
        {
            return address;
        }

        return null;
    }

    /// <summary>Where nodes answer: in the order of their names, and last whoever is at the usual address. A file that
    /// a killed node left behind means nothing.</summary>
    public async IAsyncEnumerable<Uri> FindAllAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        bool isUsualKnown = false;
        foreach (string file in AddressFiles())
        {
            if (Uri.TryCreate(await ReadAsync(file, cancellation), UriKind.Absolute, out Uri? address)
                && await IsListeningAsync(address, cancellation))
            {
                isUsualKnown |= address == Usual;
                yield return address;
            }
        }

        if (!isUsualKnown && await IsListeningAsync(Usual, cancellation))
        {
            yield return Usual;
        }
    }

    /// <summary>Whether a node of this folder has announced the address.</summary>
    public async Task<bool> HasAsync(Uri address, CancellationToken cancellation) =>
        (await Task.WhenAll(AddressFiles().Select(file => ReadAsync(file, cancellation))))
            .Contains(address.GetLeftPart(UriPartial.Authority));

    private string[] AddressFiles() => Directory.Exists(folder)
        ? [.. Directory.EnumerateDirectories(folder).Order(StringComparer.Ordinal)
            .Select(static node => Path.Combine(node, FileName)).Where(File.Exists)]
        : [];

    private static async Task<string> ReadAsync(string file, CancellationToken cancellation)
    {
        try
        {
            return await File.ReadAllTextAsync(file, cancellation);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // The node has just ended, or it is somebody else's.
            return string.Empty;
        }
    }

    private static async Task<bool> IsListeningAsync(Uri address, CancellationToken cancellation)
    {
        using CancellationTokenSource patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        patience.CancelAfter(Patience);
        using Socket socket = new(SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await socket.ConnectAsync(address.Host, address.Port, patience.Token);
            return true;
        }
        catch (Exception fault) when (fault is SocketException or OperationCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            return false;
        }
    }

    /// <summary>A node that listens at all addresses is reached here at the usual one.</summary>
    public static Uri ReachedHere(Uri listening)
    {
        bool isAny = IPAddress.TryParse(listening.Host.Trim('[', ']'), out IPAddress? address)
            && (address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any));
        return isAny ? new UriBuilder(listening) { Host = IPAddress.Loopback.ToString() }.Uri : listening;
    }

    private sealed class Announcement(string path) : IDisposable
    {
        public void Dispose()
        {
            try
            {
                FolderOwner.Delete(path);
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                // Whoever reads it finds nobody there.
            }
        }
    }
}
