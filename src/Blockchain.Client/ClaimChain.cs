using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client;

/// <summary>The chain that a claim has verified. Later steps of the claim and the new client continue from it, because
/// checking signatures takes most of a claim's time.</summary>
public sealed class ClaimChain
{
    private readonly List<ReadOnlyMemory<byte>> _blocks = [];
    private readonly (string Name, Uri Bank, Hash Pin) _source;

    public ClaimChain(PersonalInvitation invitation, string dataDirectory, Uri bank)
    {
        _source = SourceOf(invitation, bank);
        Succession = new Succession(dataDirectory, invitation.Name);
        Ledger = new VerifiedLedger(bank, invitation.BankPin) { Downloaded = Add };
        ClaimPages.Delete(dataDirectory);
    }

    public VerifiedLedger Ledger { get; }

    public Succession Succession { get; }

    public bool IsFor(PersonalInvitation invitation, Uri bank) => _source == SourceOf(invitation, bank);

    /// <summary>Gives the blocks to a folder that has none. A client that has its own must compare them with the
    /// bank's.</summary>
    public void StoreIn(ClientFolder folder)
    {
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
        Succession.Add(page);
        _blocks.AddRange(page.Select(block => block.Canonical));
    }
}
