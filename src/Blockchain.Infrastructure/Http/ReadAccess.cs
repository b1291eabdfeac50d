using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Infrastructure.Http;

/// <summary>The address of a bank or client, and the credentials for reading there.</summary>
/// <param name="Address">With the pin and an invitation's token, if the server uses TLS.</param>
/// <param name="Key">An account's key, to present as a client certificate; null for none.</param>
public sealed record ReadAccess(Uri Address, KeyPair? Key = null)
{
    /// <summary>Whether the key's account has recorded this address as its bank's.</summary>
    public bool IsOwnBank { get; init; }

    /// <summary>Whether it has a key or a token.</summary>
    public bool HasCredentials => Key is not null || Pin.RightOf(Address) is not null;

    /// <summary>Whether a server has turned a request down for its credentials. After many such requests it answers
    /// 429 instead of 403.</summary>
    public static bool IsRefusal(Exception fault) => fault is ApiException { Status: 403 or 429 };

    /// <summary>Connects to the server as a bank.</summary>
    public IBankApi Bank() => Rest.Over<IBankApi>(ConnectToBank(), WireJson.Default);

    /// <summary>Connects to the server as a client.</summary>
    public IClientApi Client() => Rest.Client(Address, Key);

    /// <summary>The same credentials for a member of this bank; null if its endpoint is unusable.</summary>
    public ReadAccess? ToMember(string endpoint, PublicKey key) =>
        Pin.Member(endpoint, key, Pin.RightOf(Address)) is { } member ? new(member, Key) : null;

    internal HttpClient ConnectToBank() => IsOwnBank ? Rest.ConnectToBank(Address, Key) : Rest.Connect(Address, Key);
}
