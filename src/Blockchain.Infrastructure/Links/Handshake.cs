using System.Net.WebSockets;
using System.Security.Cryptography;
using System.Text;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Infrastructure.Links;

/// <summary>
/// First on every link: both sides prove that they hold their keys, by signing what both have just drawn at random. A
/// recorded proof is of no use later, one side's proof is not the other's, and a proof for one ledger or pair of
/// processes is none for another. With TLS both also sign the server's key, so that a proof is worth nothing on any
/// connection but the one that it was made for.
/// </summary>
public static class Handshake
{
    private const byte Version = 2;
    private const byte HelloKind = 1;
    private const byte ChallengeKind = 2;
    private const byte ProofKind = 3;
    private const byte WelcomeKind = 4;
    private const int PlainChallengeBytes = 2 + Hash.Size + Signature.Size;

    // Begins the refusal: the side that called knows it by this.
    private const string OtherLedger = "the caller is of another ledger: ";
    private const string Unknown = " is not known here";
    private const string WrongKey = "the other side does not hold the key of ";
    private const string TooOld = "is older than 0.11.0. Upgrade it";
    internal static readonly byte[] AcceptDomain = Encoding.ASCII.GetBytes("blockchain/link/accept/2");
    internal static readonly byte[] ConnectDomain = Encoding.ASCII.GetBytes("blockchain/link/connect/2");

    /// <summary>The side that was called.</summary>
    /// <param name="ledger">Hash of the ledger's first block.</param>
    /// <param name="self">Own number, 0 for the bank.</param>
    /// <param name="findKey">The key of a caller's number; null for callers that are not known.</param>
    /// <returns>Who is calling.</returns>
    /// <exception cref="LinkFaultException">Says what failed; the caller is told too.</exception>
    public static Task<LinkTerms> AcceptAsync(
        WebSocket socket,
        Hash ledger,
        int self,
        KeyPair keys,
        Func<int, ValueTask<PublicKey?>> findKey,
        LinkBinding binding,
        CancellationToken cancellationToken) => GuardAsync(socket, cancellationToken, async token =>
        {
            byte[] hello = await ReceiveAsync(socket, token);
            bool hasOffer = HandshakeChecksum.ReadOffer(hello);
            (int peer, Hash theirs) = ReadHello(hello, ledger, self);
            if (!hasOffer)
            {
                throw new LinkFaultException($"the caller {TooOld}, or reload the page");
            }

            PublicKey peerKey = await findKey(peer)
                ?? throw new LinkFaultException($"client {peer}{Unknown}");
            Exchange exchange = new(ledger, self, peer, theirs, Draw(), binding.ServerPin);
            CanonicalWriter challenge = Start(ChallengeKind);
            challenge.Hash(exchange.AcceptNonce);
            challenge.Signature(keys.Sign(exchange.Digest(binding.AcceptDomain)));
            await SendAsync(socket, HandshakeChecksum.Append(challenge.Written), token);
            (Signature proof, ProgramVersion version) = ReadProof(await ReceiveAsync(socket, token));
            Check(proof, exchange.Digest(binding.ConnectDomain), peerKey, peer);
            await SendAsync(socket, FinishLast(Start(WelcomeKind)), token);
            return new LinkTerms(peer, version);
        });

    /// <summary>The side that calls.</summary>
    /// <exception cref="LinkFaultException">Says what failed; the other side is told too.</exception>
    internal static Task<LinkTerms> ConnectAsync(
        WebSocket socket, LinkParties parties, LinkBinding binding, CancellationToken cancellationToken) =>
        GuardAsync(socket, cancellationToken, async token =>
        {
            (Hash ledger, int self, KeyPair keys, int peer, PublicKey peerKey) = parties;
            byte[] hello = WriteHello(parties);
            Hash nonce = new(hello.AsSpan(^Hash.Size..));
            await SendAsync(socket, hello, token);
            byte[] challenge = await ReceiveAsync(socket, token);
            (Hash theirs, Signature signature) = challenge.Length == PlainChallengeBytes
                ? throw new LinkFaultException($"{(peer == Limits.Bank ? "the bank" : $"client {peer}")} {TooOld}")
                : ReadChallenge(HandshakeChecksum.Remove(challenge));
            Exchange exchange = new(ledger, peer, self, nonce, theirs, binding.ServerPin);
            if (binding is { IsPinOptional: true, ServerPin: not null }
                && !new EcdsaP256().Verify(peerKey, exchange.Digest(binding.AcceptDomain), signature))
            {
                exchange = exchange with { TlsKey = null };
            }

            Check(signature, exchange.Digest(binding.AcceptDomain), peerKey, peer);
            CanonicalWriter proof = Start(ProofKind);
            proof.Signature(keys.Sign(exchange.Digest(binding.ConnectDomain)));
            await SendAsync(socket, FinishLast(proof), token);
            return new LinkTerms(peer, ReadWelcome(await ReceiveAsync(socket, token)));
        });

