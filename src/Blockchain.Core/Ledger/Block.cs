using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Text;
using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>
/// One row of the ledger. Its canonical bytes hold every field and nothing derived: neither index nor hash.
/// Closed: <see cref="Open"/>, <see cref="View"/>, <see cref="Payment"/>, <see cref="KeyChange"/>,
/// <see cref="OperatorBlock"/>, <see cref="ImportBlock"/>.
/// </summary>
public abstract class Block
{
    /// <summary>The format of a block that is given no other.</summary>
    public const byte FormatVersion = 2;

    /// <summary>The format with booking times, <see cref="TransferTerms"/> and <see cref="OperatorBlock"/>.</summary>
    public const byte BookkeepingFormat = 3;

    /// <summary>The format with <see cref="Mandate"/>s, collections, corrections, recovery and import.</summary>
    public const byte MandateFormat = 4;

    /// <summary>The format in which a claim ends only as paid or forgiven.</summary>
    public const byte ClaimFormat = 5;

    /// <summary>The format of a new ledger, and the one that a bank moves a stored ledger to.</summary>
    public const byte NewestFormat = ClaimFormat;

    private byte[]? _canonical;
    private byte _format = FormatVersion;

    private protected Block(int epoch, BlockKey key)
    {
        Epoch = epoch;
        Key = key;
    }

    /// <summary>The format of its canonical bytes. A block keeps the format in which it was written.</summary>
    public byte Format { get => _format; init => _format = value; }

    /// <summary>How it changes balances. Their sum is the money that enters the ledger.</summary>
    public abstract ImmutableArray<Posting> Postings { get; }

    /// <summary>The accounts in whose history it appears, each once. An aborted transfer may name one that does not
    /// exist.</summary>
    public abstract ImmutableArray<int> AffectedAccounts { get; }

    /// <summary>The view in which the block was made.</summary>
    public int Epoch { get; }

    /// <summary>The block's place in the order.</summary>
    public BlockKey Key { get; }

    /// <summary>Wall clock of its maker, in milliseconds since 1970. Information only.</summary>
    public abstract long UnixMs { get; }

    /// <summary>The bank's clock when it recorded the block; null if the block does not say.</summary>
    public virtual long? BookedMs => UnixMs;

    /// <summary>What a statement calls it, in upper case.</summary>
    public virtual string Operation => Kind;

    /// <summary>The note that a statement shows with it; empty for none.</summary>
    public virtual string Memo => string.Empty;

    /// <summary>The transfer that it records, if any. A deposit is a transfer from <see cref="Limits.Bank"/>.</summary>
    public virtual (Transfer Transfer, Outcome Outcome)? Movement => null;

    /// <summary>OPEN, VIEW, TRANSFER, KEY, DEPOSIT, LIMIT, CLOSE or IMPORT.</summary>
    public abstract string Kind { get; }

    /// <summary>The canonical bytes; encoded once and used for hash, wire and file.</summary>
    public ReadOnlyMemory<byte> Canonical => _canonical ??= Encode();

    /// <summary>The hash of this block behind <paramref name="previous"/>: SHA-256(previous, canonical
    /// bytes).</summary>
    public Hash HashAfter(Hash previous) => Hash.Link(previous, Canonical.Span);

    /// <summary>The account that must have signed it, or <see cref="Limits.Bank"/>; null if it needs no signature.
    /// </summary>
    public abstract int? Signer { get; }

    /// <summary>The signature that must verify before this block counts; null if it needs none.</summary>
    /// <param name="ledger">Hash of the ledger's first block.</param>
    /// <param name="group">All blocks of its <see cref="BlockGroup"/>.</param>
    public abstract RequiredSignature? GetRequiredSignature(Hash ledger, IReadOnlyList<Block> group);

    /// <summary>Refuses a block format that this release cannot read.</summary>
    /// <exception cref="NewerFormatException">It belongs to a later release.</exception>
    /// <exception cref="FormatFaultException">No release has it.</exception>
    public static void CheckFormat(int format)
    {
        if (!ProgramVersion.Current.Reads(format))
        {
            throw format > 0
                ? new NewerFormatException("the ledger", format)
                : new FormatFaultException($"{format} is not a block format");
        }
    }

