using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Checks;

/// <summary>What an address has by proofs, and what was found about the nodes that gave them.</summary>
/// <param name="Height">Height of the chain that it is said of.</param>
/// <param name="Spendable">What can be spent now, in coins.</param>
/// <param name="Nodes">The nodes that were asked, each once, however many names it has.</param>
/// <param name="Best">The one whose chain has the most work.</param>
/// <param name="Warnings">What nodes do wrong, and what could not be checked: a sentence each.</param>
internal sealed record CheckedAccount(
    int Height, OwnerAccount Account, decimal Spendable, IReadOnlyList<AskedNode> Nodes, AskedNode Best,
    IReadOnlyList<string> Warnings)
{
    /// <summary>The lowest height at which the nodes have different blocks; null if there is none.</summary>
    public int? Fork => Nodes.Min(node => node.Fork);
}

/// <summary>Finds out what an address has without believing any node: several give their headers, the most work counts,
/// each payment needs its proof, and what one node hides another may show.</summary>
/// <param name="folder">Keeps the headers of each network, so that a shorter chain is noticed even when only one node
/// answers.</param>
/// <param name="connect">Connects with a node.</param>
internal sealed class WalletCheck(string folder, Func<Uri, INodeApi> connect, TimeProvider time)
{
    private const int MostNodes = 8;
    private const int NamedDoubts = 5;

    /// <summary>Asks nodes about an address.</summary>
    /// <param name="named">Nodes that the user wants asked. Those that they are connected with are asked, too.</param>
    /// <exception cref="CliException">No node answers, or none tells the truth.</exception>
    public async Task<CheckedAccount> AskAsync(
        Address owner, IReadOnlyList<Uri> named, CancellationToken cancellation)
    {
        List<AskedNode> nodes = [.. named.Select(uri => new AskedNode(uri, connect(uri)))];
        try
        {
            string network = await GreetAsync(nodes, cancellation);
            await AddPeersAsync(nodes, network, cancellation);
            HeaderBook headers = await BeginAsync(nodes, network, cancellation);
            string file = Path.Combine(folder, network);
            headers.Restore(File.Exists(file) ? await File.ReadAllBytesAsync(file, cancellation) : []);
            OwnerPayments payments = new(owner, headers.Parameters.CoinbaseMaturity);
            foreach (AskedNode node in Good(nodes))
            {
                await node.AskAsync(headers, payments, owner, cancellation);
            }

            // What a later one has proven an earlier one may have hidden.
            foreach (AskedNode node in Good(nodes).Where(node => node.FindFault(payments) is not null))
            {
                await node.AskAsync(headers, payments, owner, cancellation);
            }

            // The hash breaks a tie, so that the result does not depend on the order of the nodes.
            AskedNode best = Good(nodes).OrderByDescending(node => node.Chain[^1].Work)
                .ThenBy(node => $"{node.Chain[^1].Hash}", StringComparer.Ordinal).FirstOrDefault()
                ?? throw NoTruth(nodes);
            IReadOnlyList<BlockNode> chain =
                best.Chain[^1].Work == headers.Best.Work ? best.Chain : HeaderBook.PathTo(headers.Best);
            foreach (AskedNode node in Good(nodes))
            {
                await node.CompareAsync(headers, chain, cancellation);
                node.NoteFork(best);
            }

            Keep(headers, file);
            OwnerAccount account = payments.On(best.Chain);

            // Every name was asked, because a faulty node can claim the identity of an honest one.
            List<AskedNode> distinct = [.. nodes.DistinctBy(node => (node.Identity, node.Fault))];
            return new CheckedAccount(
                best.Chain.Count - 1, account, Math.Min(best.Spendable, account.Ripe), distinct, best,
                [.. Warn(distinct, account, file), .. DescribeForks(distinct, account, payments)]);
        }
        finally
        {
            nodes.ForEach(node => node.Dispose());
        }
    }

    /// <summary>Connects again to a node that was asked.</summary>
    public INodeApi Connect(AskedNode node) => connect(new Uri(node.Name));

    private static AskedNode[] Good(List<AskedNode> nodes) => [.. nodes.Where(node => node.Fault is null)];

