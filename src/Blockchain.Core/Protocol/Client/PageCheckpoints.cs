using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Client;

/// <summary>Gets the bank's signature for the pages of a long download, so that they settle and are stored before the
/// last one arrives. Such a checkpoint says nothing about where the bank's ledger ends.</summary>
internal sealed class PageCheckpoints(ClientContext context, LedgerChain chain, ISignatureScheme signatures)
{
    private bool _hasNewPage;
    private bool _doubtsSettled;
    private Question? _asked;

    /// <summary>The checkpoint up to which provisional blocks may settle; null between pages.</summary>
    public Checkpoint? Current { get; private set; }

    /// <param name="isLast">Whether it reaches a block that the bank has reported, and so needs no checkpoint.</param>
    public void OnPage(bool isLast) => _hasNewPage = !isLast;

    /// <summary>The bank's blocks do not extend the settled ones. Its checkpoint for the last of those shows whether
    /// it has changed them.</summary>
    public void OnMismatch() => _doubtsSettled = chain.SettledCount > 0;

    /// <summary>The bank may have been restored, and must not be surprised by blocks that settle after the hello.
    /// </summary>
    public void OnBankConnected()
    {
        _hasNewPage |= _asked is not null || Current is not null;
        (_asked, Current) = (_asked is null ? null : _asked with { IsStale = true }, null);
    }

    public void OnApplied() => Current = null;

    public void TryAsk()
    {
        if (_asked is not null || Current is not null)
        {
            return;
        }

        long? index = _doubtsSettled ? chain.SettledCount - 1 : FindPageEnd();
        (_doubtsSettled, _hasNewPage) = (false, _hasNewPage && _doubtsSettled);
        if (index is { } wanted)
        {
            _asked = new Question(wanted);
            context.Emit(new ClientOutput.FetchCheckpoint(wanted));
        }
    }

    /// <param name="joined">The bank's answer to the join, which names the ledger while no block has settled.</param>
    /// <returns>Whether it is the requested checkpoint, signed by this ledger's bank since the link came up.</returns>
    public bool TryAccept(Checkpoint? checkpoint, JoinAccepted? joined)
    {
        (Question? asked, _asked) = (_asked, null);
        if (checkpoint is null || asked != new Question(checkpoint.Index) || !IsAuthentic(checkpoint, joined))
        {
            return false;
        }

        if (checkpoint.Index >= chain.SettledCount && checkpoint.Index < chain.ContiguousCount)
        {
            Compare(checkpoint);
        }

        return true;
    }

    private void Compare(Checkpoint checkpoint)
    {
        if (chain.Provisional[(int)(checkpoint.Index - chain.SettledCount)].Hash != checkpoint.Hash)
        {
            chain.DropProvisional();
            OnMismatch();
        }
        else if (chain.EndsGroup(checkpoint.Index))
        {
            // Otherwise other blocks have taken the place of those for which it was requested.
            Current = checkpoint;
        }
    }

    private bool IsAuthentic(Checkpoint checkpoint, JoinAccepted? joined)
    {
        if (chain.SettledCount > 0)
        {
            return checkpoint.IsSignedBy(chain.Settled.BankKey, chain.Settled.LedgerId, signatures);
        }

        return joined is not null && chain.Provisional is [{ Block: Block.View first, Hash: var ledger }, ..]
            && (ledger, first.BankKey) == (joined.Ledger, joined.BankKey)
            && checkpoint.IsSignedBy(joined.BankKey, joined.Ledger, signatures);
    }

    private long? FindPageEnd()
    {
        for (long index = chain.ContiguousCount - 1; _hasNewPage && index >= chain.SettledCount; index--)
        {
            if (chain.EndsGroup(index))
            {
                return index;
            }
        }

        return null;
    }

    private sealed record Question(long Index, bool IsStale = false);
}
