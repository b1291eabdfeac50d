using System.Net;
using System.Net.Sockets;

namespace Blockchain.Client.Links;

/// <summary>Where the bank may be. Several banks can have one ledger, of which one is active.</summary>
public sealed class BankAddresses
{
    private const string Others = "?or=";
    private readonly Uri[] _named;
    private readonly Func<string, CancellationToken, Task<IPAddress[]>> _lookUp;
    private volatile Uri[] _all;
    private Uri _current;

    /// <summary>Starts with the first.</summary>
    /// <param name="bank">The addresses in one: http://a:8000/?or=b:8000.</param>
    /// <param name="lookUp">Looks a name up; null for the system's way.</param>
    public BankAddresses(Uri bank, Func<string, CancellationToken, Task<IPAddress[]>>? lookUp = null)
    {
        _lookUp = lookUp ?? Dns.GetHostAddressesAsync;
        _all = _named = Split(bank);
        _current = _named[0];
    }

    /// <summary>Called when the client turns to another address.</summary>
    public event Action? Moved;

    /// <summary>Where the bank answered last, or is looked for now.</summary>
    public Uri Current => Volatile.Read(ref _current);

    /// <summary>All that are known.</summary>
    public IReadOnlyList<Uri> All => _all;

    /// <summary>Several addresses as one.</summary>
    /// <param name="others">Each is HOST:PORT.</param>
    public static Uri Join(Uri first, IEnumerable<string> others) =>
        new UriBuilder(first) { Query = Others + string.Join(',', others) }.Uri;

    /// <summary>Looks names up. Each address of a name that has several is one of its own, too: the bank that a name
    /// leads to first may hang.</summary>
    public async Task LookUpAsync(CancellationToken cancellationToken)
    {
        if (!Infrastructure.Links.Transport.Current.ReachesPeers)
        {
            return;
        }

        List<Uri> all = [.. _named];
        foreach (Uri bank in _named.Where(static bank => bank.HostNameType == UriHostNameType.Dns))
        {
            try
            {
                IPAddress[] found = await _lookUp(bank.DnsSafeHost, cancellationToken).ConfigureAwait(false);
                all.AddRange(found.Length < 2 ? [] : found.Select(address => At(bank, address.ToString(), bank.Port)));
            }
            catch (SocketException)
            {
                // Whoever calls the name is told.
            }
        }

        _all = [.. all];
    }

    /// <summary>There is no answer at an address: the next is to be tried.</summary>
    public void Leave(Uri silent)
    {
        Uri[] all = _all;
        Move(silent, all[(Array.IndexOf(all, silent) + 1) % all.Length]);
    }

    /// <summary>The bank has answered at an address.</summary>
    public void Find(Uri answering) => Move(Current, answering);

    // Whoever has noticed the same later changes nothing any more.
    private void Move(Uri from, Uri to)
    {
        if (from != to && ReferenceEquals(Interlocked.CompareExchange(ref _current, to, from), from))
        {
            Moved?.Invoke();
        }
    }

    private static Uri At(Uri bank, string host, int port) => new UriBuilder(bank) { Host = host, Port = port }.Uri;

    private static Uri[] Split(Uri bank)
    {
        if (!bank.Query.StartsWith(Others, StringComparison.Ordinal))
        {
            return [bank];
        }

        Uri first = new UriBuilder(bank) { Query = string.Empty }.Uri;
        return
        [
            first,
            .. bank.Query[Others.Length..].Split(',').Select(other => new Uri($"{bank.Scheme}://{other}"))
                .Select(other => At(first, other.Host, other.Port)),
        ];
    }
}
