using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Audit;

namespace Blockchain.Tests.Core.Audit;

/// <summary>Somebody who can write to a stored ledger changes it, and may make all hashes fit again.</summary>
public sealed class ForgedLedgerTests
{
    private const int Seed = 17;
    private const int FirstOfLast = 8;
    private const int Last = 10;
    private readonly SampleLedger _sample = SampleLedger.Create();

    [Slow]
    [Fact]
    public void No_random_change_up_to_the_signed_checkpoint_is_called_good()
    {
        Random random = new(Seed);
        Checkpoint checkpoint = _sample.CheckpointAt(Last);
        List<Hash> hashes = _sample.Hashes();
        for (int i = 0; i < LongRun.Amount(usual: 2_000, full: 10_000); i++)
        {
            List<byte[]> blocks = Bytes();
            string change = Change(blocks, random);
            bool isRehashed = random.Next(2) == 0;

            AuditReport report = Audit(blocks, isRehashed ? SampleLedger.HashesOf(blocks) : hashes, checkpoint);

            report.Holds.Should().BeFalse("change {0} of seed {1} {2}, hashed again: {3}", i, Seed, change, isRehashed);
        }
    }

    [Fact]
    public void A_block_that_is_changed_dropped_or_doubled_is_named()
    {
        for (int index = 0; index <= Last; index++)
        {
            List<byte[]> changed = Bytes();
            changed[index][^1] ^= 1;
            List<byte[]> dropped = Bytes();
            dropped.RemoveAt(index);
            List<byte[]> doubled = Bytes();
            doubled.Insert(index, doubled[index]);

            IndexOfFault(changed).Should().Be(index);
            IndexOfFault(dropped).Should().Be(index < Last ? index : FirstOfLast, "the last request is not whole");
            IndexOfFault(doubled).Should().Be(index + 1);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_payment_that_its_owner_did_not_sign_is_named_wherever_it_is_put(bool hasSignature)
    {
        for (int index = 5; index <= Last + 1; index++)
        {
            List<byte[]> blocks = Bytes();
            Token before = _sample.Blocks[index - 1].Key.Token;
            Block.Payment forged = _sample.Signed(2, new Token(before.Clock, 3), (1, 1, Outcome.Success))[0];
            Signature signature = hasSignature ? SampleLedger.Sign(_sample.ClientKeys[0], Hash.Empty) : default;
            blocks.Insert(index, new Block.Payment(
                2, forged.Key, forged.Transfer, Outcome.Success, new OwnerSignature(1, signature)).Canonical.ToArray());

            Audit(blocks, SampleLedger.HashesOf(blocks), null).Fault!.Index.Should().Be(index);
        }
    }

    private static string Change(List<byte[]> blocks, Random random)
    {
        int index = random.Next(blocks.Count);
        int other = (index + random.Next(1, blocks.Count)) % blocks.Count;
        switch (random.Next(6))
        {
            case 0:
                blocks.RemoveAt(index);
                return $"drops block {index}";
            case 1:
                blocks.Insert(other, blocks[index]);
                return $"puts block {index} at {other}, too";
            case 2:
                (blocks[index], blocks[other]) = (blocks[other], blocks[index]);
                return $"swaps blocks {index} and {other}";
            case 3:
                blocks[index] = blocks[index][..random.Next(blocks[index].Length)];
                return $"cuts block {index}";
            default:
                int place = random.Next(blocks[index].Length);
                blocks[index][place] ^= (byte)random.Next(1, 256);
                return $"changes byte {place} of block {index}";
        }
    }

    private long IndexOfFault(List<byte[]> blocks) => Audit(blocks, _sample.Hashes(), null).Fault!.Index;

    private List<byte[]> Bytes() => [.. _sample.Blocks.Select(block => block.Canonical.ToArray())];

    // A ledger that became longer than it was has no hashes stored behind its end.
    private static AuditReport Audit(List<byte[]> blocks, List<Hash> hashes, Checkpoint? checkpoint)
    {
        LedgerAudit audit = new(new EcdsaP256());
        for (int i = 0; i < blocks.Count; i++)
        {
            audit.Add(new RawBlock(i, blocks[i], i < hashes.Count ? hashes[i] : null));
        }

        return audit.Finish(checkpoint);
    }
}