    /// <summary>Precedes the handshake at the web listener. What counts is the version in the handshake, which has a
    /// checksum.</summary>
    public static Task ExchangeVersionsAsync(WebSocket socket, CancellationToken cancellationToken) =>
        GuardAsync(socket, cancellationToken, async token =>
        {
            await SendAsync(socket, Encoding.ASCII.GetBytes(VersionHeader.Format(ProgramVersion.Current)), token);
            return VersionHeader.Read(Encoding.UTF8.GetString(await ReceiveAsync(socket, token)));
        });

    private static async Task<T> GuardAsync<T>(
        WebSocket socket, CancellationToken cancellationToken, Func<CancellationToken, Task<T>> exchange)
    {
        using CancellationTokenSource timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(LinkLimits.HandshakeTimeout);
        try
        {
            return await exchange(timeout.Token);
        }
        catch (Exception fault) when (fault is LinkFaultException or FormatFaultException)
        {
            await RefuseAsync(socket, fault.Message);
            throw fault as LinkFaultException ?? new LinkFaultException(fault.Message, fault);
        }
        catch (WebSocketException) when (socket.CloseStatusDescription is { Length: > 0 } reason)
        {
            // A browser completes the close by itself, so the receive fails instead of returning the close message.
            throw Refused(reason);
        }
        catch (WebSocketException lost)
        {
            throw new LinkFaultException(
                LinkFaultException.Explain(lost, "the connection was lost during the handshake"), lost)
            {
                IsLost = !LinkFaultException.IsBreach(lost),
            };
        }
        catch (OperationCanceledException late) when (!cancellationToken.IsCancellationRequested)
        {
            throw new LinkFaultException(
                $"the other side did not finish the handshake within {LinkLimits.HandshakeTimeout.TotalSeconds:0} s",
                late);
        }
    }

    private static LinkFaultException Refused(string? reason) => new($"the other side refused the link: {reason}")
    {
        IsOtherLedger = reason?.StartsWith(OtherLedger, StringComparison.Ordinal) == true,
        IsUnknown = reason?.EndsWith(Unknown, StringComparison.Ordinal) == true
            || reason?.StartsWith(WrongKey, StringComparison.Ordinal) == true,
    };

    private static async Task RefuseAsync(WebSocket socket, string reason)
    {
        using CancellationTokenSource timeout = new(LinkLimits.CloseTimeout);
        try
        {
            await socket.CloseOutputAsync(LinkLimits.RefusalStatus, LinkLimits.Cut(reason), timeout.Token);
        }
        catch (Exception fault) when (fault is WebSocketException or OperationCanceledException)
        {
            // It is gone, or does not listen: it need not hear the reason.
        }
    }

    private static byte[] WriteHello(LinkParties parties)
    {
        CanonicalWriter writer = Start(HelloKind);
        writer.Hash(parties.Ledger);
        writer.U32(parties.Self);
        writer.U32(parties.Peer);
        writer.Hash(Draw());
        byte[] hello = writer.ToArray();
        HandshakeChecksum.WriteOffer(hello);
        return hello;
    }

    private static (int Peer, Hash Nonce) ReadHello(byte[] bytes, Hash ledger, int self)
    {
        CanonicalReader reader = Open(bytes, HelloKind);
        Hash theirLedger = reader.Hash();
        int peer = reader.U32();
        int wanted = reader.U32();
        Hash nonce = reader.Hash();
        reader.End();
        if (theirLedger != ledger)
        {
            throw new LinkFaultException($"{OtherLedger}{theirLedger.Short}, and this is {ledger.Short}");
        }

        return wanted == self
            ? (peer, nonce)
            : throw new LinkFaultException($"the caller wants {wanted}; this is {self}");
    }

