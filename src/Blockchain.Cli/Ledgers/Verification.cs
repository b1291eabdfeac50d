using Blockchain.Client.Receipts;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Cli.Ledgers;

/// <summary>What became of one source.</summary>
/// <param name="Kind">As <see cref="LedgerSource.Kind"/>.</param>
/// <param name="Report">What the audit found; null when the source could not be read at all.</param>
/// <param name="Hashes">Hash of every block, computed from the bytes read.</param>
/// <param name="Failure">Why it could not be read, or is no proof although it is valid; null otherwise.</param>
/// <param name="FailureCode">The exit code that goes with it.</param>
/// <param name="Note">What the audit could not vouch for; null for nothing.</param>
/// <param name="Finding">What a good source says that is no whole ledger; null for a ledger.</param>
/// <param name="BankKey">Hash of the bank's key; null where there is none.</param>
public sealed record SourceResult(
    string Title,
    string Kind,
    AuditReport? Report,
    IReadOnlyList<Hash> Hashes,
    string? Failure = null,
    int FailureCode = 0,
    string? Note = null,
    string? Finding = null,
    string? BankKey = null)
{
    /// <summary>The line of a file on which the faulty block starts; null if there is none.</summary>
    public long? FaultLine { get; init; }

    internal Recency Recency { get; init; }

    /// <summary>Which blocks <see cref="Report"/> counts. <see cref="Hashes"/> also has the unconfirmed ones.</summary>
    internal Authentication? Authentication { get; init; }

    /// <inheritdoc cref="LedgerSource.IsForeign"/>
    internal bool IsForeign { get; init; }

    /// <inheritdoc cref="LedgerSource.HasForkAsync"/>
    internal bool HasFork { get; init; }

    /// <summary>The content of a receipt that is valid on its own; otherwise null.</summary>
    internal Receipt? Receipt { get; init; }

    /// <summary>What each valid ledger among the sources says about <see cref="Receipt"/>.</summary>
    internal IReadOnlyList<ReceiptCheck> Checks { get; private init; } = [];

    /// <summary>Whether a ledger holds the receipt's transfer, none contradicts it, and the bank does not lack it.
    /// </summary>
    internal bool IsInLedger => Checks.Any(check => check.IsHeld)
        && Checks.All(check => check.IsHeld || !(check.IsFromBank || check.IsContradicted));

    /// <summary>Whether it is a running bank that no longer has blocks which it signed in another source.</summary>
    internal bool IsRolledBack { get; init; }

    /// <summary>How many blocks were read, without the unconfirmed and unfinished ones.</summary>
    internal long Length => Hashes.Count - (Authentication?.Unconfirmed ?? 0) - (Report?.Unfinished ?? 0);

    internal SourceResult With(ReceiptCheck check) => this with
    {
        Checks = [.. Checks, check],
        Report = check.IsContradicted && Report is { Holds: true }
            ? Report with { Fault = new AuditFault(Receipt!.Index, AuditFaultKind.Parted, check.Explanation) }
            : Report,
    };
}

/// <summary>Sources that hold the same block where others hold another.</summary>
/// <param name="Hash">Hash of their block.</param>
/// <param name="Signed">Whether a checkpoint of the bank that fits covers the block.</param>
public sealed record Branch(Hash Hash, IReadOnlyList<string> Sources, bool Signed);

/// <summary>Where ledgers part.</summary>
/// <param name="Index">Index of the first block that differs.</param>
/// <param name="Branches">Who holds what there, the most sources first.</param>
public sealed record Parting(long Index, IReadOnlyList<Branch> Branches);

/// <summary>Compares all sources with one another.</summary>
public static class Verification
{
    /// <summary>Audits one source; a source that cannot be read is a result, too.</summary>
    public static Task<SourceResult> AuditAsync(LedgerSource source, CancellationToken cancellation) =>
        AuditAsync(source, null, cancellation);

    /// <summary>The same, and only what the right bank has signed counts.</summary>
    /// <param name="bankKey">Hash of the key that the bank must have; null for any.</param>
    public static Task<SourceResult> AuditAsync(LedgerSource source, string? bankKey, CancellationToken cancellation) =>
        AuditAsync(source, bankKey, new ParallelAudit(), distrustsClients: false, cancellation);

    /// <summary>Audits and disposes of the sources, and checks them against the bank's signatures in the others.
    /// </summary>
    internal static async Task<SourceResult[]> AuditAllAsync(
        LedgerSource[] sources, string? bankKey, CancellationToken cancellation)
    {
        try
        {
            SourceResult[] results = SignedHistory.CheckReceipts(await AuditEachAsync(sources, bankKey, cancellation));
            foreach ((int i, LedgerSource source) in sources.Index())
            {
                if (source is UrlSource running)
                {
                    results[i] = await SignedHistory.CheckBankAsync(running, results[i], results, cancellation);
                }
            }

            return results;
        }
        finally
        {
            Array.ForEach(sources, source => source.Dispose());
        }
    }

