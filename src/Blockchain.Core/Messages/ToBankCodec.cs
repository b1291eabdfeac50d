using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Messages;

/// <summary>Messages from a client to the bank, behind the version byte.</summary>
internal static class ToBankCodec
{
    private const byte HelloKind = 16;
    private const byte HeartbeatKind = 17;
    private const byte ApplyKind = 18;
    private const byte RelayKind = 19;
    private const byte LeaveKind = 20;
    private const byte BlocksKind = 21;
    private const byte LockStateKind = 22;
    private const byte WallClockKind = 23;
    private const byte FollowKind = 24;
    private const byte WaitingHeartbeatKind = 25;
    private const byte ChallengeKind = 26;
    private const byte AttestKind = 27;

    private delegate T ReadItem<T>(ref CanonicalReader reader);

    public static void Write(CanonicalWriter writer, ToBank message)
    {
        switch (message)
        {
            case ToBank.Hello hello:
                writer.U8(HelloKind);
                writer.U64(hello.Incarnation);
                writer.Text(hello.Endpoint);
                writer.U64(hello.Settled);
                MessageFields.WriteFlag(writer, hello.Checkpoint is not null);
                hello.Checkpoint?.Write(writer);
                break;
            case ToBank.Heartbeat heartbeat:
                writer.U8(heartbeat.AwaitsTurn ? WaitingHeartbeatKind : HeartbeatKind);
                writer.U32(heartbeat.Epoch);
                writer.U64(heartbeat.Settled);
                break;
            case ToBank.Apply apply:
                writer.U8(ApplyKind);
                writer.U32(apply.Request.Epoch);
                MessageFields.WriteToken(writer, apply.Request.Token);
                SignedRequest.WriteTransfers(writer, apply.Request.Transfers);
                writer.Signature(apply.Request.Signature);
                break;
            case ToBank.Relay relay:
                writer.U8(RelayKind);
                PeerCodec.Write(writer, relay.Frame);
                break;
            case ToBank.Leave:
                writer.U8(LeaveKind);
                break;
            case ToBank.Blocks blocks:
                writer.U8(BlocksKind);
                writer.U64(blocks.Id);
                WriteList(writer, blocks.Page, static (to, block) => to.Prefixed(block.Canonical.Span));
                break;
            case ToBank.LockState state:
                writer.U8(LockStateKind);
                writer.U64(state.Id);
                MessageFields.WriteFlag(writer, state.IsHeld);
                writer.U32(state.FirstInQueue);
                WriteList(writer, state.WaitingFor, static (to, member) => to.U32(member));
                break;
            case ToBank.WallClock clock:
                writer.U8(WallClockKind);
                writer.U64(clock.UnixMs);
                break;
            case ToBank.Follow follow:
                writer.U8(FollowKind);
                MessageFields.WriteFlag(writer, follow.IsTakingPart);
                break;
            case ToBank.Challenge challenge:
                writer.U8(ChallengeKind);
                challenge.Question.Write(writer);
                break;
            case ToBank.Attest attest:
                writer.U8(AttestKind);
                writer.U32(attest.To);
                attest.Attestation.Write(writer);
                break;
            default:
                throw new InvariantException($"{message.GetType().Name} has no number");
        }
    }

    public static ToBank Read(ref CanonicalReader reader)
    {
        byte kind = reader.U8();
        return kind switch
        {
            HelloKind => new ToBank.Hello(
                reader.U64(), reader.Text(Limits.EndpointCharacters), reader.U64(), ReadCheckpoint(ref reader)),
            HeartbeatKind or WaitingHeartbeatKind =>
                new ToBank.Heartbeat(reader.U32(), reader.U64()) { AwaitsTurn = kind == WaitingHeartbeatKind },
            FollowKind => new ToBank.Follow(MessageFields.ReadFlag(ref reader)),
            ApplyKind => new ToBank.Apply(new SignedRequest(
                reader.U32(),
                MessageFields.ReadToken(ref reader),
                SignedRequest.ReadTransfers(ref reader),
                reader.Signature())),
            RelayKind => new ToBank.Relay(PeerCodec.Read(ref reader)),
            LeaveKind => new ToBank.Leave(),
            BlocksKind => new ToBank.Blocks(
                reader.U64(), ReadList(ref reader, Limits.FetchBlocks, static (ref at) => Block.Decode(at.Prefixed()))),
            LockStateKind => new ToBank.LockState(
                reader.U64(), MessageFields.ReadFlag(ref reader), reader.U32(),
                ReadList(ref reader, Limits.Members, static (ref at) => at.U32())),
            WallClockKind => new ToBank.WallClock(reader.U64()),
            ChallengeKind => new ToBank.Challenge(Challenge.Read(ref reader)),
            AttestKind => new ToBank.Attest(reader.U32(), Attestation.Read(ref reader)),
            _ => throw new FormatFaultException($"{kind} is not a known kind of message to the bank"),
        };
    }

    private static Checkpoint? ReadCheckpoint(ref CanonicalReader reader) =>
        MessageFields.ReadFlag(ref reader) ? Checkpoint.Read(ref reader) : null;

    private static void WriteList<T>(CanonicalWriter writer, IReadOnlyList<T> items, Action<CanonicalWriter, T> write)
    {
        writer.U16(checked((ushort)items.Count));
        foreach (T item in items)
        {
            write(writer, item);
        }
    }

    private static List<T> ReadList<T>(ref CanonicalReader reader, int limit, ReadItem<T> read)
    {
        int count = reader.U16();
        List<T> items = count <= limit
            ? []
            : throw new FormatFaultException($"a list has {count} items; the limit is {limit}");
        while (items.Count < count)
        {
            items.Add(read(ref reader));
        }

        return items;
    }
}
