using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Audit;
using Blockchain.Tests.Audit;
using Blockchain.Tests.Format;

namespace Blockchain.Tests.Core.Audit;

/// <summary>The audit on all cores says what the audit of one block after another says, whatever is wrong.</summary>
public sealed class ParallelAuditTests
{
    private const int First = 11;
    private const int RequestLength = 10;
    private const int Requests = 220;

    private static readonly Lazy<IReadOnlyList<Block>> Blocks = new(MakeBlocks);

    [Fact]
    public void A_good_ledger_of_many_requests_holds()
    {
        AuditReport report = OnAllCores(Hashed(Blocks.Value));

        report.Fault.Should().BeNull();
        report.Count.Should().Be(First + (RequestLength * Requests));
        report.Should().Be(OneByOne(Hashed(Blocks.Value)));
    }

    [Fact]
    public void Of_two_false_signatures_and_a_broken_link_the_first_in_the_ledger_is_told()
    {
        // Requests 3 and 200 are checked in different lots, and the link breaks while the first lot is under way.
        List<RawBlock> records = Hashed(WithMore(WithMore(Blocks.Value, StartOf(200)), StartOf(3)));
        records[StartOf(210)] = records[StartOf(210)] with { Hash = Hash.Empty };

        AuditReport report = OnAllCores(records);

        report.Fault!.Kind.Should().Be(AuditFaultKind.BadSignature);
        report.Fault.Index.Should().Be(StartOf(3));
        report.Should().Be(OneByOne(records));
    }

    [Fact]
    public void Every_kind_of_signature_is_left_to_the_host()
    {
        CountingScheme own = new();
        List<SignatureClaim> claims = [];
        LedgerAudit audit = new(own, claims.Add);

        Hashed(EveryKind.Blocks).ForEach(record => audit.Add(record));

        (audit.Fault, own.Checks).Should().Be((null, 0));
        claims.Select(claim => (int)claim.Start).Should().Equal(EveryKind.Signed);
        claims.Select(claim => claim.Blocks[0].GetType()).Distinct().Should().BeEquivalentTo(
            [typeof(Block.Payment), typeof(Block.KeyChange), typeof(OperatorBlock), typeof(ImportBlock)]);
    }

    [Fact]
    public void A_false_signature_of_any_kind_comes_before_every_later_fault()
    {
        foreach (int index in EveryKind.Signed)
        {
            List<RawBlock> records = Hashed(EveryKind.Forged([.. EveryKind.Signed.Where(each => each >= index)]));
            records.Add(records[^1]);

            (AuditReport report, AuditReport expected) = (OnAllCores(records), OneByOne(records));

            (report.Fault?.Index, report.Fault?.Kind).Should().Be((index, AuditFaultKind.BadSignature));
            report.Should().Be(expected);
        }
    }

    [Fact]
    public void A_resumed_audit_on_one_core_finds_a_false_signature_in_the_first_new_request()
    {
        ParallelAudit audit = new() { UsesOneCore = true, CheckedBlocks = StartOf(200) };

        audit.Run(Hashed(WithMore(WithMore(Blocks.Value, StartOf(200)), StartOf(199))), default);

        audit.Ledger.Finish(null).Fault!.Index.Should().Be(StartOf(200));
    }

