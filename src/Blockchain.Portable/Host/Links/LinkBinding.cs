using Blockchain.Core.Bytes;

namespace Blockchain.Host.Links;

/// <summary>Ties a handshake's signatures to one kind of listener, so that they are worthless on another.</summary>
internal sealed record LinkBinding(byte[] AcceptDomain, byte[] ConnectDomain, Hash? ServerPin)
{
    /// <param name="tlsKey">The pin of the server's TLS key; null without TLS.</param>
    public static LinkBinding Direct(Hash? tlsKey) => new(Handshake.AcceptDomain, Handshake.ConnectDomain, tlsKey);

    public static LinkBinding Web(Hash bankPin) =>
        new([.. "blockchain/web/accept/1"u8], [.. "blockchain/web/connect/1"u8], bankPin);
}
