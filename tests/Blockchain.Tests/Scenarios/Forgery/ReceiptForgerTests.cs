using Blockchain.Cli.Ledgers;
using Blockchain.Client.Receipts;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Keys;
using static Blockchain.Tests.Releases.ReleasedLedgerTests;

namespace Blockchain.Tests.Scenarios.Forgery;

[Slow]
public sealed class ReceiptForgerTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("outsider")]
    [InlineData("member")]
    [InlineData("bank")]
    public async Task Whatever_is_claimed_for_an_edited_receipt_is_true_of_the_real_ledger(string forger)
    {
        using KeyPair outsider = KeyPair.Create();
        int accepted = 0;
        foreach (int seed in Forger.Seeds)
        {
            (HonestLedger real, Random random) = (HonestLedger.Of(seed), new Random(seed));
            KeyPair key = forger == "outsider" ? outsider : real.Keys[forger == "bank" ? 0 : random.Next(1, 5)];
            (byte[] bytes, string changes) = await new ReceiptForger(real, key, random).ForgeAsync();
            File.WriteAllBytes(_folder.File("receipt"), bytes);

            SourceResult alone = await Verification.AuditAsync(Source(_folder.File("receipt")), default);

            string story = $"seed {seed}: {changes}";
            alone.Failure?.Should().Contain("newer", story);
            if (alone.Report is { Holds: true })
            {
                accepted++;
                await CheckAsync(real, Receipt.Read(bytes), alone, forger == "bank", story);
            }
        }

        accepted.Should().BeGreaterThanOrEqualTo(Forger.Seeds.Count() / 10, "refusing all would pass the checks");
    }

    private async Task CheckAsync(HonestLedger real, Receipt receipt, SourceResult alone, bool isBank, string story)
    {
        int index = Array.IndexOf(real.Hashes, receipt.Payment.HashAfter(receipt.Previous));
        bool isReal = (index, real.Hashes[0], real.BankKey) == (receipt.Index, receipt.Ledger, alone.BankKey);
        LedgerState before = LedgerFile.Replay(real.Blocks.Take(index));
        bool isTrue = isReal && receipt.PayerKey == (before.Find(receipt.Transfer.Signer)?.PublicKey ?? before.BankKey);
        string ledger = new LedgerFile(real.Blocks, real.Checkpoints[^1]).WriteExport(_folder.File("ledger"));

        SourceResult[] both =
            await Verification.AuditAllAsync([Source(_folder.File("receipt")), Source(ledger)], null, default);

        (isReal || isBank || alone.BankKey != real.BankKey).Should().BeTrue(story);
        if (receipt.Index < real.Blocks.Length)
        {
            bool isFork = receipt.Following.Zip(real.Blocks.Skip(index + 1))
                .Any(pair => !pair.First.Span.SequenceEqual(pair.Second.Canonical.Span));
            (both[0].IsInLedger, both[0].Report!.Holds).Should().Be((isTrue, isTrue && !isFork), story);
        }

        if (!isTrue)
        {
            VerificationText.Describe([alone, .. both], null).Should()
                .NotContainAny(["and by the bank", "holds it:"], story);
        }
    }
}
