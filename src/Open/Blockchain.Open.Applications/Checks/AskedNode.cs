using Blockchain.Infrastructure.Http;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Checks;

/// <summary>One of the nodes that a wallet asks, and what was found about it.</summary>
internal sealed class AskedNode(Uri address, INodeApi api) : IDisposable
{
    private const int PageSize = 2_000;
    private const int Attempts = 4;

    // A block needs a moment to reach everybody, and the last one may lose to another.
    private const int Recent = 2;

    private readonly List<AddressEntryDto> _entries = [];
    private decimal _balance;

    /// <summary>The node as people name it.</summary>
    public string Name { get; } = address.GetLeftPart(UriPartial.Authority);

    /// <summary>The same for all names of one node. Releases before 0.7.0 report no ID.</summary>
    public string Identity => Info?.NodeId ?? (address.IsLoopback ? $"loopback:{address.Port}" : Name);

    /// <summary>Whether it has blocks from the future, by the local clock.</summary>
    public bool IsAhead { get; private set; }

    /// <summary>What it says of itself; null when it does not answer.</summary>
    public NodeInfoDto? Info { get; private set; }

    /// <summary>Its checked headers by height; empty when it shows none.</summary>
    public IReadOnlyList<BlockNode> Chain { get; private set; } = [];

    /// <summary>What it says can be spent now, in coins.</summary>
    public decimal Spendable { get; private set; }

    /// <summary>What is wrong with it, to be read behind its name; null for nothing.</summary>
    public string? Fault { get; set; }

    /// <summary>Whether it says what cannot be true; else it is behind, elsewhere or silent.</summary>
    public bool IsLying { get; private set; }

    /// <summary>Whether it failed to answer, or was too busy to.</summary>
    public bool IsSilent { get; private set; }

    /// <summary>The first height at which its chain differs from the reported one; null for none.</summary>
    public int? Fork { get; private set; }

    /// <summary>Asks who it is.</summary>
    public Task GreetAsync(CancellationToken cancellation) =>
        TryAsync(async () => Info = await api.GetInfoAsync(cancellation));

    /// <summary>Where the nodes are that it is connected with.</summary>
    public async Task<IReadOnlyList<string>> ReadPeersAsync(CancellationToken cancellation)
    {
        NodePeersDto? peers = null;
        await TryAsync(async () => peers = await api.GetPeersAsync(cancellation));
        return [.. peers?.Peers.Select(peer => peer.Address) ?? []];
    }

    /// <summary>Begins the headers with its first block; null when it gives a wrong one.</summary>
    public async Task<HeaderBook?> BeginAsync(string network, TimeProvider time, CancellationToken cancellation)
    {
        HeaderBook? headers = null;
        await TryAsync(async () => headers = await HeaderBook.BeginAsync(api, network, time, cancellation));
        return headers;
    }

    /// <summary>Learns its headers and everything that it can prove of an address.</summary>
    public Task AskAsync(
        HeaderBook headers, OwnerPayments payments, Address owner, CancellationToken cancellation) =>
        TryAsync(async () =>
        {
            for (int attempt = 1; ; attempt++)
            {
                string? fault = await ReadAsync(headers, payments, owner, cancellation) ?? FindFault(payments);
                if (fault is null)
                {
                    return;
                }

                // Between two questions a block may have come, or gone.
                if (attempt == Attempts)
                {
                    throw new NodeLieException(fault);
                }
            }
        });

    /// <summary>What contradicts the payments that are proven by now, also by others: it hides one, cannot prove one,
    /// or adds wrongly. Null for nothing.</summary>
    public string? FindFault(OwnerPayments payments)
    {
        OwnerAccount account = payments.On(Chain);
        Dictionary<string, OwnPayment> proven = account.Payments.ToDictionary(payment => payment.Id.ToString());
        foreach (AddressEntryDto entry in _entries)
        {
            if (!proven.Remove(entry.Txid, out OwnPayment? payment) || payment.Height != entry.Height)
            {
                return $"reports transfer {entry.Txid} in block {entry.Height} but cannot prove it";
            }

            if (payment.Received != entry.Received || payment.Sent != entry.Sent)
            {
                return $"reports a wrong amount for transfer {entry.Txid}";
            }
        }

        return proven.Values.FirstOrDefault() is { } hidden ? $"hides transfer {hidden.Id} in block {hidden.Height}"
            : _balance == account.Balance ? null
            : $"reports a balance of {Amounts.Text(_balance)}, but the transfers add up to "
                + Amounts.Text(account.Balance);
    }

