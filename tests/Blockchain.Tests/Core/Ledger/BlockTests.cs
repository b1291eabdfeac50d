using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Tests.Core.Ledger;

/// <summary>Blocks and their bytes.</summary>
public sealed class BlockTests
{
    public static TheoryData<string> Lines =>
    [
        "view 1 (1,0)",
        "view 7 (9,0) 1 2 3",
        "open 1 (2,0) 1 alice 10.00",
        "pay 2 (5,1)#0/2 t1 1>2 3.00 SUCCESS",
        "pay 2 (5,1)#1 t2 1>2 3.00 INSUFFICIENT_FUNDS",
    ];

    [Theory]
    [MemberData(nameof(Lines))]
    public void A_block_reads_back_to_the_same_bytes_and_the_same_hash(string line)
    {
        Block block = LedgerScript.Parse(line);
        Block read = Block.Decode(block.Canonical.Span);

        read.GetType().Should().Be(block.GetType());
        (read.Epoch, read.Key, read.UnixMs, read.Kind).Should().Be((block.Epoch, block.Key, block.UnixMs, block.Kind));
        read.Canonical.ToArray().Should().Equal(block.Canonical.ToArray());
        read.HashAfter(Hash.Empty).Should().Be(block.HashAfter(Hash.Empty));
    }

    [Theory]
    [MemberData(nameof(Lines))]
    public void A_block_cut_short_at_any_byte_is_refused(string line)
    {
        byte[] bytes = LedgerScript.Parse(line).Canonical.ToArray();
        for (int length = 0; length < bytes.Length; length++)
        {
            byte[] cut = bytes[..length];
            Action decoding = () => Block.Decode(cut);
            decoding.Should().Throw<FormatFaultException>("of {0} bytes", length);
        }
    }

    [Theory]
    [MemberData(nameof(Lines))]
    public void A_block_with_any_bit_changed_is_refused_or_has_another_hash(string line)
    {
        byte[] bytes = LedgerScript.Parse(line).Canonical.ToArray();
        Hash hash = Hash.Link(Hash.Empty, bytes);
        int accepted = 0;
        for (int bit = 0; bit < 8 * bytes.Length; bit++)
        {
            byte[] changed = [.. bytes];
            changed[bit / 8] ^= (byte)(1 << (bit % 8));
            try
            {
                Block read = Block.Decode(changed);
                read.Canonical.ToArray().Should().Equal(changed);
                read.HashAfter(Hash.Empty).Should().NotBe(hash);
                Reencoded(read).Should().Equal(changed, "bytes have one reading, and a value one encoding");
                accepted++;
            }
            catch (FormatFaultException)
            {
                // Refused: as good.
            }
        }

        accepted.Should().BePositive();
    }

    [Fact]
    public void A_block_of_another_format_or_kind_or_with_bytes_behind_it_is_refused_with_the_cause()
    {
        byte[] bytes = LedgerScript.Parse("view 1 (1,0)").Canonical.ToArray();
        byte[] otherFormat = [9, .. bytes[1..]];
        byte[] otherKind = [2, 9, .. bytes[2..]];
        byte[] longer = [.. bytes, 0];

        Decoding(otherFormat).Should().Throw<FormatFaultException>().WithMessage("*newer version (format 9)*");
        Decoding(otherKind).Should().Throw<FormatFaultException>().WithMessage("9 is not a known kind of block");
        Decoding(longer).Should().Throw<FormatFaultException>().WithMessage("1 unexpected trailing bytes");

        static Action Decoding(byte[] bytes) => () => Block.Decode(bytes);
    }

    [Fact]
    public void A_view_of_256_members_is_read_and_one_of_257_is_not()
    {
        Decoding(Limits.Members).Should().NotThrow();
        Decoding(Limits.Members + 1).Should().Throw<FormatFaultException>()
            .WithMessage("*257 members; 256 is the maximum*");

        static Action Decoding(int members) => () => Block.Decode(new Block.View(
            2, new BlockKey(new Token(4, 0), 0), 0, Enumerable.Range(1, members).ToArray(), default).Canonical.Span);
    }

