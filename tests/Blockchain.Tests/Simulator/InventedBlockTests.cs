using Blockchain.Core.Audit;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Tests.Simulator;

/// <summary>Gives the dishonest member far more attempts at the two ways into the ledger than a simulation has
/// restarts.</summary>
[Slow]
public sealed class InventedBlockTests
{
    private const long Now = 1_700_000_000_000;
    private static readonly SimulatedSignatures Signatures = SimulatedSignatures.Instance;

    [Fact]
    public void Recovery_and_the_live_path_accept_the_same_requests_and_every_audit_accepts_the_result()
    {
        int accepted = Enumerable.Range(1, 200).Sum(seed => Run(new Prng((ulong)seed)));

        accepted.Should().BeGreaterThan(2_000);
    }

    private static int Run(Prng random)
    {
        LedgerState ledger = new();
        List<Block> stored = [];
        BankLedger live = new(ledger, index => stored[(int)index]) { UnixMs = Now };
        live.Upgrade((byte)random.Between(2, Block.NewestFormat));
        NewAccount[] accounts =
            [.. "abc".Select(name => new NewAccount($"{name}", SimulatedSignatures.KeyOf($"{name}"), new Money(99)))];
        stored.AddRange(live.ChangeView([], [], [], SimulatedSignatures.KeyOf("bank"), Now).Blocks);
        stored.AddRange(live.ChangeView([1, 2, 3], [], accounts, ledger.BankKey, Now).Blocks);
        RecoveredGroups recovery = new(ledger, Signatures) { AcceptsViews = true };
        for (int attempt = 0; attempt < 60; attempt++)
        {
            Account signer = random.Pick(ledger.Accounts);
            BlockInventor inventor = new(random, ledger, signer, Now);
            stored.AddRange(ApplyBothWays(inventor.Request(), ledger, live, recovery));
            if (inventor.Blocks().ToList() is [_, ..] blocks && RecoveredGroups.Take(blocks, 0, true) is { } group
                && recovery.Check(group, isCovered: random.PerMille(400)) is null)
            {
                group.ForEach(block => ledger.TryAppend(block).Should().Be(LedgerFault.None));
                stored.AddRange(group);
            }
        }

        LedgerAudit audit = new(Signatures);
        stored.ForEach(block => audit.Add(new RawBlock(audit.Hashes.Count, block.Canonical, null)));
        audit.Finish(null).Fault.Should().BeNull();
        return stored.Count - 5;
    }

    private static IReadOnlyList<Block> ApplyBothWays(
        SignedRequest request, LedgerState ledger, BankLedger live, RecoveredGroups recovery)
    {
        Block[] blocks = Block.Payment.OfRequest(
            request.Epoch, request.Token, request.Transfers, ledger.Preview(request.Transfers), request.Signature,
            ledger.Format > 2 ? ledger.Bookings.LatestMs : null, ledger.Format);
        string? refusal = recovery.Check([.. blocks], isCovered: false);
        bool isSigned = ledger.Find(request.Token.Client) is { } signer
            && Signatures.Verify(signer.PublicKey, request.Digest(ledger.LedgerId), request.Signature);

        ApplyResult result = live.Apply(request.Token.Client, request, isSigned);

        (result is ApplyResult.Applied).Should().Be(refusal is null, refusal);
        return (result as ApplyResult.Applied)?.Blocks ?? [];
    }
}
