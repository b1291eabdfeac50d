using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Infrastructure.Links;

/// <summary>Ties a handshake's signatures to one kind of listener, so that they are worthless on another.</summary>
public sealed record LinkBinding(byte[] AcceptDomain, byte[] ConnectDomain, Hash? ServerPin)
{
    /// <summary>Whether the server may also sign without the pin, as it does if it has no TLS.</summary>
    public bool IsPinOptional { get; private init; }

    /// <summary>An unencrypted address can have a pin: a wrapper adds TLS, or it comes from a tab's backup.</summary>
    public static LinkBinding ForDial(Uri address) =>
        Direct(Pin.Of(address)) with { IsPinOptional = address.Scheme == Uri.UriSchemeWs };

    /// <param name="tlsKey">The pin of the server's TLS key; null without TLS.</param>
    public static LinkBinding Direct(Hash? tlsKey) => new(Handshake.AcceptDomain, Handshake.ConnectDomain, tlsKey);

    public static LinkBinding Web(Hash bankPin) =>
        new([.. "blockchain/web/accept/1"u8], [.. "blockchain/web/connect/1"u8], bankPin);
}
