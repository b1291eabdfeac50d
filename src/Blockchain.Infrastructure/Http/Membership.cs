using System.Text;
using System.Text.Json.Serialization;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;

namespace Blockchain.Infrastructure.Http;

/// <summary>What a client posts to join.</summary>
/// <param name="Ledger">Hash of the ledger's first block.</param>
/// <param name="Endpoint">Where peers reach it.</param>
/// <param name="Signature">By the key, over <see cref="JoinProof.Digest"/>: nobody joins with a key that is not
/// theirs.</param>
public sealed record JoinBody(
    string Ledger,
    string Name,
    string PublicKey,
    long Incarnation,
    long Attempt,
    string Endpoint,
    string Signature,
    CheckpointDto? Checkpoint = null)
{
    /// <summary>What the client supports (<see cref="VersionHeader"/>).</summary>
    public string? Version { get; init; }

    /// <summary>Signature over <see cref="JoinProof.VersionDigest"/>.</summary>
    public string? VersionSignature { get; init; }

    /// <summary>The client's wall clock, in milliseconds since 1970.</summary>
    public long? UnixMs { get; init; }

    /// <summary>Whether the client asks only to follow.</summary>
    public bool? Follows { get; init; }

    /// <summary>Whether the client is a follower that wants one turn, and pipelines.</summary>
    public bool? Pipelines { get; init; }

    /// <summary>The last 16 key changes that led to the key, oldest first.</summary>
    public KeyHandoverDto[]? KeyHandovers { get; init; }

    /// <summary>CRC-32C of the other members, which shows damage in transit.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Checksum { get; init; }

    /// <summary>Signs a request and the version that it declares.</summary>
    public static JoinBody Signed(Hash ledger, JoinRequest request, Func<Hash, Signature> sign)
    {
        Hash join = JoinProof.Digest(ledger, request);
        string version = VersionHeader.Format(request.Version);
        return From(ledger, request, sign(join)) with
        {
            Version = version,
            UnixMs = request.UnixMs,
            Follows = request.Follows ? true : null,
            Pipelines = request.Pipelines ? true : null,
            KeyHandovers = request.KeyHandovers is [] ? null : [.. request.KeyHandovers.Select(KeyHandoverDto.Of)],
            VersionSignature = sign(JoinProof.VersionDigest(join, version)).ToString(),
        };
    }

    /// <summary>Makes the body from the request and its signature.</summary>
    public static JoinBody From(Hash ledger, JoinRequest request, Signature signature) => new(
        ledger.ToString(),
        request.Name,
        request.PublicKey.ToString(),
        request.Incarnation,
        request.Attempt,
        request.Endpoint,
        signature.ToString(),
        WireConvert.ToDto(request.Checkpoint));

    /// <summary>The request. Name and key are for the bank to judge; the signature is for the host to check.</summary>
    /// <exception cref="FormatFaultException">A field is not what its name says.</exception>
    public JoinRequest ToRequest(out Signature signature)
    {
        signature = Parse.Signature(Signature, "signature");
        return new JoinRequest(
            Parse.Text(Name, ushort.MaxValue / 4, "name"),
            Parse.Key(PublicKey, "publicKey"),
            Parse.Range(Incarnation, "incarnation"),
            Parse.Range(Attempt, "attempt"),
            Parse.Text(Endpoint, Limits.EndpointCharacters, "endpoint"),
            Checkpoint is null ? null : WireConvert.ToCheckpoint(Checkpoint))
        {
            Version = VersionHeader.Read(Version),
            UnixMs = UnixMs is { } time ? Math.Max(0, time) : null,
            Follows = Follows == true,
            Pipelines = Pipelines == true,
            KeyHandovers = KeyHandoverDto.Read(KeyHandovers, Limits.KeyHandovers),
        };
    }
}

/// <summary>What a client signs to join.</summary>
public static class JoinProof
{
    private static readonly byte[] Domain = Encoding.ASCII.GetBytes("blockchain/join/2");

    /// <summary>Binds a declared version to the digest of one join.</summary>
    public static Hash VersionDigest(Hash join, string version)
    {
        CanonicalWriter writer = new();
        writer.Raw("blockchain/version/1"u8);
        writer.Hash(join);
        writer.Text(version);
        return Hash.Of(writer.Written);
    }

    /// <summary>SHA-256 of the domain, the ledger and everything that the join says.</summary>
    public static Hash Digest(Hash ledger, JoinRequest request)
    {
        CanonicalWriter writer = new();
        writer.Raw(Domain);
        writer.Hash(ledger);
        writer.Text(request.Name);
        writer.Key(request.PublicKey);
        writer.U64(request.Incarnation);
        writer.U64(request.Attempt);
        writer.Text(request.Endpoint);
        writer.U8(request.Checkpoint is null ? (byte)0 : (byte)1);
        request.Checkpoint?.Write(writer);
        return Hash.Of(writer.Written);
    }
}

/// <summary>What a client posts to leave.</summary>
/// <param name="Signature">By its key, over <see cref="LeaveProof.Digest"/>.</param>
public sealed record LeaveBody(int Client, int Epoch, string Signature)
{
    /// <summary>The signature as a value.</summary>
    /// <exception cref="FormatFaultException">A field is not what its name says.</exception>
    public Signature ToSignature()
    {
        Parse.Number(Client, "client");
        Parse.Number(Epoch, "epoch");
        return Parse.Signature(Signature, "signature");
    }
}

/// <summary>What a client signs to leave.</summary>
public static class LeaveProof
{
    private static readonly byte[] Domain = Encoding.ASCII.GetBytes("blockchain/leave/1");

    /// <summary>SHA-256 of the domain, ledger, client and epoch: worthless on another ledger or in a later
    /// view.</summary>
    public static Hash Digest(Hash ledger, int client, int epoch)
    {
        CanonicalWriter writer = new();
        writer.Raw(Domain);
        writer.Hash(ledger);
        writer.U32(client);
        writer.U32(epoch);
        return Hash.Of(writer.Written);
    }
}

/// <summary>The bank's yes to a <see cref="JoinBody"/>.</summary>
/// <param name="Ledger">Hash of the ledger's first block.</param>
/// <param name="LeaseMs">Silence after which a member is evicted, in milliseconds.</param>
/// <param name="View">The first view to install.</param>
public sealed record JoinAnswerDto(
    long Incarnation, int Id, string Ledger, string BankKey, int LeaseMs, ViewDto View)
{
    /// <summary>CRC-32C of the other members; present if the join had a checksum.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Checksum { get; init; }

    /// <summary>Makes the answer.</summary>
    public static JoinAnswerDto From(JoinAccepted answer) => new(
        answer.Incarnation,
        answer.Id,
        answer.Ledger.ToString(),
        answer.BankKey.ToString(),
        answer.LeaseMs,
        WireConvert.ToDto(answer.View));

    /// <summary>The answer as the process takes it.</summary>
    /// <exception cref="FormatFaultException">A field is not what its name says.</exception>
    public JoinAccepted ToAccepted() => new(
        Parse.Range(Incarnation, "incarnation"),
        Parse.Number(Id, "id"),
        Parse.Hash(Ledger, "ledger"),
        Parse.Key(BankKey, "bankKey"),
        Parse.Number(LeaseMs, "leaseMs"),
        WireConvert.ToView(View));
}
