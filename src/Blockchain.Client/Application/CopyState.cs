using Blockchain.Client.Files;
using Blockchain.Client.Service;
using Blockchain.Core;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Client.Application;

/// <summary>How much of the ledger a client's copy has, from worst to best.</summary>
public enum CopyLevel
{
    /// <summary>A download is unfinished, so even the account's own entries may be missing.</summary>
    Partial,

    /// <summary>The bank has not confirmed it, so recent entries of other accounts may be missing.</summary>
    Stale,
    Current,
}

/// <summary>The state of the copy that an answer rests on.</summary>
/// <param name="Warning">A sentence for the user; null if the copy is current.</param>
public sealed record CopyState(CopyLevel Level, string? Warning)
{
    public static readonly CopyState Current = new(CopyLevel.Current, null);

    public static readonly CopyState Stale = new(
        CopyLevel.Stale,
        "this answer comes from the client's local copy of the ledger, which may be behind the bank's.");

    public bool IsCurrent => Level == CopyLevel.Current;

    public bool IsPartial => Level == CopyLevel.Partial;

    /// <summary>The download that makes a copy partial, even before its first page has arrived.</summary>
    public static DownloadMark? FindDownload(IClientSession session, ClientProcess process)
    {
        if (session.UnfinishedDownload is { } stored)
        {
            return stored;
        }

        bool isFarBehind = process.KnownCount - process.Chain.ContiguousCount > Limits.PushedBlocks;
        return isFarBehind || process.IsDownloading ? Missing(process) : null;
    }

    /// <summary>The state of a copy that the bank has not confirmed. One that still lacks blocks for its join may be
    /// older than the account's own entries, however few those blocks are.</summary>
    public static CopyState Unconfirmed(IClientSession session, ClientProcess process)
    {
        DownloadMark? forJoin = process is { IsBehind: true, IsReady: false } ? Missing(process) : null;
        string? gap = (FindDownload(session, process) ?? forJoin)?.Describe(process.Ledger.Count);
        return gap is null ? Stale : new(CopyLevel.Partial, $"{gap}.");
    }

    private static DownloadMark Missing(ClientProcess process) => new(process.Ledger.Count, process.KnownCount);
}
