using System.Text;
using Blockchain.Infrastructure.Files;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Voting;

/// <summary>Ties an election's name to the transaction that opened it. After a partition, the winning branch can have
/// another election of that name, with another roll or none.</summary>
/// <param name="data">The data folder, which remembers the openings that this machine has seen.</param>
/// <param name="given">The ID from the command line, which overrides the remembered one; null for none.</param>
internal sealed class ElectionPin(string data, string name, string? given)
{
    private string? _seen;

    private string Folder => Path.Combine(data, "elections");

    /// <summary>Remembers an opening.</summary>
    public void Remember(BlockHash network, string id)
    {
        string file = FileOf(network);
        try
        {
            FolderOwner.CreateFolder(Path.GetDirectoryName(file)!);
            DurableFile.Replace(file, Encoding.ASCII.GetBytes(id));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or StoreFaultException)
        {
            // With a read-only data folder, the ID lasts until the command ends.
        }

        _seen = id;
    }

    /// <summary>Checks the node's election, and remembers the first opening that it sees.</summary>
    /// <param name="election">The node's election of this name; null if it has none.</param>
    /// <returns>Why it must not be used; null if it may be.</returns>
    public async Task<VoteOutcome?> CheckAsync(
        INodeApi node, BlockHash network, ElectionDto? election, CancellationToken cancellation)
    {
        string file = FileOf(network);
        if (!TryRead(file, out string? known) && (_seen ?? given) is null)
        {
            return VoteOutcome.Again($"cannot read the election's ID from {file}. Repair it, or give --election-id");
        }

        string? expected = _seen ?? given ?? known ?? election?.Txid;
        if (expected == election?.Txid)
        {
            if (expected is not null && expected != known)
            {
                Remember(network, expected);
            }

            return null;
        }

        bool isFromFile = given is null && expected == known;
        if (election is { Txid: not null } or { Ballots: > 0 })
        {
            string other = election.Txid is null ? "was never opened, and has no roll" : $"has the ID {election.Txid}";
            return VoteOutcome.Refused(
                $"the election '{name}' on this chain is not the one opened as {expected}: it {other}. Ask the "
                    + "organizer for a new election, or for its --election-id"
                    + (isFromFile ? $". To forget the ID, delete {file}" : string.Empty));
        }

        // A ballot that is mined before the opening would take the election's name.
        TransactionStatusDto? opening = await node.FindTransactionAsync(expected!, cancellation);
        return opening?.Transaction is { Kind: "election" } pending && pending.Election == name
            ? null
            : VoteOutcome.Again(
                $"the node does not have the opening of '{name}', {expected}. It may be behind or partitioned"
                    + (isFromFile ? $". If the network was reset, delete {file}" : string.Empty));
    }

    /// <summary>Whether this machine has seen this opening in a block.</summary>
    public bool HasSeen(BlockHash network, string id) => TryRead(FileOf(network), out string? known) && known == id;

    /// <summary>Whether this machine has seen an election of this name opened, on any network.</summary>
    public bool IsKnown() => Directory.Exists(Folder)
        && Directory.EnumerateFiles(Folder, VoterKeys.NameOf(name), SearchOption.AllDirectories).Any();

    /// <param name="id">Null if no ID is remembered.</param>
    private static bool TryRead(string file, out string? id)
    {
        id = null;
        try
        {
            if (File.Exists(file) && TransactionId.TryParse(File.ReadAllText(file), out TransactionId stored))
            {
                id = stored.ToString();
            }

            return true;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    private string FileOf(BlockHash network) => Path.Combine(Folder, $"{network}", VoterKeys.NameOf(name));
}
