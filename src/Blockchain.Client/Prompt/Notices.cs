using Blockchain.Client.Application;
using Blockchain.Client.Service;
using Blockchain.Core.Exclusion;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Client.Prompt;

/// <summary>Text that only the interactive prompt shows.</summary>
public static class Notices
{
    private const int ShownHashes = 10;

    /// <param name="balance">From <see cref="Balance"/>.</param>
    public static async Task<string> GreetingAsync(
        IClientSession session, ClientStatus status, Wording names, string? balance)
    {
        int[] peers = [.. status.Members.Where(id => id != status.Id)];
        string dot = Console.OutputEncoding.WebName == "utf-8" ? "·" : "-";
        string account = status.Id == 0 ? string.Empty : $" (account {status.Id})";
        string bank = session.BankReachable ? session.BankAddress : $"{session.BankAddress} (waiting for it)";
        string others = status switch
        {
            { IsCatchingUp: true } => "catching up",
            { Phase: ClientPhase.Following } => "following",
            _ => peers.Length == 0 ? "no peers yet" : $"peers {names.List(peers)}",
        };
        string trace = session.Trace is { IsOn: true } ? "'trace off' hides" : "'trace on' shows";
        string copy = status.HasFollowed
            ? $"\n{CopyText.Confirmed(session.Witnesses?.Confirmed)}"
            : string.Empty;
        return $"{session.Name}{account} {dot} bank {bank} {dot} {others}\n"
            + (balance is null ? string.Empty : $"{balance}\n")
            + $"'help' lists the commands; {trace} each REQUEST, REPLY and RELEASE.{await DelaysAsync(session)}"
            + copy + await SafetyAsync(session);
    }

    /// <summary>The balance in the client's own chain, since asking the bank would advance the clock. Null until the
    /// client has caught up.</summary>
    public static string? Balance(IClientSession session, ClientStatus status) =>
        session.BankReachable && status is { IsReady: true, ExpectedBlocks: null, Balance: { } balance }
            ? $"Your balance is {balance}."
            : null;

    /// <summary>Every client has its own queue, so two of them can each be first.</summary>
    public static string Place(Token? predecessor, string owner) =>
        predecessor is null ? $"first in {owner}'s queue" : $"behind {predecessor} in {owner}'s queue";

    /// <summary>An extra line that reminds the user of this client's delays; empty if there are none.</summary>
    public static async Task<string> DelaysAsync(IClientSession session) =>
        session.Delays is { } line && await line.DescribeAsync() is (true, var text)
            ? $"\n{text}"
            : string.Empty;

    /// <summary>Extra lines for an owner who could lose the account, by losing the key or to a recovery.</summary>
    private static async Task<string> SafetyAsync(IClientSession session) =>
        await new ClientQueries(session).GuardianshipAsync() switch
        {
            { HasApprovals: true } =>
                "\nA guardian has approved a new key or a correction for this account. 'mandate' shows it.",
            { IsRecoverable: false } when session.LacksBackup =>
                "\nIf this machine is lost, so is the account. Name guardians ('help guardians'), or run:\n"
                    + Infrastructure.Invocation.Here($"blockchain backup FOLDER --name {session.Name}"),
            _ => string.Empty,
        };

    public static string Condition(Condition condition, Wording names, string owner) =>
        (condition.Member, condition.Holds) switch
        {
            (0, true) => Place(null, owner),
            (0, false) => $"waiting in {owner}'s queue: {condition.Because}",
            (var peer, true) => $"{names.Account(peer)} has sent a later timestamp, {condition.Because}",
            (var peer, false) => $"waiting for a reply from {names.Account(peer)}",
        };

    /// <summary>The outcome of a transfer that was pending when the client last stopped.</summary>
    public static string Completed(Block.Payment block, long index, Wording names) =>
        $"pending transfer completed: {names.Place(block, index)}{Replies.Details(block.Transfer)}";

    public static string Affected(ClientEvent.Affected affected, Wording names) =>
        names.Of(affected) + Replies.Details(affected.Transfer) + (affected.Transfer.Terms is Setting.ApproveKey
            ? "\nwarning: if you did not ask for a new key, name other guardians now"
            : string.Empty);

    public static string Resorted(ClientEvent.Reordered late, Wording names)
    {
        IEnumerable<string> hashes = late.Rehashed.Take(ShownHashes)
            .Select(change => $"\nblock {change.Index} rehashed: {change.Before.Short} -> {change.After.Short}");
        int more = late.Rehashed.Count - ShownHashes;
        return $"chain re-sorted: block {late.Index} {late.Token} from {names.Client(late.Token.Client)} arrived late"
            + string.Concat(hashes) + (more > 0 ? $"\n{more} more rehashed" : string.Empty);
    }
}
