using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Messages;

/// <summary>Messages from the bank to a client, behind the version byte.</summary>
internal static class FromBankCodec
{
    private const byte NewViewKind = 32;
    private const byte ReceiptKind = 33;
    private const byte RefusedKind = 34;
    private const byte DurableKind = 35;
    private const byte SignedKind = 36;
    private const byte RelayedKind = 37;
    private const byte GetBlocksKind = 38;
    private const byte GetLockStateKind = 39;
    private const byte BookedReceiptKind = 40;
    private const byte ContactKind = 41;
    private const byte SuspendedKind = 42;
    private const byte ChallengedKind = 43;
    private const byte AttestedKind = 44;
    private const byte AdmittedKind = 45;
    private const byte DeclinedKind = 46;
    private const byte InLineKind = 47;
    private const byte RoundKind = 48;
    private const byte NewBlocksKind = 49;

    public static void Write(CanonicalWriter writer, FromBank message)
    {
        switch (message)
        {
            case FromBank.NewView view:
                writer.U8(NewViewKind);
                MessageFields.WriteView(writer, view.View);
                writer.Text(view.Cause);
                break;
            case FromBank.Receipt receipt:
                WriteReceipt(writer, receipt);
                break;
            case FromBank.Refused refused:
                writer.U8(RefusedKind);
                MessageFields.WriteToken(writer, refused.Token);
                writer.U8((byte)refused.Reason);
                break;
            case FromBank.Durable durable:
                writer.U8(DurableKind);
                writer.U64(durable.Index);
                writer.Hash(durable.Hash);
                break;
            case FromBank.Signed signed:
                writer.U8(SignedKind);
                signed.Checkpoint.Write(writer);
                break;
            case FromBank.Relayed relayed:
                writer.U8(RelayedKind);
                PeerCodec.Write(writer, relayed.Frame);
                break;
            case FromBank.GetBlocks query:
                writer.U8(GetBlocksKind);
                writer.U64(query.Id);
                writer.U64(query.From);
                break;
            case FromBank.GetLockState query:
                writer.U8(GetLockStateKind);
                writer.U64(query.Id);
                break;
            case FromBank.Contact contact:
                writer.U8(ContactKind);
                writer.U32(contact.Peer.Id);
                writer.Text(contact.Peer.Endpoint);
                break;
            case FromBank.Suspended suspended:
                writer.U8(SuspendedKind);
                MessageFields.WriteAccounts(writer, suspended.Accounts);
                break;
            case FromBank.Challenged challenged:
                writer.U8(ChallengedKind);
                writer.U32(challenged.From);
                challenged.Question.Write(writer);
                break;
            case FromBank.Attested attested:
                writer.U8(AttestedKind);
                writer.U32(attested.From);
                attested.Attestation.Write(writer);
                break;
            default:
                WriteRoundMessage(writer, message);
                break;
        }
    }

    public static FromBank Read(ref CanonicalReader reader)
    {
        byte kind = reader.U8();
        return kind switch
        {
            NewViewKind => new FromBank.NewView(
                MessageFields.ReadView(ref reader), reader.Text(Limits.CauseCharacters)),
            ReceiptKind or BookedReceiptKind => new FromBank.Receipt(
                MessageFields.ReadToken(ref reader),
                MessageFields.ReadToken(ref reader),
                reader.U64(),
                MessageFields.ReadOutcomes(ref reader),
                reader.Hash())
            { BookedMs = kind == BookedReceiptKind ? reader.U64() : null },
            RefusedKind => new FromBank.Refused(MessageFields.ReadToken(ref reader), ReadRefusal(ref reader)),
            DurableKind => new FromBank.Durable(reader.U64(), reader.Hash()),
            SignedKind => new FromBank.Signed(Checkpoint.Read(ref reader)),
            RelayedKind => new FromBank.Relayed(PeerCodec.Read(ref reader)),
            GetBlocksKind => new FromBank.GetBlocks(reader.U64(), reader.U64()),
            GetLockStateKind => new FromBank.GetLockState(reader.U64()),
            ContactKind => new FromBank.Contact(new MemberInfo(reader.U32(), reader.Text(Limits.EndpointCharacters))),
            SuspendedKind => new FromBank.Suspended(MessageFields.ReadAccounts(ref reader, ushort.MaxValue)),
            ChallengedKind => new FromBank.Challenged(reader.U32(), Challenge.Read(ref reader)),
            AttestedKind => new FromBank.Attested(reader.U32(), Attestation.Read(ref reader)),
            AdmittedKind => new FromBank.Admitted(reader.U64(), reader.U64(), MessageFields.ReadView(ref reader)),
            DeclinedKind => new FromBank.Declined(reader.U64(), reader.U64()),
            InLineKind => new FromBank.InLine(reader.U32(), MessageFields.ReadAccounts(ref reader, Limits.Members)),
            RoundKind => new FromBank.Round(reader.U32(), MessageFields.ReadAccounts(ref reader, Limits.Members)),
            NewBlocksKind =>
                new FromBank.NewBlocks(reader.U64(), MessageFields.ReadBlocks(ref reader, Limits.PushedBlocks)),
            _ => throw new FormatFaultException($"{kind} is not a known kind of message from the bank"),
        };
    }

    private static void WriteReceipt(CanonicalWriter writer, FromBank.Receipt receipt)
    {
        writer.U8(receipt.BookedMs is null ? ReceiptKind : BookedReceiptKind);
        MessageFields.WriteToken(writer, receipt.Token);
        MessageFields.WriteToken(writer, receipt.RecordedToken);
        writer.U64(receipt.FirstIndex);
        MessageFields.WriteOutcomes(writer, receipt.Outcomes);
        writer.Hash(receipt.Head);
        MessageFields.WriteBookingTime(writer, receipt.BookedMs);
    }

    private static void WriteRoundMessage(CanonicalWriter writer, FromBank message)
    {
        switch (message)
        {
            case FromBank.Admitted admitted:
                writer.U8(AdmittedKind);
                writer.U64(admitted.Incarnation);
                writer.U64(admitted.Attempt);
                MessageFields.WriteView(writer, admitted.View);
                break;
            case FromBank.Declined declined:
                writer.U8(DeclinedKind);
                writer.U64(declined.Incarnation);
                writer.U64(declined.Attempt);
                break;
            case FromBank.InLine line:
                writer.U8(InLineKind);
                writer.U32(line.Ahead);
                MessageFields.WriteAccounts(writer, line.Slow);
                break;
            case FromBank.Round round:
                writer.U8(RoundKind);
                writer.U32(round.Epoch);
                MessageFields.WriteAccounts(writer, round.Pipelining);
                break;
            case FromBank.NewBlocks blocks:
                writer.U8(NewBlocksKind);
                writer.U64(blocks.From);
                MessageFields.WriteBlocks(writer, blocks.Blocks);
                break;
            default:
                throw new InvariantException($"{message.GetType().Name} has no number");
        }
    }

    private static Refusal ReadRefusal(ref CanonicalReader reader)
    {
        byte code = reader.U8();
        return code is >= (byte)Refusal.Epoch and <= (byte)Refusal.Malformed
            ? (Refusal)code
            : throw new FormatFaultException($"{code} is not a known refusal reason");
    }
}