    /// <summary>Reads one block and insists that nothing follows.</summary>
    /// <exception cref="FormatFaultException">The bytes are not exactly one block.</exception>
    public static Block Decode(ReadOnlySpan<byte> bytes)
    {
        CanonicalReader reader = new(bytes);
        byte version = reader.U8();
        CheckFormat(version);
        byte kind = reader.U8();
        int epoch = reader.U32();
        BlockKey key = new(new Token(reader.U64(), reader.U32()), reader.U16());
        Block block = kind switch
        {
            Open.Code => Open.Read(ref reader, epoch, key),
            View.Code => View.Read(ref reader, epoch, key),
            Payment.Code when version == 1 => Payment.ReadFormat1(ref reader, epoch, key),
            Payment.Code => Payment.Read(ref reader, epoch, key, version),
            KeyChange.Code when version > 1 => KeyChange.Read(ref reader, epoch, key),
            ImportBlock.Code when version >= MandateFormat =>
                new ImportBlock(epoch, key, reader.U64(), OpeningTerms.Read(ref reader), reader.Signature()),
            _ when OperatorOrder.IsKind(kind, version) =>
                new OperatorBlock(epoch, key, reader.U64(), OperatorOrder.Read(ref reader, kind), reader.Signature()),
            _ => throw new FormatFaultException($"{kind} is not a known kind of block"),
        };
        reader.End();
        block._format = version;
        block._canonical = bytes.ToArray();
        return block;
    }

    private protected abstract byte KindCode { get; }

    private protected abstract void WriteBody(CanonicalWriter writer);

    private byte[] Encode()
    {
        CanonicalWriter writer = CanonicalWriter.Take();
        writer.U8(Format);
        writer.U8(KindCode);
        writer.U32(Epoch);
        writer.U64(Key.Token.Clock);
        writer.U32(Key.Token.Client);
        writer.U16((ushort)Key.Seq);
        WriteBody(writer);
        return writer.Finish();
    }

    /// <summary>A new account and its opening deposit.</summary>
    public sealed class Open(
        int epoch, BlockKey key, long unixMs, int account, string name, Money deposit, PublicKey publicKey)
        : Block(epoch, key)
    {
        internal const byte Code = 1;

        /// <inheritdoc/>
        public override long UnixMs { get; } = unixMs;

        /// <inheritdoc/>
        public override string Kind => "OPEN";

        /// <summary>Number of the account, from 1, never used again.</summary>
        public int Account { get; } = account;

        /// <summary>Name of the client that owns it.</summary>
        public string Name { get; } = name;

        /// <summary>What it starts with.</summary>
        public Money Deposit { get; } = deposit;

        /// <summary>Only the holder of this key can pay from the account.</summary>
        public PublicKey PublicKey { get; } = publicKey;

        /// <inheritdoc/>
        public override ImmutableArray<Posting> Postings => [new(Account, Deposit, Limits.Bank)];

        /// <inheritdoc/>
        public override ImmutableArray<int> AffectedAccounts => [Account];

        private protected override byte KindCode => Code;

        /// <inheritdoc/>
        public override int? Signer => null;

        /// <inheritdoc/>
        public override RequiredSignature? GetRequiredSignature(Hash ledger, IReadOnlyList<Block> group) => null;

        internal static Open Read(ref CanonicalReader reader, int epoch, BlockKey key)
        {
            long unixMs = reader.U64();
            int account = reader.U32();
            string name = reader.Text(Limits.NameCharacters);
            return new Open(epoch, key, unixMs, account, name, new Money(reader.U64()), reader.Key());
        }

        private protected override void WriteBody(CanonicalWriter writer)
        {
            writer.U64(UnixMs);
            writer.U32(Account);
            writer.Text(Name);
            writer.U64(Deposit.Minor);
            writer.Key(PublicKey);
        }
    }