    [Fact]
    public void A_hash_that_fits_only_the_changed_hash_before_it_does_not_count()
    {
        // From the change on every stored hash fits its neighbours, and none the blocks before.
        List<RawBlock> records = Hashed(Blocks.Value);
        int changed = StartOf(25);
        Hash head = Hash.Of("another"u8);
        for (int i = changed; i < records.Count; i++)
        {
            head = i == changed ? head : Hash.Link(head, records[i].Canonical.Span);
            records[i] = records[i] with { Hash = head };
        }

        ParallelAudit audit = new();
        AuditReport report = Run(audit, records);

        report.Fault!.Index.Should().Be(changed);
        report.Should().Be(OneByOne(records));
        audit.Ledger.Hashes[changed].Should().Be(Hashed(Blocks.Value)[changed].Hash, "hashes are those of the bytes");
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void Whatever_is_damaged_both_audits_say_the_same(int seed)
    {
        Random random = new(seed);
        for (int round = 0; round < 6; round++)
        {
            List<RawBlock> records = Hashed(random.Next(2) == 0
                ? Blocks.Value
                : WithMore(Blocks.Value, StartOf(random.Next(Requests)) + random.Next(RequestLength)));
            for (int damages = random.Next(3); damages >= 0; damages--)
            {
                Damage(records, random);
            }

            OnAllCores(records).Should().Be(OneByOne(records), "seed {0}, round {1}", seed, round);
        }
    }

    [Fact]
    public void What_the_source_throws_comes_behind_what_it_gave()
    {
        List<RawBlock> records = Hashed(WithMore(Blocks.Value, StartOf(3)));
        ParallelAudit audit = new();

        Action run = () => audit.Run(Broken(records.Take(1_500)), default);

        run.Should().Throw<InvalidDataException>();
        audit.Ledger.Hashes.Count.Should().Be(1_500);
        audit.Ledger.Fault!.Index.Should().Be(StartOf(3));
    }

    private static IEnumerable<RawBlock> Broken(IEnumerable<RawBlock> records)
    {
        foreach (RawBlock record in records)
        {
            yield return record;
        }

        throw new InvalidDataException();
    }

    private static void Damage(List<RawBlock> records, Random random)
    {
        int place = random.Next(records.Count);
        RawBlock record = records[place];
        switch (random.Next(5))
        {
            case 0:
                byte[] changed = record.Canonical.ToArray();
                changed[random.Next(changed.Length)] ^= (byte)(1 << random.Next(8));
                records[place] = record with { Canonical = changed };
                break;
            case 1:
                records[place] = record with { Hash = Hash.Of([1]) };
                break;
            case 2:
                records.RemoveAt(place);
                break;
            case 3:
                records.Insert(place, record);
                break;
            default:
                records.RemoveRange(place, records.Count - place);
                break;
        }
    }

    private static AuditReport OnAllCores(List<RawBlock> records) => Run(new ParallelAudit(), records);

    private static AuditReport Run(ParallelAudit audit, List<RawBlock> records)
    {
        audit.Run(records, default);
        return audit.Ledger.Finish(null);
    }

    private static AuditReport OneByOne(List<RawBlock> records)
    {
        LedgerAudit audit = new(new EcdsaP256());
        foreach (RawBlock record in records)
        {
            audit.Add(record);
        }

        return audit.Finish(null);
    }

    private static List<RawBlock> Hashed(IReadOnlyList<Block> blocks)
    {
        List<byte[]> bytes = [.. blocks.Select(block => block.Canonical.ToArray())];
        return [.. SampleLedger.HashesOf(bytes).Select((hash, i) => new RawBlock(i, bytes[i], hash))];
    }

    /// <summary>The same with another amount in one block, which its owner did not sign.</summary>
    private static IReadOnlyList<Block> WithMore(IReadOnlyList<Block> blocks, int index)
    {
        Block.Payment paid = (Block.Payment)blocks[index];
        Transfer more = paid.Transfer with { Amount = new Money(2) };
        return
        [
            .. blocks.Take(index),
            new Block.Payment(paid.Epoch, paid.Key, more, paid.Outcome, paid.Owner),
            .. blocks.Skip(index + 1),
        ];
    }

    private static int StartOf(int request) => First + (request * RequestLength);

    private static IReadOnlyList<Block> MakeBlocks()
    {
        SampleLedger sample = SampleLedger.Create();
        for (int i = 0; i < Requests; i++)
        {
            int client = (i % 2) + 1;
            sample.Request(
                new Token(9 + i, client), [.. Enumerable.Repeat((3 - client, 1L, Outcome.Success), RequestLength)]);
        }

        return sample.Blocks;
    }
}
