using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Host.Keys;

namespace Blockchain.Client;

/// <summary>The chain that a claim has verified. Later steps of the claim and the new client continue from it, because
/// checking signatures takes most of a claim's time.</summary>
internal sealed class ClaimChain
{
    // A shorter ledger is downloaded again in a moment.
    private const int MinKeptBlocks = 256;

    private readonly List<ReadOnlyMemory<byte>> _blocks = [];
    private readonly ClaimPages _pages;
    private readonly (string Name, Uri Bank, Hash Pin) _source;
    private bool _isResuming;

    public ClaimChain(PersonalInvitation invitation, string dataDirectory, Uri bank)
    {
        _source = SourceOf(invitation, bank);
        Succession = new Succession(dataDirectory, invitation.Name);
        Ledger = new VerifiedLedger(bank, invitation.BankPin) { Downloaded = Add };
        _pages = ClaimPages.Of(dataDirectory, invitation);
    }

    public VerifiedLedger Ledger { get; }

    public Succession Succession { get; }

    public bool IsFor(PersonalInvitation invitation, Uri bank) => _source == SourceOf(invitation, bank);

    /// <summary>Whether it has blocks, or stored pages, from before. The bank may have been restored since.</summary>
    public bool IsContinued => Ledger.State.Count > 0 || _pages.Exist;

    /// <summary>Downloads the blocks that it lacks, after those that an interrupted claim has stored.</summary>
    /// <inheritdoc cref="VerifiedLedger.UpdateAsync"/>
    public async Task UpdateAsync(KeyPair reader, CancellationToken cancel)
    {
        _isResuming = Ledger.State.Count == 0;
        foreach (IReadOnlyList<Block> page in _isResuming ? _pages.Read() : [])
        {
            await Ledger.ReplayAsync(page, cancel).ConfigureAwait(false);
        }

        _isResuming = false;
        await Ledger.UpdateAsync(reader, cancel).ConfigureAwait(false);
    }

    public void DeletePages() => _pages.Delete();

    /// <summary>Gives the blocks to a folder that has none. A client that has its own must compare them with the
    /// bank's.</summary>
    public void StoreIn(ClientFolder folder)
    {
        DeletePages();
        if (folder.Chain.Count > 0 || folder.Mark is not null)
        {
            return;
        }

        foreach (ReadOnlyMemory<byte>[] page in _blocks.Chunk(Limits.FetchBlocks))
        {
            long from = folder.Chain.Count;
            folder.Chain.Append(
                from, [.. page.Select(bytes => Block.Decode(bytes.Span))],
                [.. page.Select((_, i) => Ledger.State.HashAt(from + i))]);
        }

        folder.Chain.Flush();
        folder.WriteMark(new StoredMark(Ledger.State.Count, Ledger.State.Head, Ledger.Checkpoint));
    }

    private static (string, Uri, Hash) SourceOf(PersonalInvitation invitation, Uri bank) =>
        (invitation.Name, bank, invitation.BankPin);

    private void Add(long from, IReadOnlyList<Block> page)
    {
        if (!_isResuming && page.Count > 0 && from + page.Count >= MinKeptBlocks
            && Pin.Of(Ledger.State.BankKey) == _source.Pin)
        {
            if (from is > 0 and < MinKeptBlocks)
            {
                // The pages so far were cut, and too short to keep.
                _pages.Keep(0, [.. _blocks.Select(bytes => Block.Decode(bytes.Span))]);
            }

            _pages.Keep(from, page);
        }

        Succession.Add(page);
        _blocks.AddRange(page.Select(block => block.Canonical));
    }
}