    /// <summary>A new list of members. Requests agreed on under an earlier view are void.</summary>
    public sealed class View(
        int epoch, BlockKey key, long unixMs, IReadOnlyList<int> members, PublicKey bankKey)
        : Block(epoch, key)
    {
        internal const byte Code = 2;

        /// <inheritdoc/>
        public override long UnixMs { get; } = unixMs;

        /// <inheritdoc/>
        public override string Kind => "VIEW";

        /// <summary>Ids of the clients that take part in mutual exclusion from here on, ascending.</summary>
        public IReadOnlyList<int> Members { get; } = members;

        /// <summary>The key with which the bank signs checkpoints; the same in every view of a ledger.</summary>
        public PublicKey BankKey { get; } = bankKey;

        /// <inheritdoc/>
        public override ImmutableArray<Posting> Postings => [];

        /// <inheritdoc/>
        public override ImmutableArray<int> AffectedAccounts => [];

        private protected override byte KindCode => Code;

        /// <inheritdoc/>
        public override int? Signer => null;

        /// <inheritdoc/>
        public override RequiredSignature? GetRequiredSignature(Hash ledger, IReadOnlyList<Block> group) => null;

        internal static View Read(ref CanonicalReader reader, int epoch, BlockKey key)
        {
            long unixMs = reader.U64();
            PublicKey bankKey = reader.Key();
            int count = reader.U16();
            if (count > Limits.Members)
            {
                throw new FormatFaultException($"a view has {count} members; {Limits.Members} is the maximum");
            }

            int[] members = new int[count];
            for (int i = 0; i < count; i++)
            {
                members[i] = reader.U32();
            }

            return new View(epoch, key, unixMs, members, bankKey);
        }

        private protected override void WriteBody(CanonicalWriter writer)
        {
            writer.U64(UnixMs);
            writer.Key(BankKey);
            writer.U16((ushort)Members.Count);
            foreach (int member in Members)
            {
                writer.U32(member);
            }
        }
    }

    /// <summary>A transfer and what became of it: kind TRANSFER.</summary>
    public sealed class Payment : Block
    {
        internal const byte Code = 3;

        // One block of a request has it: the others need no room for 64 bytes.
        private readonly StrongBox<OwnerSignature>? _owner;
        private readonly long _bookedMs;

        private PreparedDigest? _prepared;

        /// <summary>Makes the block of one transfer of a request.</summary>
        /// <param name="epoch">The view of the request.</param>
        /// <param name="owner">The request's signature, in the block with place 0 only.</param>
        public Payment(int epoch, BlockKey key, Transfer transfer, Outcome outcome, OwnerSignature? owner)
            : base(epoch, key)
        {
            Invariant.Holds(owner.HasValue == (key.Seq == 0), "the first block of a request carries its signature");
            Transfer = transfer;
            Outcome = outcome;
            _owner = owner is { } one ? new StrongBox<OwnerSignature>(one) : null;
        }

        /// <summary>The same in format 3, unless the booking time is null.</summary>
        public Payment(
            int epoch, BlockKey key, Transfer transfer, Outcome outcome, OwnerSignature? owner, long? bookedMs)
            : this(epoch, key, transfer, outcome, owner)
        {
            _bookedMs = bookedMs ?? 0;
            Format = bookedMs is null ? FormatVersion : BookkeepingFormat;
        }

        /// <inheritdoc/>
        public override string Kind => "TRANSFER";

        /// <inheritdoc/>
        public override string Operation => Transfer.Operation;

        /// <inheritdoc/>
        public override (Transfer Transfer, Outcome Outcome)? Movement => (Transfer, Outcome);

        /// <inheritdoc/>
        public override long UnixMs => Transfer.UnixMs;

        /// <inheritdoc/>
        public override long? BookedMs => Format >= BookkeepingFormat ? _bookedMs : null;

        /// <inheritdoc/>
        public override string Memo => Transfer.Memo;

        /// <summary>What was asked for.</summary>
        public Transfer Transfer { get; }

        /// <summary>What became of it.</summary>
        public Outcome Outcome { get; }

        /// <summary>The client's signature over the whole request; only the block with place 0 has it.</summary>
        public OwnerSignature? Owner => _owner?.Value;

        /// <inheritdoc/>
        public override ImmutableArray<Posting> Postings => Outcome != Outcome.Success || Transfer.Terms is Setting ? []
            : Transfer.To == Limits.Bank ? [Debit]
            : [Debit, new(Transfer.To, Transfer.Amount, Transfer.From)];

