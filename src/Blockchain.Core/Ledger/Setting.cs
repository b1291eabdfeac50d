using System.Collections.Immutable;
using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>Terms of a transfer that moves no money, and changes a <see cref="Mandate"/> or ends a claim. Its amount
/// and payee are 0. Being a transfer, a setting is signed, stored, ordered by the lock and retried like any other.
/// </summary>
public abstract record Setting : TransferTerms
{
    private const byte AllowTag = 0x86;
    private const byte GuardiansTag = 0x87;
    private const byte DisplayNameTag = 0x88;
    private const byte ApproveKeyTag = 0x89;
    private const byte ApproveCorrectionTag = 0x8a;
    private const byte ForgiveTag = 0x8c;
    private const byte MarkPaidTag = 0x8d;

    private protected Setting()
    {
    }

    /// <inheritdoc/>
    public override byte Format => Block.MandateFormat;

    /// <summary>The accounts that it names.</summary>
    public abstract ImmutableArray<int> Accounts { get; }

    internal static Setting Read(ref CanonicalReader reader, byte tag) => tag switch
    {
        AllowTag => Allow.ReadFields(ref reader),
        GuardiansTag => Guardians.ReadFields(ref reader),
        DisplayNameTag => new DisplayName(reader.Text(Limits.DisplayNameCharacters)),
        ApproveKeyTag => new ApproveKey(reader.U32(), reader.Key()),
        ApproveCorrectionTag => new ApproveCorrection(reader.U32(), new(reader.U128()), new(reader.U64())),
        ForgiveTag or MarkPaidTag => new EndClaim(reader.U32(), new(reader.U64()), IsPaid: tag == MarkPaidTag),
        _ => throw new FormatFaultException($"{tag} is not a tag of transfer terms"),
    };

    /// <summary>Lets another account collect up to an amount in total. It replaces what remains; 0 revokes.</summary>
    public sealed record Allow(int Collector, Money Amount) : Setting
    {
        /// <inheritdoc/>
        public override ImmutableArray<int> Accounts => [Collector];

        internal override (byte Tag, string Name) Kind => (AllowTag, "ALLOW");

        internal static Allow ReadFields(ref CanonicalReader reader) => new(reader.U32(), new Money(reader.U64()));

        internal override void WriteFields(CanonicalWriter writer)
        {
            writer.U32(Collector);
            writer.U64(Amount.Minor);
        }
    }

    /// <summary>Names the accounts that may approve a recovery or a correction.</summary>
    /// <param name="Threshold">How many of them must approve; 0 if there are none.</param>
    /// <param name="Members">Ascending.</param>
    public sealed record Guardians(int Threshold, ImmutableArray<int> Members) : Setting
    {
        /// <summary>No guardians.</summary>
        public static Guardians None { get; } = new(0, []);

        /// <inheritdoc/>
        public override ImmutableArray<int> Accounts => Members;

        internal override (byte Tag, string Name) Kind => (GuardiansTag, "GUARDIANS");

        /// <inheritdoc/>
        public bool Equals(Guardians? other) => Threshold == other?.Threshold && Members.SequenceEqual(other.Members);

        /// <inheritdoc/>
        public override int GetHashCode() => Members.Aggregate(Threshold, static (hash, id) => (hash * 31) + id);

        internal static Guardians ReadFields(ref CanonicalReader reader)
        {
            (int threshold, int count) = (reader.U8(), reader.U8());
            int[] members = count <= Limits.Guardians
                ? new int[count]
                : throw new FormatFaultException($"{count} guardians are named; {Limits.Guardians} is the maximum");
            for (int i = 0; i < count; i++)
            {
                members[i] = reader.U32();
            }

            return new Guardians(threshold, [.. members]);
        }

        internal override void WriteFields(CanonicalWriter writer)
        {
            writer.U8(checked((byte)Threshold));
            writer.U8(checked((byte)Members.Length));
            foreach (int member in Members)
            {
                writer.U32(member);
            }
        }
    }

    /// <summary>A name for people, shown beside the account name. Empty for none.</summary>
    public sealed record DisplayName(string Text) : Setting
    {
        /// <inheritdoc/>
        public override ImmutableArray<int> Accounts => [];

        internal override (byte Tag, string Name) Kind => (DisplayNameTag, "DISPLAY_NAME");

        internal override void WriteFields(CanonicalWriter writer) => writer.Text(Text);
    }

    /// <summary>The collector gives up the claim that has this transfer's idempotency key and memo.</summary>
    /// <param name="IsPaid">Whether it was paid in another way, such as cash. Otherwise it is forgiven.</param>
    public sealed record EndClaim(int Payer, Money Amount, bool IsPaid) : Setting
    {
        /// <inheritdoc/>
        public override byte Format => Block.ClaimFormat;

        /// <inheritdoc/>
        public override ImmutableArray<int> Accounts => [Payer];

        internal override (byte Tag, string Name) Kind => IsPaid ? (MarkPaidTag, "MARK_PAID") : (ForgiveTag, "FORGIVE");

        internal override void WriteFields(CanonicalWriter writer)
        {
            writer.U32(Payer);
            writer.U64(Amount.Minor);
        }
    }

    /// <summary>A guardian's approval for another account.</summary>
    public abstract record Approval : Setting
    {
        private protected Approval(int account) => Account = account;

        /// <summary>The account whose guardian approves.</summary>
        public int Account { get; }

        /// <inheritdoc/>
        public override ImmutableArray<int> Accounts => [Account];

        /// <summary>The deposit that it concerns; null for a key.</summary>
        internal TransferId? Subject => (this as ApproveCorrection)?.Deposit;
    }

    /// <summary>Approves a new key.</summary>
    public sealed record ApproveKey(int Account, PublicKey Key) : Approval(Account)
    {
        internal override (byte Tag, string Name) Kind => (ApproveKeyTag, "APPROVE_KEY");

        internal override void WriteFields(CanonicalWriter writer)
        {
            writer.U32(Account);
            writer.Key(Key);
        }
    }

    /// <summary>Approves a correction. It names the result and not the difference, so it cannot apply twice.</summary>
    /// <param name="Remaining">What is left of the deposit after the correction.</param>
    public sealed record ApproveCorrection(int Account, TransferId Deposit, Money Remaining) : Approval(Account)
    {
        internal override (byte Tag, string Name) Kind => (ApproveCorrectionTag, "APPROVE_CORRECTION");

        internal override void WriteFields(CanonicalWriter writer)
        {
            writer.U32(Account);
            writer.U128(Deposit.Value);
            writer.U64(Remaining.Minor);
        }
    }
}
