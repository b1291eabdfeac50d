using System.Globalization;
using Blockchain.Client.Application;
using Blockchain.Client.Service;
using Blockchain.Core.Exclusion;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>Commands about balances, the queue, the clock and the members.</summary>
internal sealed class StateCommands(IClientSession session, ClientQueries queries, bool isAtPrompt)
{
    private const int ShownTransfers = 3;
    private const int ShownOwn = 20;

    public async Task<Reply> BalanceAsync(int? account, CancellationToken cancellationToken)
    {
        int id = account ?? (await queries.StatusAsync()).Id;
        if (id == 0)
        {
            return Reply.Error(
                ExitCode.Unreachable, "no-account",
                "this client has no account yet. It gets one when the bank is reached.");
        }

        AccountDto answer = await session.BalanceAsync(id, cancellationToken);
        string standing = answer.Closed ? "  closed" : answer.CreditLimit is { } limit ? $"  credit limit {limit}" : "";
        Reply reply = Render(LineOf(answer));
        return Qualify(reply with { Lines = [reply.Lines[0] + standing] }, [answer]);
    }

    public async Task<Reply> BalancesAsync(CancellationToken cancellationToken)
    {
        AccountDto[] accounts = await session.BalancesAsync(cancellationToken);
        return Qualify(Render([.. accounts.Select(LineOf)]), accounts);
    }

    public static Reply Render(BalanceLine account) => new(
        ExitCode.Done,
        [$"{account.Id}  {account.Name}  {account.Balance}  {Wording.Plain(account.DisplayName ?? "")}".TrimEnd()],
        new BalanceAnswer("balance", account.Id, account.Balance));

    public static Reply Render(BalanceLine[] accounts)
    {
        decimal total = 0;
        string names = accounts.Any(each => each.DisplayName is not null) ? "display name" : string.Empty;
        TextTable table = new(">client", "name", ">balance", names);
        foreach (BalanceLine account in accounts)
        {
            table.Add(account.Id.ToString(), account.Name, account.Balance, Wording.Plain(account.DisplayName ?? ""));
            total += decimal.Parse(account.Balance, CultureInfo.InvariantCulture);
        }

        string sum = total.ToString("0.00", CultureInfo.InvariantCulture);
        table.Add(string.Empty, "total", sum, string.Empty);
        return new Reply(ExitCode.Done, [.. table.Lines()], new BalancesAnswer("balances", accounts, sum));
    }

    public async Task<Reply> QueueAsync()
    {
        QueueStatus queue = await queries.QueueAsync();
        IReadOnlyList<QueueEntry> entries = queue.Entries;
        (Transfer[] pending, HeldTransfer[] foreign) = await queries.UnsettledAsync();
        Transfer[] waiting = [.. pending.Except(entries.SelectMany(entry => entry.Transfers))];
        Wording wording = await session.NamesAsync();
        string[] table =
            entries.Count + waiting.Length == 0 ? ["the queue is empty"] : QueueTable(queue, waiting, wording);
        string[] held = [.. foreign.Where(each => each.IsHeld).Select(each => $"{each.Transfer.Id}")];
        QueueAnswer answer = new("queue", queue.ToDtos(), waiting.Length + foreign.Length - held.Length)
        {
            Held = held is [] ? null : held,
        };
        return new Reply(ExitCode.Done, [.. table, .. HeldText.Lines(foreign)], answer);
    }

    public async Task<Reply> WhyAsync()
    {
        WhyReport report = await queries.WhyAsync();
        IgnoredPeerDto[]? ignored = await queries.IgnoredAsync();
        string head = report.Token is { } token ? $"{token}  {report.State}" : report.State;
        Wording wording = await session.NamesAsync();
        string[] texts = [.. report.Conditions.Select(TextOf)];
        int width = texts.Length == 0 ? 0 : texts.Max(text => text.Length);
        string[] lines =
        [
            head,
            .. report.Conditions.Select((condition, i) => isAtPrompt
                ? $"  {Notices.Condition(condition, wording, session.Name)}"
                : $"  {(condition.Holds ? "yes" : "no ")}  {texts[i].PadRight(width)}   {condition.Because}"),
            .. (ignored ?? []).Select(peer => peer.Describe()),
        ];
        ConditionLine[] json =
        [
            .. report.Conditions.Select(condition =>
                new ConditionLine(condition.Holds, condition.Text, condition.Because)),
        ];
        WhyAnswer answer = new("why", report.Token?.ToString(), report.State, json) { Ignored = ignored };
        return new Reply(ExitCode.Done, lines, answer);

        string TextOf(Condition condition) => condition.Member == 0
            ? condition.Text
            : $"later word from {wording.Account(condition.Member)}";
    }