        /// <inheritdoc/>
        public override ImmutableArray<int> AffectedAccounts => Transfer.Terms switch
        {
            Setting setting => [.. setting.Accounts.Prepend(Transfer.From).Distinct()],
            TransferTerms.Correction { Signer: var signer } when signer != Transfer.From => [Transfer.From, signer],
            _ when Transfer.From == Transfer.To || Transfer.To == Limits.Bank => [Transfer.From],
            _ => [Transfer.From, Transfer.To],
        };

        private Posting Debit => new(Transfer.From, new Money(-Transfer.Amount.Minor), Transfer.To);

        private protected override byte KindCode => Code;

        /// <inheritdoc/>
        public override int? Signer => Key.Token.Client;

        /// <inheritdoc/>
        public override RequiredSignature GetRequiredSignature(Hash ledger, IReadOnlyList<Block> group)
        {
            Payment first = (Payment)group[0];
            return new RequiredSignature(first.DigestOf(ledger, group), first.Owner!.Value.Signature);
        }

        /// <summary>The bytes that the owner signs for the request that starts with this block, and their digest,
        /// which <see cref="GetRequiredSignature"/> then reuses. Not for format 1.</summary>
        internal (byte[] Bytes, Hash Digest) PrepareSigned(Hash ledger, Block[] group)
        {
            byte[] bytes = WriteSigned(ledger, group).Finish();
            _prepared = new PreparedDigest(ledger, group, Hash.Of(bytes));
            return (bytes, _prepared.Digest);
        }

        private Hash DigestOf(Hash ledger, IReadOnlyList<Block> group)
        {
            if (Format == 1)
            {
                return SignedRequest.Of([.. group.Cast<Payment>()]).Digest(ledger);
            }

            return _prepared?.Find(ledger, group) ?? WriteSigned(ledger, group).FinishHash();
        }

        private CanonicalWriter WriteSigned(Hash ledger, IReadOnlyList<Block> group) => SignedRequest.WriteSigned(
            ledger, Epoch, Key.Token, group.Count, i => ((Payment)group[i]).Transfer.Digest());

        /// <summary>The blocks that the bank has made of a request.</summary>
        /// <param name="epoch">The view of the request.</param>
        /// <param name="token">Its place in the order.</param>
        /// <param name="outcomes">What became of each.</param>
        /// <param name="signature">The client's, over the request.</param>
        public static Block[] OfRequest(
            int epoch, Token token, IReadOnlyList<Transfer> transfers, IReadOnlyList<Outcome> outcomes,
            Signature signature) => OfRequest(epoch, token, transfers, outcomes, signature, bookedMs: null);

        /// <summary>The same in format 3, unless the booking time is null.</summary>
        public static Block[] OfRequest(
            int epoch, Token token, IReadOnlyList<Transfer> transfers, IReadOnlyList<Outcome> outcomes,
            Signature signature, long? bookedMs) =>
            OfRequest(epoch, token, transfers, outcomes, signature, bookedMs, BookkeepingFormat);

        /// <summary>The same in a ledger of this format.</summary>
        public static Block[] OfRequest(
            int epoch, Token token, IReadOnlyList<Transfer> transfers, IReadOnlyList<Outcome> outcomes,
            Signature signature, long? bookedMs, byte format)
        {
            format = bookedMs is null ? FormatVersion : Math.Max(format, BookkeepingFormat);
            Block[] blocks = new Block[transfers.Count];
            OwnerSignature owner = new(blocks.Length, signature);
            for (int seq = 0; seq < blocks.Length; seq++)
            {
                blocks[seq] = new Payment(
                    epoch, new BlockKey(token, seq), transfers[seq], outcomes[seq], seq == 0 ? owner : null, bookedMs)
                { Format = format };
            }

            return blocks;
        }

        internal static Payment Read(ref CanonicalReader reader, int epoch, BlockKey key, byte format)
        {
            long? bookedMs = format >= BookkeepingFormat ? reader.U64() : null;
            Outcome outcome = Outcomes.Read(ref reader);
            Transfer transfer = Transfer.Read(ref reader);
            OwnerSignature? owner = key.Seq == 0 ? OwnerSignature.Read(ref reader) : null;
            if (transfer.Terms is TransferTerms.Correction && transfer.Signer != key.Token.Client)
            {
                // JSON states the signer only as the client, so it could not represent this block.
                throw new FormatFaultException("the signer of a correction is not the client of its block");
            }

            return format >= FormatOf(transfer, outcome)
                ? new Payment(epoch, key, transfer, outcome, owner, bookedMs)
                : throw new FormatFaultException($"format {format} does not have these terms or this outcome");
        }

