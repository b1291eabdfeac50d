using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Core.Audit;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Audit;

namespace Blockchain.Client.Service;

/// <summary>The host's part in a long download: it verifies each page's signatures in a batch, and marks the chain as
/// incomplete until the last page is stored.</summary>
public sealed class Downloads(ClientFolder folder, Inbox inbox, ChainWriter chain)
{
    private volatile DownloadMark? _unfinished = DownloadMark.Read(folder.Path);

    /// <summary>The scheme with which the process checks signatures.</summary>
    public VerifiedSignatures Signatures { get; } = new();

    /// <summary>The download that has not reached its target, in this run or an earlier one; null for none.</summary>
    public DownloadMark? Unfinished => _unfinished;

    /// <summary>Call it beside the loop, before the process gets the page.</summary>
    public async Task VerifyAheadAsync(ClientInput.Fetched page)
    {
        if (page.Blocks.Count >= VerifiedSignatures.MinPageBlocks && VerifiedSignatures.Platform is not null)
        {
            await Signatures.VerifyAheadAsync(await inbox.AskAsync(Collect).ConfigureAwait(false))
                .ConfigureAwait(false);
        }

        List<SignedMessage> Collect(ClientProcess process)
        {
            Block[] unsettled = [.. process.Chain.Provisional.Select(each => each.Block)];
            return PageSignatures.Collect(process.Ledger, unsettled, page.Blocks);
        }
    }

    /// <summary>Call it on the loop, before part of a download is stored.</summary>
    public void Begin(ClientProcess process)
    {
        // A link that has just come up has not said yet how long the ledger is.
        long received = process.Chain.ContiguousCount;
        long target = process.IsBehind ? process.KnownCount : received + 1;

        // An earlier target that these blocks reach would end the mark before the download.
        if (_unfinished is null || (_unfinished.Target <= received && _unfinished.Target < target))
        {
            DownloadMark mark = new(_unfinished?.From ?? folder.Chain.Count, target);
            mark.Write(folder.Path);
            _unfinished = mark;
        }
    }

    /// <summary>Call it on the loop after each step. A restored bank may never reach the target.</summary>
    /// <param name="isJoining">False while the client only catches up to read, as in <see cref="DeferredJoin"/>.
    /// </param>
    public async ValueTask FinishIfDoneAsync(ClientProcess process, bool isJoining)
    {
        bool isCurrent = !process.IsBehind && (isJoining ? process.IsReady : process.IsCoveredByBank);
        if (_unfinished is { } mark && (process.Ledger.Count >= mark.Target || isCurrent))
        {
            await chain.DrainAsync().ConfigureAwait(false);
            DownloadMark.Delete(folder.Path);
            _unfinished = null;
        }
    }
}
