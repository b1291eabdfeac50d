using System.Net;
using Microsoft.AspNetCore.Connections;

namespace Blockchain.Hosting.Http;

/// <summary>
/// What one address can have a process with TLS do for it before anybody there has proven who it is. Without limits a
/// stranger keeps a processor busy: with the handshakes of TLS, or by asking for the counters.
/// </summary>
/// <param name="classSize">How many people are expected to arrive together from one address.</param>
public sealed class StrangerLimits(int classSize = 0) : IDisposable
{
    /// <summary>Requests of strangers that are answered at once.</summary>
    public const int Requests = 100;

    // A tab asks for its configuration, a challenge, a link and a few routes before it has an account. The rest is for
    // reloads and retries.
    private const int RequestsPerPerson = 20;

    // A site with all members of a ledger behind one address connects at once when the bank starts.
    private readonly CallerLimit _handshakes = new(ServiceDefaults.UnprovenConnections, TimeSpan.FromMilliseconds(10));
    private readonly CallerLimit _requests =
        new(Requests + (classSize * RequestsPerPerson), TimeSpan.FromMilliseconds(50));

    // Separate, so that a neighbor's requests do not keep a member from proving a key.
    private readonly CallerLimit _proofs =
        new(Requests + (classSize * RequestsPerPerson), TimeSpan.FromMilliseconds(50));

    /// <summary>Called before a handshake costs anything.</summary>
    /// <exception cref="IOException">There were too many: the connection ends.</exception>
    public void CountHandshake(ConnectionContext connection)
    {
        if (!_handshakes.Allows((connection.RemoteEndPoint as IPEndPoint)?.Address))
        {
            throw new IOException("too many connections from this address");
        }
    }

    /// <summary>Whether a request of somebody unknown is served now.</summary>
    public bool AllowsRequest(IPAddress? caller) => _requests.Allows(caller);

    /// <summary>Whether a signed challenge is verified now.</summary>
    public bool AllowsProof(IPAddress? caller) => _proofs.Allows(caller);

    /// <inheritdoc/>
    public void Dispose()
    {
        _handshakes.Dispose();
        _requests.Dispose();
        _proofs.Dispose();
    }
}
