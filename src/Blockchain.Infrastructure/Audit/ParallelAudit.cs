using Blockchain.Core.Audit;

namespace Blockchain.Infrastructure.Audit;

/// <summary>
/// Audits a stored ledger with its signatures checked on all cores, since they take nearly all of the time. It finds
/// what <see cref="LedgerAudit"/> finds alone, and the same fault first. One thread uses it.
/// </summary>
public sealed class ParallelAudit
{
    private const int ClaimsAtOnce = 64;
    private const int BlocksAtOnce = 4_096;
    private static readonly int MaxChecks = 2 * Environment.ProcessorCount;

    private readonly Queue<Lazy<SignatureClaim?>> _checks = [];
    private readonly List<SignatureClaim> _claims = [];
    private int _blocks;

    /// <summary>Makes an audit that has seen nothing yet.</summary>
    public ParallelAudit() => Ledger = new LedgerAudit(SharedKeyCache.Scheme, Take);

    /// <summary>The audit. Its end is judged behind <see cref="Complete"/>.</summary>
    public LedgerAudit Ledger { get; }

    /// <summary>Whether to leave the other cores to a bank that runs in this process.</summary>
    public bool UsesOneCore { get; init; }

    /// <summary>How many of the first blocks an earlier audit has checked. Their signatures are skipped, so the
    /// caller must know from a hash that they are the same blocks.</summary>
    public long CheckedBlocks { get; init; }

    /// <summary>Audits records and waits for everything that was started.</summary>
    /// <param name="records">The records in order.</param>
    public void Run(IEnumerable<RawBlock> records, CancellationToken cancellation)
    {
        try
        {
            foreach (RawBlock record in records)
            {
                cancellation.ThrowIfCancellationRequested();
                Ledger.Add(record);
            }
        }
        finally
        {
            Complete();
        }
    }

    /// <summary>Waits until every signature seen so far is checked.</summary>
    public void Complete()
    {
        Start();
        while (_checks.Count > 0)
        {
            Finish(_checks.Dequeue());
        }
    }

    private void Take(SignatureClaim claim)
    {
        if (claim.Start < CheckedBlocks)
        {
            return;
        }

        _claims.Add(claim);
        _blocks += claim.Blocks.Count;
        if (_claims.Count >= ClaimsAtOnce || _blocks >= BlocksAtOnce)
        {
            Start();
        }
    }

    private void Start()
    {
        if (_claims.Count == 0)
        {
            return;
        }

        if (_checks.Count >= MaxChecks)
        {
            Finish(_checks.Dequeue());
        }

        SignatureClaim[] claims = [.. _claims];
        _claims.Clear();
        _blocks = 0;
        Lazy<SignatureClaim?> check = new(() => Array.Find(claims, claim => !claim.Holds(SharedKeyCache.Scheme)));
        _checks.Enqueue(check);
        if (!UsesOneCore)
        {
            _ = Task.Run(() => check.Value);
        }
    }

    private void Finish(Lazy<SignatureClaim?> check)
    {
        if (check.Value is { } claim)
        {
            Ledger.Reject(claim);
        }
    }
}