    private static (Hash Nonce, Signature Signature) ReadChallenge(byte[] bytes)
    {
        CanonicalReader reader = Open(bytes, ChallengeKind);
        Hash nonce = reader.Hash();
        Signature signature = reader.Signature();
        reader.End();
        return (nonce, signature);
    }

    private static (Signature Signature, ProgramVersion Version) ReadProof(byte[] bytes)
    {
        CanonicalReader reader = Open(HandshakeChecksum.Remove(bytes), ProofKind);
        Signature signature = reader.Signature();
        return (signature, ReadLast(ref reader));
    }

    private static ProgramVersion ReadWelcome(byte[] bytes)
    {
        CanonicalReader reader = Open(HandshakeChecksum.Remove(bytes), WelcomeKind);
        return ReadLast(ref reader);
    }

    // Each side's last message ends with its version.
    private static byte[] FinishLast(CanonicalWriter writer)
    {
        writer.Text(VersionHeader.Format(ProgramVersion.Current));
        return HandshakeChecksum.Append(writer.Written);
    }

    private static ProgramVersion ReadLast(ref CanonicalReader reader)
    {
        ProgramVersion version = VersionHeader.Read(reader.Text(LinkLimits.HandshakeBytes));
        reader.End();
        return ProgramVersion.Current.FindMismatch(version) is { } remedy
            ? throw new LinkFaultException(remedy)
            : version;
    }

    private static void Check(Signature signature, Hash digest, PublicKey key, int peer)
    {
        if (!new EcdsaP256().Verify(key, digest, signature))
        {
            throw new LinkFaultException($"{WrongKey}{peer}");
        }
    }

    private static Hash Draw()
    {
        Span<byte> nonce = stackalloc byte[Hash.Size];
        RandomNumberGenerator.Fill(nonce);
        return new Hash(nonce);
    }

    private static CanonicalWriter Start(byte kind)
    {
        CanonicalWriter writer = new();
        writer.U8(Version);
        writer.U8(kind);
        return writer;
    }

    private static CanonicalReader Open(byte[] bytes, byte kind)
    {
        CanonicalReader reader = new(bytes);
        byte version = reader.U8();
        if (version != Version)
        {
            throw new LinkFaultException($"the handshake has version {version}; this program speaks {Version}");
        }

        byte got = reader.U8();
        return got == kind
            ? reader
            : throw new LinkFaultException($"step {kind} of the handshake was expected, not {got}");
    }

    private static async Task SendAsync(WebSocket socket, byte[] message, CancellationToken cancellationToken) =>
        await socket.SendAsync(message, WebSocketMessageType.Binary, endOfMessage: true, cancellationToken);

    private static async Task<byte[]> ReceiveAsync(WebSocket socket, CancellationToken cancellationToken)
    {
        byte[] buffer = new byte[LinkLimits.HandshakeBytes];
        int length = 0;
        while (length < buffer.Length)
        {
            ValueWebSocketReceiveResult received =
                await socket.ReceiveAsync(buffer.AsMemory(length), cancellationToken);
            length += received.Count;
            if (received.MessageType == WebSocketMessageType.Close)
            {
                throw Refused(socket.CloseStatusDescription);
            }

            if (received.EndOfMessage)
            {
                return buffer[..length];
            }
        }

        throw new LinkFaultException($"a message of the handshake has more than {buffer.Length} bytes");
    }

    /// <summary>What both sign: everything that makes this link this one and no other.</summary>
    internal readonly record struct Exchange(Hash Ledger, int Accepting, int Connecting, Hash ConnectNonce,
        Hash AcceptNonce, Hash? TlsKey)
    {
        public Hash Digest(byte[] domain)
        {
            CanonicalWriter writer = new();
            writer.Raw(domain);
            writer.Hash(Ledger);
            writer.U32(Accepting);
            writer.U32(Connecting);
            writer.Hash(ConnectNonce);
            writer.Hash(AcceptNonce);
            writer.Hash(TlsKey ?? Hash.Empty);
            return Hash.Of(writer.Written);
        }
    }
}