    /// <returns>The network of the first node that answers: that is the one that the user means.</returns>
    private static async Task<string> GreetAsync(List<AskedNode> nodes, CancellationToken cancellation)
    {
        foreach (AskedNode node in nodes)
        {
            await node.GreetAsync(cancellation);
        }

        string network = nodes.FirstOrDefault(node => node.Info is not null)?.Info!.NetworkId
            ?? throw new CliException(
                ExitCode.Unreachable,
                string.Join("; ", nodes.Select(node => $"{node.Name} {node.Fault}"))
                    + ". Start a node with 'blockchain node', or specify another with --node.");
        foreach (AskedNode other in Good(nodes).Where(node => node.Info!.NetworkId != network))
        {
            other.Fault = "is on another network";
        }

        return network;
    }

    private async Task AddPeersAsync(List<AskedNode> nodes, string network, CancellationToken cancellation)
    {
        foreach (AskedNode node in Good(nodes))
        {
            foreach (string address in await node.ReadPeersAsync(cancellation))
            {
                if (nodes.Count < MostNodes && nodes.All(other => other.Name != address)
                    && Uri.TryCreate(address, UriKind.Absolute, out Uri? uri) && uri.Scheme == Uri.UriSchemeHttp)
                {
                    AskedNode found = new(uri, connect(uri));
                    await found.GreetAsync(cancellation);
                    if (found.Info?.NetworkId == network)
                    {
                        nodes.Add(found);
                    }
                    else
                    {
                        // Nobody named it, so nobody misses it.
                        found.Dispose();
                    }
                }
            }
        }
    }

    private async Task<HeaderBook> BeginAsync(List<AskedNode> nodes, string network, CancellationToken cancellation)
    {
        foreach (AskedNode node in Good(nodes))
        {
            if (await node.BeginAsync(network, time, cancellation) is { } headers)
            {
                return headers;
            }
        }

        throw NoTruth(nodes);
    }

    private static IEnumerable<string> Warn(List<AskedNode> nodes, OwnerAccount account, string file)
    {
        foreach (AskedNode node in nodes.Where(node => node.Fault is not null))
        {
            yield return $"{node.Name} {node.Fault}.";
        }

        if (Good(nodes).Length == 0)
        {
            yield return "This wallet has seen a chain with more work than any node reports now. If the network was "
                + $"reset, delete {file}.";
        }

        if (account.Orphan is { } orphan)
        {
            yield return $"Transfer {orphan} spends an output that no node reports, so the balance may be wrong. Query "
                + "more nodes.";
        }
    }

    private static IEnumerable<string> DescribeForks(List<AskedNode> nodes, OwnerAccount shown, OwnerPayments payments)
    {
        foreach (AskedNode node in nodes.Where(node => node.Fork is not null))
        {
            OwnerAccount other = payments.On(node.Chain);
            List<TransactionId> doubtful =
            [
                .. shown.Payments.Concat(other.Payments).OrderBy(each => each.Transaction is Transaction.Coinbase)
                    .CountBy(each => each.Id).Where(each => each.Value == 1).Select(each => each.Key),
            ];
            string more = doubtful.Count > NamedDoubts ? $" and {doubtful.Count - NamedDoubts} more" : string.Empty;
            yield return doubtful.Count == 0
                ? $"The branch of {node.Name} has the same transactions of this wallet."
                : $"On the branch of {node.Name}, the balance is {Amounts.Text(other.Balance)}. Until one branch wins, "
                    + $"these transactions are in doubt: {string.Join(", ", doubtful.Take(NamedDoubts))}{more}.";
        }
    }

    private static int CodeOf(List<AskedNode> faulty)
    {
        if (faulty.All(node => node.IsSilent))
        {
            return ExitCode.Unreachable;
        }

        bool isClock = faulty.Any(node => node.IsAhead) && !faulty.Any(node => node.IsLying);
        return isClock ? ExitCode.Failed : ExitCode.Integrity;
    }

    private static CliException NoTruth(List<AskedNode> nodes) => new(
        CodeOf(nodes),
        string.Join("; ", nodes.Select(node => $"{node.Name} {node.Fault}"))
            + (nodes.Any(node => node.IsAhead) ? "." : ". Specify other nodes with --node."));

    private void Keep(HeaderBook headers, string file)
    {
        try
        {
            FolderOwner.CreateFolder(folder);
            string temporary = $"{file}.{Environment.ProcessId}.new";
            using (FileStream stream = FolderOwner.Create(temporary))
            {
                stream.Write(headers.ToBytes());
            }

            SharingRetry.Default.Run(() => FolderOwner.Move(temporary, file, overwrite: true));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // The answer is right without it; the next one asks for all headers again.
        }
    }
}
