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
    private const byte JoinKind = 28;
    private const byte ApplyAfterKind = 29;
    private const byte BlockedKind = 30;
    private const byte IgnoringLockStateKind = 31;

    public static void Write(CanonicalWriter writer, ToBank message)
    {
        switch (message)
        {
            case ToBank.Hello hello:
                WriteHello(writer, hello);
                break;
            case ToBank.Heartbeat heartbeat:
                writer.U8(heartbeat.AwaitsTurn ? WaitingHeartbeatKind : HeartbeatKind);
                writer.U32(heartbeat.Epoch);
                writer.U64(heartbeat.Settled);
                break;
            case ToBank.Apply apply:
                WriteApply(writer, apply);
                break;
            case ToBank.Join join:
                WriteJoin(writer, join);
                break;
            case ToBank.Blocked blocked:
                writer.U8(BlockedKind);
                MessageFields.WriteAccounts(writer, blocked.By);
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
                MessageFields.WriteBlocks(writer, blocks.Page);
                break;
            case ToBank.LockState state:
                WriteLockState(writer, state);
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
            JoinKind => new ToBank.Join(reader.U64(), reader.U64(), reader.U64(), MessageFields.ReadFlag(ref reader)),
            BlockedKind => new ToBank.Blocked(MessageFields.ReadAccounts(ref reader, Limits.Members)),
            ApplyKind or ApplyAfterKind => new ToBank.Apply(new SignedRequest(
                reader.U32(),
                MessageFields.ReadToken(ref reader),
                SignedRequest.ReadTransfers(ref reader),
                reader.Signature()))
            { Predecessor = kind == ApplyAfterKind ? MessageFields.ReadToken(ref reader) : null },
            RelayKind => new ToBank.Relay(PeerCodec.Read(ref reader)),
            LeaveKind => new ToBank.Leave(),
            BlocksKind => new ToBank.Blocks(reader.U64(), MessageFields.ReadBlocks(ref reader, Limits.FetchBlocks)),
            LockStateKind or IgnoringLockStateKind => new ToBank.LockState(
                reader.U64(), MessageFields.ReadFlag(ref reader), reader.U32(),
                MessageFields.ReadAccounts(ref reader, Limits.Members))
            { Ignored = kind == IgnoringLockStateKind ? MessageFields.ReadIgnored(ref reader) : [] },
            WallClockKind => new ToBank.WallClock(reader.U64()),
            ChallengeKind => new ToBank.Challenge(Challenge.Read(ref reader)),
            AttestKind => new ToBank.Attest(reader.U32(), Attestation.Read(ref reader)),
            _ => throw new FormatFaultException($"{kind} is not a known kind of message to the bank"),
        };
    }

    private static Checkpoint? ReadCheckpoint(ref CanonicalReader reader) =>
        MessageFields.ReadFlag(ref reader) ? Checkpoint.Read(ref reader) : null;

    private static void WriteHello(CanonicalWriter writer, ToBank.Hello hello)
    {
        writer.U8(HelloKind);
        writer.U64(hello.Incarnation);
        writer.Text(hello.Endpoint);
        writer.U64(hello.Settled);
        MessageFields.WriteFlag(writer, hello.Checkpoint is not null);
        hello.Checkpoint?.Write(writer);
    }

    private static void WriteApply(CanonicalWriter writer, ToBank.Apply apply)
    {
        writer.U8(apply.Predecessor is null ? ApplyKind : ApplyAfterKind);
        writer.U32(apply.Request.Epoch);
        MessageFields.WriteToken(writer, apply.Request.Token);
        SignedRequest.WriteTransfers(writer, apply.Request.Transfers);
        writer.Signature(apply.Request.Signature);
        if (apply.Predecessor is { } predecessor)
        {
            MessageFields.WriteToken(writer, predecessor);
        }
    }

    private static void WriteLockState(CanonicalWriter writer, ToBank.LockState state)
    {
        writer.U8(state.Ignored is [] ? LockStateKind : IgnoringLockStateKind);
        writer.U64(state.Id);
        MessageFields.WriteFlag(writer, state.IsHeld);
        writer.U32(state.FirstInQueue);
        MessageFields.WriteAccounts(writer, state.WaitingFor);
        if (state.Ignored is not [])
        {
            MessageFields.WriteIgnored(writer, state.Ignored);
        }
    }

    private static void WriteJoin(CanonicalWriter writer, ToBank.Join join)
    {
        writer.U8(JoinKind);
        writer.U64(join.Incarnation);
        writer.U64(join.Attempt);
        writer.U64(join.Settled);
        MessageFields.WriteFlag(writer, join.Pipelines);
    }
}
