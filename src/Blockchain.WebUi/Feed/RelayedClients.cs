using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;

namespace Blockchain.WebUi.Feed;

/// <summary>Logs the names, balances and blocks of clients that have no endpoint, such as browser tabs. Their own steps
/// cannot be followed, so the page draws their messages from the steps of the bank, which relays them.</summary>
internal sealed class RelayedClients(StepLog log)
{
    /// <summary>A busier ledger is only sampled in the diagram, so the rest of its blocks are skipped.</summary>
    private const int MaxBlocksPerPoll = 128;

    /// <summary>Above this, one request for all accounts replaces a request for each.</summary>
    private const int MaxSingleRequests = 16;

    private int[] _connected = [];
    private long _nextBlock;

    /// <summary>Logs what has changed since the last call.</summary>
    public async Task PollAsync(IBankApi bank, ViewDto view, double nowMs, CancellationToken cancel)
    {
        int[] connected =
        [
            .. view.Members.Concat(view.Followers ?? []).Where(client => client.Endpoint.Length == 0)
                .Select(client => client.Id).Distinct().Order(),
        ];
        if (connected.Length == 0 && _connected.Length == 0)
        {
            return;
        }

        // A newcomer may have paid already, but only after the view that admitted it.
        long from = _connected.Length == 0 ? view.Index : _nextBlock;
        LedgerPageDto page = await bank.GetLedgerAsync(from, MaxBlocksPerPoll, cancel);
        if (page.Count == _nextBlock && connected.SequenceEqual(_connected))
        {
            return;
        }

        AccountDto[] accounts = await ReadAccountsAsync(bank, connected, cancel);
        log.Add(EventJson.Write(
            ("event", "relayed"), ("t", nowMs), ("accounts", accounts.Select(account => account.Id)),
            ("names", accounts.Select(account => account.Name)),
            ("balances", accounts.Select(account => account.Balance))));
        foreach (BlockDto block in page.Blocks.Where(block => block is { Kind: "TRANSFER", Seq: 0 }
            && (connected.Contains(block.Client) || _connected.Contains(block.Client))))
        {
            log.Add(EventJson.Write(
                ("event", "block"), ("t", nowMs), ("index", block.Index),
                ("hash", Hash.TryParse(block.Hash, out Hash hash) ? hash.Short : null),
                ("status", block.Status), ("to", block.To), ("amount", block.Amount)));
        }

        _connected = [.. accounts.Select(account => account.Id)];
        _nextBlock = page.Count;
    }

    private static async Task<AccountDto[]> ReadAccountsAsync(IBankApi bank, int[] ids, CancellationToken cancel) =>
        ids.Length > MaxSingleRequests
            ? [.. (await bank.GetAccountsAsync(cancel)).IntersectBy(ids, account => account.Id)]
            : await Task.WhenAll(ids.Select(id => bank.GetAccountAsync(id, cancel)));
}