    public async Task<Reply> ClockAsync()
    {
        ClientStatus status = await queries.StatusAsync();
        ClockAnswer answer = new(
            "clock", status.Id, status.Clock, status.Phase.ToString(), status.Epoch, status.Members, status.Settled,
            status.Provisional, (await queries.PendingAsync()).Count);
        Wording wording = await session.NamesAsync();
        string members = answer.Members.Length == 0 ? "none" : string.Join(' ', answer.Members.Select(wording.Account));
        return new Reply(
            ExitCode.Done,
            [
                $"{session.Name}, clock {answer.Clock}, {answer.Phase}",
                $"view {answer.Epoch}, members {members}",
                $"{answer.Settled} settled blocks, {answer.Provisional} provisional, {answer.Pending} transfers "
                    + "under way",
            ],
            answer);
    }

    public async Task<Reply> PeersAsync(CancellationToken cancellationToken)
    {
        PeerLine[] followers = await queries.FollowersAsync(cancellationToken);
        PeerLine[] peers = [.. (await queries.PeersAsync()).ExceptBy(followers.Select(one => one.Id), one => one.Id)];
        bool isFollowing = (await queries.StatusAsync()).Phase == ClientPhase.Following;
        bool hasRoles = isFollowing || followers.Length > 0;
        TextTable table = new(">client", "name", "address", "link", hasRoles ? "role" : string.Empty);
        foreach (PeerLine peer in peers)
        {
            string link = isFollowing ? "none" : peer.Direct ? "direct" : "through the bank";
            table.Add(peer.Id.ToString(), peer.Name, peer.Endpoint, link, hasRoles ? "member" : string.Empty);
        }

        foreach (PeerLine peer in followers)
        {
            table.Add(peer.Id.ToString(), peer.Name, Wording.Plain(peer.Endpoint), "none", "follower");
        }

        string[] lines = peers.Length + followers.Length == 0 ? ["no other members"] : [.. table.Lines()];
        return new Reply(ExitCode.Done, lines, new PeersAnswer("peers", peers) { Followers = followers });
    }

    private Reply Qualify(Reply reply, AccountDto[] accounts) => isAtPrompt && accounts.Any(each => each.IsUnverified)
        ? reply with { Lines = [.. reply.Lines, "reported by the bank; the delay keeps this client from verifying it"] }
        : reply;

    private static BalanceLine LineOf(AccountDto account) =>
        new(account.Id, account.Name, account.Balance) { DisplayName = account.DisplayName };

    private static string[] QueueTable(QueueStatus queue, Transfer[] waiting, Wording wording)
    {
        TextTable table = new("request", "transfers", "replies", string.Empty);
        foreach (QueueEntry entry in queue.Entries)
        {
            bool isOwn = entry.Token.Client == queue.Id;
            table.Add(
                entry.Token.ToString(), Describe(entry.Transfers, isOwn, wording, queue.Canceled),
                isOwn ? $"{entry.Heard}/{entry.Needed}" : "-", isOwn ? "own" : string.Empty);
        }

        if (waiting.Length > 0)
        {
            table.Add("next", Describe(waiting, isOwn: true, wording, []), string.Empty, "own, not yet requested");
        }

        return [.. table.Lines()];
    }

    private static string Describe(
        IReadOnlyCollection<Transfer> transfers, bool isOwn, Wording wording, Transfer[] canceled)
    {
        int most = isOwn ? ShownOwn : ShownTransfers;
        string shown = string.Join(", ", transfers.Take(most).Select(transfer =>
            $"{transfer.Amount} -> {wording.Account(transfer.To)}"
                + (canceled.Contains(transfer) ? " (canceled)" : string.Empty)));
        return transfers.Count > most ? $"{shown} and {transfers.Count - most} more" : shown;
    }
}