    /// <summary>Audits the sources, and checks each receipt against each ledger.</summary>
    private static async Task<SourceResult[]> AuditEachAsync(
        LedgerSource[] sources, string? bankKey, CancellationToken cancellation)
    {
        // Receipts come first, so that only one ledger's state is in memory at a time.
        SourceResult[] results = new SourceResult[sources.Length];
        List<int> receipts = [];
        foreach (int i in Enumerable.Range(0, sources.Length).OrderBy(i => sources[i] is not ReceiptSource))
        {
            LedgerSource source = sources[i];
            ParallelAudit audit = new();
            results[i] = await AuditAsync(source, bankKey, audit, distrustsClients: false, cancellation);
            if (results[i].Receipt is not null)
            {
                receipts.Add(i);
            }
            else if (results[i] is { Finding: null, Report: { Holds: true } report })
            {
                bool isBank = results[i].Kind == "bank" && source is not BackupSource;
                foreach (int each in receipts)
                {
                    var check = ReceiptCheck.Of(results[each].Receipt!, source.Title, audit.Ledger, report.Count);
                    results[each] = results[each].With(check with { IsFromBank = isBank });
                }
            }
        }

        return results;
    }

    /// <param name="distrustsClients">Whether a client's copy counts only as far as an export would.</param>
    internal static async Task<SourceResult> AuditAsync(
        LedgerSource source, string? bankKey, ParallelAudit audit, bool distrustsClients,
        CancellationToken cancellation)
    {
        try
        {
            source = await source.ResolveAsync(cancellation);
            AuditReport report = await source.AuditAsync(audit, cancellation);
            if (report.Fault is { Kind: AuditFaultKind.NewerFormat } newer)
            {
                return new SourceResult(source.Title, source.Kind, null, [], newer.Explanation, ExitCode.Failed);
            }

            Authentication counted = distrustsClients && source.Kind == "client"
                ? Authentication.Of(audit.Ledger, report, isForeign: true, bankKey)
                : Authenticate(source, audit.Ledger, report, bankKey);
            report = counted.Report;
            return new SourceResult(
                source.Title, source.Kind, report, source.Hashes ?? audit.Ledger.Hashes,
                Note: source.Note, Finding: source.Finding,
                BankKey: KeyHashOf(source, audit.Ledger))
            {
                FaultLine = report.Fault is { } found ? source.LineOf(found.Index) : null,
                Recency = Recency.Of(source, audit.Ledger.History.LatestMs(report.Count)),
                Authentication = counted,
                IsForeign = IsForeign(source, audit.Ledger),
                HasFork = report.Holds && await source.HasForkAsync(cancellation),
                Receipt = report.Holds ? (source as ReceiptSource)?.Content : null,
            };
        }
        catch (Exception fault) when (fault is not OperationCanceledException and not InvariantException)
        {
            (int exitCode, string line) = Failures.Explain(fault);
            return new SourceResult(source.Title, source.Kind, null, [], line, exitCode);
        }
    }

    /// <summary>The first index at which any two of the ledgers hold different blocks; null when all agree.</summary>
    public static Parting? FindParting(IReadOnlyList<SourceResult> results)
    {
        SourceResult[] read = [.. results.Where(result => result.Hashes.Count > 0)];
        if (read.Length < 2)
        {
            return null;
        }

        // Whoever parts from anyone parts from the longest ledger or shares its parting with it.
        IReadOnlyList<Hash> longest = read.MaxBy(result => result.Hashes.Count)!.Hashes;
        long? first = read
            .Select(result => LedgerComparison.Compare(longest, result.Hashes))
            .Where(comparison => comparison.Relation == LedgerRelation.Parted)
            .Min(comparison => (long?)comparison.Common);
        return first is { } index ? new Parting(index, BranchesAt(index, read)) : null;
    }

    /// <summary>Decides how much of an audited source counts.</summary>
    internal static Authentication Authenticate(
        LedgerSource source, LedgerAudit audit, AuditReport report, string? bankKey) => source.IsBankLedger
        ? Authentication.Of(audit, report, IsForeign(source, audit), bankKey)
        : new Authentication(Authentication.CheckBank(report, source.BankKey, bankKey));

    /// <inheritdoc cref="LedgerSource.IsForeign"/>
    internal static bool IsForeign(LedgerSource source, LedgerAudit audit) =>
        source.IsForeign(audit.Ledger.Count > 0 ? audit.Ledger.BankKey : null);

    private static string? KeyHashOf(LedgerSource source, LedgerAudit audit) =>
        (source.BankKey ?? (audit.Ledger.Count > 0 ? audit.Ledger.BankKey : null)) is { } key
            ? BankKeyHash.Of(key)
            : null;

    private static Branch[] BranchesAt(long index, SourceResult[] read) =>
    [
        .. read
            .Where(result => result.Hashes.Count > index)
            .GroupBy(result => result.Hashes[(int)index])
            .Select(group => new Branch(
                group.Key,
                [.. group.Select(result => result.Title)],
                group.Any(result => result.Report?.Checkpoint?.Index >= index)))
            .OrderByDescending(branch => branch.Sources.Count),
    ];
}