        /// <summary>The first format, from 2, that has the terms of a transfer and this outcome.</summary>
        public static byte FormatOf(Transfer transfer, Outcome outcome) => Math.Max(
            transfer.Terms?.Format ?? FormatVersion,
            outcome > Outcome.InvalidSetting ? ClaimFormat
                : outcome > Outcome.RefundExceeded ? MandateFormat
                : outcome > Outcome.PaymentKeyUsed ? BookkeepingFormat
                : FormatVersion);

        internal static Payment ReadFormat1(ref CanonicalReader reader, int epoch, BlockKey key)
        {
            Outcome outcome = Outcomes.Read(ref reader);
            Transfer transfer = Transfer.ReadFormat1(ref reader);
            OwnerSignature? owner = key.Seq == 0 ? OwnerSignature.OfFormat1(reader.Signature()) : null;
            return outcome <= Outcome.InvalidAmount
                ? new Payment(epoch, key, transfer, outcome, owner)
                : throw new FormatFaultException($"format 1 has no outcome {(byte)outcome}");
        }

        private protected override void WriteBody(CanonicalWriter writer)
        {
            if (Format >= BookkeepingFormat)
            {
                writer.U64(_bookedMs);
            }

            writer.U8((byte)Outcome);
            if (Format == 1)
            {
                Transfer.WriteFormat1(writer);
                if (Owner is { } owner)
                {
                    writer.Signature(owner.Signature);
                }

                return;
            }

            Transfer.Write(writer);
            _owner?.Value.Write(writer);
        }
    }

    /// <summary>An account gets another key, by the word of the holder of the one before: kind KEY.</summary>
    /// <param name="signature">By the account's key before, over <see cref="Digest"/>.</param>
    public sealed class KeyChange(
        int epoch, BlockKey key, long unixMs, int account, PublicKey publicKey, Signature signature)
        : Block(epoch, key)
    {
        internal const byte Code = 4;
        private static readonly byte[] Domain = Encoding.ASCII.GetBytes("blockchain/key/1");

        /// <inheritdoc/>
        public override long UnixMs { get; } = unixMs;

        /// <inheritdoc/>
        public override string Kind => "KEY";

        /// <summary>Number of the account.</summary>
        public int Account { get; } = account;

        /// <summary>Only the holder of this key can pay from the account from here on.</summary>
        public PublicKey PublicKey { get; } = publicKey;

        /// <summary>The word of the holder of the key before.</summary>
        public Signature Signature { get; } = signature;

        /// <summary>Whether the account's guardians authorize the key, by their approvals in earlier blocks. The
        /// signature is then all zeros.</summary>
        public bool IsRecovery => Format >= MandateFormat && Signature == default;

        /// <inheritdoc/>
        public override ImmutableArray<Posting> Postings => [];

        /// <inheritdoc/>
        public override ImmutableArray<int> AffectedAccounts => [Account];

        private protected override byte KindCode => Code;

        /// <inheritdoc/>
        public override int? Signer => IsRecovery ? null : Account;

        /// <inheritdoc/>
        public override RequiredSignature? GetRequiredSignature(Hash ledger, IReadOnlyList<Block> group) =>
            IsRecovery ? null : new(Digest(ledger, Account, PublicKey), Signature);

        /// <summary>SHA-256 of what the holder of the key before signs.</summary>
        /// <param name="ledger">Hash of the ledger's first block.</param>
        public static Hash Digest(Hash ledger, int account, PublicKey publicKey)
        {
            CanonicalWriter writer = CanonicalWriter.Take();
            writer.Raw(Domain);
            writer.Hash(ledger);
            writer.U32(account);
            writer.Key(publicKey);
            return writer.FinishHash();
        }

        internal static KeyChange Read(ref CanonicalReader reader, int epoch, BlockKey key) =>
            new(epoch, key, reader.U64(), reader.U32(), reader.Key(), reader.Signature());

        private protected override void WriteBody(CanonicalWriter writer)
        {
            writer.U64(UnixMs);
            writer.U32(Account);
            writer.Key(PublicKey);
            writer.Signature(Signature);
        }
    }
}