    [Fact]
    public void A_name_of_32_characters_is_read_and_one_of_33_is_not()
    {
        Decoding(Limits.NameCharacters).Should().NotThrow();
        Decoding(Limits.NameCharacters + 1).Should().Throw<FormatFaultException>().WithMessage("*32 is the maximum*");

        static Action Decoding(int characters) => () => Block.Decode(new Block.Open(
            1, new BlockKey(new Token(2, 0), 0), 0, 1, new string('a', characters), new Money(1), default)
            .Canonical.Span);
    }

    [Fact]
    public void Only_the_first_block_of_a_request_carries_its_signature()
    {
        Transfer transfer = new(new TransferId(1), 1, 2, new Money(1), "", 0);
        Action without = () => _ = new Block.Payment(
            1, new BlockKey(new Token(5, 1), 0), transfer, Outcome.Success, null);
        Action twice = () => _ = new Block.Payment(
            1, new BlockKey(new Token(5, 1), 1), transfer, Outcome.Success, default(OwnerSignature));

        without.Should().Throw<InvariantException>();
        twice.Should().Throw<InvariantException>();
    }

    [Fact]
    public void Random_bytes_are_never_anything_but_refused_or_read()
    {
        Random random = new(28);
        HashSet<(int Format, string Kind)> accepted = [];
        int refused = 0;
        for (int i = 0; i < 2_000; i++)
        {
            // Uniform noise never decodes, so it is spread over a valid block of a random kind and format.
            byte[] bytes = Reencoded(Examples[random.Next(Examples.Length)], (byte)random.Next(1, 3));
            Array.Resize(ref bytes, bytes.Length + (random.Next(4) == 0 ? random.Next(-2, 3) : 0));
            for (int changes = random.Next(1, 8); changes > 0; changes--)
            {
                bytes[random.Next(bytes.Length)] = (byte)random.Next(256);
            }

            try
            {
                Block block = Block.Decode(bytes);
                Reencoded(block).Should().Equal(bytes);
                accepted.Add((block.Format, block.Kind));
            }
            catch (FormatFaultException)
            {
                refused++;
            }
        }

        accepted.Should().HaveCount(7, "format 1 has three kinds and format 2 has four");
        refused.Should().BePositive();
    }

    [Fact]
    public void Blocks_state_their_postings_and_affected_accounts()
    {
        Examples.Select(block => string.Join(
                ", ", block.Postings.Select(posting => $"{posting.Account} {posting.Amount} {posting.Counterparty}")))
            .Should().Equal("", "1 10.00 0", "2 -0.01 1, 1 0.01 2", "", "");
        Examples.Select(block => string.Join(' ', block.AffectedAccounts)).Should().Equal("", "1", "2 1", "1", "1");
    }

    private static Block[] Examples { get; } =
    [
        LedgerScript.Parse("view 1 (1,0)"),
        new Block.Open(1, default, 0, 1, "alice", new Money(1_000), default),
        LedgerScript.Parse("pay 2 (5,2)#0 t1 2>1 0.01 SUCCESS"),
        new Block.Payment(
            1, new BlockKey(default, 1), new Transfer(default, 1, 1, new Money(1), "é", 0), Outcome.SelfTransfer, null),
        new Block.KeyChange(1, default, 0, 1, default, default),
    ];

    private static byte[] Reencoded(Block block) => Reencoded(block, block.Format);

    private static byte[] Reencoded(Block block, byte format)
    {
        Block copy = block switch
        {
            Block.View b => new Block.View(b.Epoch, b.Key, b.UnixMs, b.Members, b.BankKey) { Format = format },
            Block.Open b =>
                new Block.Open(b.Epoch, b.Key, b.UnixMs, b.Account, b.Name, b.Deposit, b.PublicKey) { Format = format },
            Block.Payment b => new Block.Payment(b.Epoch, b.Key, b.Transfer, b.Outcome, b.Owner) { Format = format },
            Block.KeyChange b =>
                new Block.KeyChange(b.Epoch, b.Key, b.UnixMs, b.Account, b.PublicKey, b.Signature) { Format = format },
            _ => throw new InvariantException("the kinds of block are closed"),
        };
        return copy.Canonical.ToArray();
    }
}
