using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;
using Blockchain.Open.Applications.Nodes;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Store;

namespace Blockchain.Open.Applications.Voting;

/// <summary>Decides which local node <c>vote</c> uses, and whether it may start its own.</summary>
/// <param name="nodes">The folder that holds one folder per node.</param>
internal sealed class NodeChoice(string nodes, NetworkPin network)
{
    private bool _isForeign;

    /// <summary>A running node of the command's network; null for none.</summary>
    public async Task<Uri?> FindAsync(CancellationToken cancellation)
    {
        await foreach (Uri address in new RunningNodes(nodes).FindAllAsync(cancellation))
        {
            if (network.First is null || await IsOnNetworkAsync(address, cancellation))
            {
                await UseAsync(address, cancellation);
                return address;
            }
        }

        return null;
    }

    /// <summary>Notes the command's node. One that runs from another data folder cannot be restarted from here.
    /// </summary>
    public async Task UseAsync(Uri address, CancellationToken cancellation) =>
        _isForeign = !await new RunningNodes(nodes).HasAsync(address, cancellation);

    /// <summary>Checks that the default node is on the command's network, and has the blocks of the node that ran
    /// last. Otherwise it would mine a private chain.</summary>
    /// <exception cref="HttpRequestException">The command's node has stopped, and may come back.</exception>
    /// <exception cref="CliException">Another node ran last, and the default one cannot replace it.</exception>
    public void EnsureDefaultNetwork()
    {
        string own = NetworkNumbers.FolderFor(nodes, NetworkParameters.Local);
        DirectoryInfo? last = Directory.Exists(nodes)
            ? new DirectoryInfo(nodes).EnumerateDirectories().OrderByDescending(LastWrite)
                .FirstOrDefault(folder => NetworkNumbers.NameIn(folder.FullName) is not null)
            : null;
        NetworkParameters parameters = (last is null ? null : NetworkNumbers.Remembered(last.FullName))
            ?? NetworkParameters.Open(NetworkParameters.Local);
        bool isLocal = parameters.Name == NetworkParameters.Local;
        bool isOwn = isLocal && (last is null || last.Name == Path.GetFileName(own) || HasChainOf(own, last.FullName));
        if (network.First is { } first
            && (_isForeign || !isOwn || NodeAccess.NetworkOf(first) != Genesis.Of(parameters).Hash))
        {
            throw new HttpRequestException(PlainText.Line(
                $"the node of network '{first.Name}' has stopped. Start it again"));
        }

        if (!isOwn)
        {
            string reason = isLocal
                ? "the default node may lack blocks of the last one"
                : $"the last one was on network '{PlainText.Line(parameters.Name)}'";
            throw new CliException(
                ExitCode.Unreachable,
                $"no node is running, and {reason}. Start it again with 'blockchain node --name {last!.Name}' and its "
                    + "other options, or start the default node with "
                    + $"'blockchain node --network {NetworkParameters.Local} --mine'.");
        }
    }

    // A common tip implies a common genesis block, and so the same network.
    private static bool HasChainOf(string folder, string other)
    {
        if (!StoppedNode.IsOne(folder) || !StoppedNode.IsOne(other))
        {
            return false;
        }

        try
        {
            using StoppedNode ours = StoppedNode.Open(folder);
            using StoppedNode theirs = StoppedNode.Open(other);
            BlockHash tip = theirs.Read().Last().Hash;
            return ours.Read().Any(block => block.Hash == tip);
        }
        catch (Exception fault) when (fault is StoreFaultException or IntegrityException)
        {
            return false;
        }
    }

    private static DateTime LastWrite(DirectoryInfo folder) =>
        folder.EnumerateFiles().Select(file => file.LastWriteTimeUtc).DefaultIfEmpty().Max();

    private async Task<bool> IsOnNetworkAsync(Uri address, CancellationToken cancellation)
    {
        using INodeApi node = NodeRest.Connect(address);
        try
        {
            await network.CheckAsync(node, cancellation);
            return true;
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException or CliException)
        {
            return false;
        }
    }
}
