using System.Security.Cryptography;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Audit;
using Blockchain.Tests.Audit;

namespace Blockchain.Tests.Client;

/// <summary>Runs alone, because it replaces the hash function.</summary>
[CollectionDefinition(nameof(DownloadDigestTests), DisableParallelization = true)]
[Collection(nameof(DownloadDigestTests))]
public sealed class DownloadDigestTests : IDisposable
{
    // 14 links, 7 transfers, 5 requests and 2 orders. The batch also derives the ledger's ID from the first block.
    private const int Digests = 14 + 7 + 5 + 2 + 1;

    // Other tests may have left background work behind.
    private readonly AsyncLocal<bool> _isCounting = new();
    private readonly VerifiedSignatures _signatures = new();
    private readonly Block[] _page;
    private readonly Hash _head;
    private int _digests;

    public DownloadDigestTests()
    {
        SampleLedger ledger = SampleLedger.Create();
        ledger.Overdraw();
        _page = [.. ledger.Blocks.Select(block => Block.Decode(block.Canonical.Span))];
        _head = ledger.Hashes()[^1];
        Sha256.Substitute = (data, digest) =>
        {
            Interlocked.Add(ref _digests, _isCounting.Value ? 1 : 0);
            SHA256.HashData(data, digest);
        };
    }

    public void Dispose() => Sha256.Substitute = null;

    [Fact]
    public async Task A_client_computes_each_digest_once()
    {
        LedgerChain chain = new(new LedgerState(), _signatures);
        _isCounting.Value = true;

        await _signatures.VerifyAheadAsync(PageSignatures.Collect(chain.Settled, [], _page));
        chain.Replace(0, _page);

        chain.Settle(_page.Length - 1, _head, (_, _, _) => { }).Should().Be(SettleResult.Settled);
        _digests.Should().Be(Digests);
    }

    [Fact]
    public async Task The_audit_before_a_claim_computes_each_digest_once()
    {
        LedgerAudit audit = new(_signatures);
        _isCounting.Value = true;

        await _signatures.VerifyAheadAsync(PageSignatures.Collect(audit.Ledger, [], _page));
        Array.ForEach(_page, audit.Add);

        (audit.Fault, audit.Ledger.Head, _digests).Should().Be((null, _head, Digests));
    }

    [Fact]
    public void The_digest_of_an_order_is_not_reused_for_another_ledger()
    {
        OperatorBlock order = _page.OfType<OperatorBlock>().First();
        Hash elsewhere = order.Digest(Hash.Empty);

        order.PrepareSigned(_head).Digest.Should().NotBe(elsewhere);

        order.Digest(Hash.Empty).Should().Be(elsewhere);
    }
}