    /// <summary>Finds out whether it follows the chain with the most work.</summary>
    /// <param name="best">That chain by height; it was known before this is asked.</param>
    public Task CompareAsync(
        HeaderBook headers, IReadOnlyList<BlockNode> best, CancellationToken cancellation) =>
        TryAsync(async () =>
        {
            BlockNode[] own = HeaderBook.PathTo(await headers.FollowAsync(api, cancellation));
            int common = CommonHeight(own, best);
            int missing = best.Count - 1 - common;
            Fault = missing <= Recent ? null
                : common == own.Length - 1 ? $"is {missing} blocks behind the chain with the most work"
                : $"diverges from the chain with the most work at block {common + 1}";
        });

    /// <summary>Notes a branch, however short, other than that of the node whose chain is reported.</summary>
    public void NoteFork(AskedNode reported)
    {
        int first = CommonHeight(Chain, reported.Chain) + 1;
        if (first < Chain.Count)
        {
            Fork = first;
            Fault ??= $"diverges from {reported.Name} at block {first}";
        }
    }

    /// <inheritdoc/>
    public void Dispose() => api.Dispose();

    private static int CommonHeight(IReadOnlyList<BlockNode> one, IReadOnlyList<BlockNode> other) =>
        one.Zip(other).TakeWhile(pair => pair.First == pair.Second).Count() - 1;

    private async Task TryAsync(Func<Task> ask)
    {
        try
        {
            await ask();
        }
        catch (FutureHeaderException)
        {
            Fault = "has blocks dated more than two hours ahead of this machine's clock. Check the date and time here";
            IsAhead = true;
        }
        catch (NodeLieException lie)
        {
            Fault = lie.Message;
            IsLying = true;
        }
        catch (Exception silence)
            when (silence is HttpRequestException or ApiException { Status: 408 or 429 or >= 500 })
        {
            IsSilent = true;
            Fault = $"does not answer: {silence.Message.TrimEnd('.')}";
        }
        catch (ApiException refusal)
        {
            Fault = $"returned an invalid response: {refusal.Message.TrimEnd('.')}";
        }
    }

    /// <returns>Why the answer cannot be judged; null when it can.</returns>
    private async Task<string?> ReadAsync(
        HeaderBook headers, OwnerPayments payments, Address owner, CancellationToken cancellation)
    {
        _entries.Clear();
        AddressDto page;
        HashSet<string?> tips = [];
        do
        {
            page = await api.GetAddressAsync(owner.ToString(), _entries.Count, PageSize, cancellation);
            tips.Add(page.Tip);
            _entries.AddRange(page.Entries);
        }
        while (page.Next == _entries.Count && page.Entries.Length > 0);
        await headers.FollowAsync(api, cancellation);
        if (page.Tip is null || headers.Find(page.Tip) is not { } last)
        {
            return "refers to a block that it does not return";
        }

        // New blocks only append to a history, so its pages fit together unless the branch has changed.
        Chain = HeaderBook.PathTo(last);
        if (!tips.All(tip => headers.Find(tip ?? "") is { } block && Chain.ElementAtOrDefault(block.Height) == block))
        {
            return "changes its chain faster than it can be read";
        }

        (_balance, Spendable) = (page.Balance, page.Spendable);
        IEnumerable<string> unproven = _entries
            .Where(entry => entry.Height >= 0 && entry.Height < Chain.Count
                && TransactionId.TryParse(entry.Txid, out TransactionId id) && !payments.Has(id, Chain[entry.Height]))
            .Select(entry => entry.Txid);
        foreach (string[] some in unproven.Chunk(NodeLimits.BlockPage))
        {
            foreach (ProvenDto proof in (await api.GetProofsAsync(string.Join(',', some), cancellation)).Proofs)
            {
                payments.Take(proof, Chain);
            }
        }

        return null;
    }
}
