using System.Globalization;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <summary>What happens in the network in words, for prompts, logs and traces alike: whoever reads two of them reads
/// the same sentence.</summary>
/// <param name="nameOf">The name of a client's number; null where it is not known.</param>
public sealed partial class Wording(Func<int, string?> nameOf)
{
    /// <summary>Calls every client by its number.</summary>
    public static readonly Wording Numbers = new(static _ => null);

    /// <summary>Calls every client by the name that it has in a ledger.</summary>
    public static Wording With(LedgerState ledger) => new(id => ledger.Find(id)?.Name);

    public static string HeldAdvice(HoldState state) => state == HoldState.PaidElsewhere
        ? "is held for review, because it may have been paid from another device. Check the account's history, and "
            + "then send it or cancel it."
        : "is held and will not be sent: it was entered on an earlier history. Cancel it, and enter it again if it is "
            + "still due.";

    /// <summary>A client: its name, or "client 3".</summary>
    public string Client(int id) => nameOf(id) is { } name ? Plain(name) : $"client {id}";

    /// <summary>A client in a list or table: its name, or its number alone.</summary>
    public string Account(int id) => nameOf(id) is { } name ? Plain(name) : id.ToString(CultureInfo.InvariantCulture);

    /// <summary>A transfer: "alice pays bob 5.00".</summary>
    public string Of(Transfer transfer) => transfer switch
    {
        { Terms: Setting setting } => $"{Client(transfer.From)} {Of(setting)}",
        { Terms: TransferTerms.Collection } =>
            $"{Client(transfer.To)} collects {transfer.Amount} from {Client(transfer.From)}",
        { Terms: TransferTerms.Correction } =>
            $"{Client(transfer.Signer)} reverses {transfer.Amount} of a deposit"
                + (transfer.Signer == transfer.From ? string.Empty : $" to {Client(transfer.From)}"),
        { From: Limits.Bank } => Deposit(transfer.To, transfer.Amount),
        { Terms: TransferTerms.Withdrawal } => $"{Client(transfer.From)} withdraws {transfer.Amount}",
        { Terms: TransferTerms.Refund } => $"{Client(transfer.From)} refunds {Client(transfer.To)} {transfer.Amount}",
        _ => Pays(transfer.From, transfer.To, transfer.Amount.ToString()),
    };

    /// <summary>A setting, without its signer: "allows club to collect 300.00".</summary>
    public string Of(Setting setting) => setting switch
    {
        Setting.Allow { Amount.Minor: 0 } revoked => $"revokes the allowance of {Client(revoked.Collector)}",
        Setting.Allow allow => $"allows {Client(allow.Collector)} to collect {allow.Amount}",
        Setting.Guardians { Members: [] } => "removes all guardians",
        Setting.Guardians guardians => $"names guardians: any {guardians.Threshold} of {List(guardians.Members)}",
        Setting.DisplayName { Text: "" } => "removes the display name",
        Setting.DisplayName name => $"sets the display name \"{Plain(name.Text)}\"",
        Setting.EndClaim { IsPaid: true } end => $"marks {end.Amount} from {Client(end.Payer)} as paid",
        Setting.EndClaim end => $"forgives {Client(end.Payer)} {end.Amount}",
        Setting.ApproveKey key => $"approves a new key for {Client(key.Account)}",
        Setting.ApproveCorrection correction =>
            $"approves correcting a deposit to {Client(correction.Account)} down to {correction.Remaining}",
        _ => throw new InvariantException("every setting has a description"),
    };

    /// <summary>The terms of an imported account.</summary>
    public string Of(OpeningTerms terms) =>
        $"{Client(terms.Account)} is imported{(terms.Debt == Money.Zero ? string.Empty : $", owing {terms.Debt}")}";

    /// <summary>An operator's order.</summary>
    public string Of(OperatorOrder order) => order switch
    {
        OperatorOrder.Deposit deposit => Deposit(order.Account, deposit.Amount),
        OperatorOrder.Limit limit => $"{Client(order.Account)} has a credit limit of {limit.Amount}",
        OperatorOrder.Close => $"the account of {Client(order.Account)} is closed",
        _ => throw new InvariantException("every kind of order has a description"),
    };

    /// <summary>A plain transfer that is known from JSON.</summary>
    public string Pays(int from, int to, string amount) => $"{Client(from)} pays {Client(to)} {amount}";

    /// <summary>What happened at a client.</summary>
    public string Of(ClientEvent happened) => happened switch
    {
        ClientEvent.Accepted { Transfer: var transfer } => $"{Of(transfer)}: accepted as {transfer.Id}",
        ClientEvent.Rejected rejected => $"transfer {rejected.Id} is refused: {Of(rejected.Reason)}",
        ClientEvent.Held held => $"transfer {held.Transfer.Id} {HeldAdvice(held.State)}",
        ClientEvent.Requested requested => $"request {requested.Token}: {Of(requested.Transfers)}",
        ClientEvent.ReplyHeard heard => $"{Heard(heard)}   {heard.Heard}/{heard.Needed}",
        ClientEvent.Entered entered => $"request {entered.Token} enters the critical section",
        ClientEvent.SentAhead sent => $"request {sent.Token} is sent ahead, to be applied after {sent.Predecessor}",
        ClientEvent.Released released => $"request {released.Token} is released",
        ClientEvent.Left left => $"request {left.Token} leaves the critical section",
        ClientEvent.Settled settled =>
            Place(settled.Block, settled.Index) + (settled.ConcernsBalance ? $"   {Balance(settled)}" : string.Empty),
        ClientEvent.Received received => $"received: {Of(received.Transfers)}",
        ClientEvent.Affected affected => $"{Of(affected.Transfer)}   block {affected.Index}",
        ClientEvent.Refused refused => $"request {refused.Token} is refused by the bank: {Of(refused.Reason)}",
        ClientEvent.Installed installed => Of(installed.View, installed.Cause),
        ClientEvent.Evicted evicted => $"view {evicted.Epoch} is without this client",
        ClientEvent.Following => "following the ledger; this client joins the lock group when it pays",
        ClientEvent.JoinRefused refused => $"the bank refused the join: {Of(refused.Reason)}",
        ClientEvent.BankUnreachable => "the bank cannot be reached; still trying. Accepted transfers are kept.",
        ClientEvent.Reordered { Rehashed: [var next, ..] } late =>
            $"block {late.Index} {late.Token} arrived late and was inserted in order; rehashed block {next.Index} "
                + $"({next.Before.Short} -> {next.After.Short})"
                + (late.Rehashed.Count > 1 ? $" and {late.Rehashed.Count - 1} more" : string.Empty),
        ClientEvent.PeerFault fault => $"{Client(fault.Peer)} breaks the protocol: {fault.Explanation}",
        ClientEvent.Alarm { Evidence: var evidence } =>
            $"ALARM at block {evidence.Index}: {evidence.Explanation}. The client has stopped. Tell the bank's "
                + "operator. If the bank keeps its history ('admin resolve'), 'blockchain client rejoin' shows what "
                + "that means for this account.",
        _ => throw new InvariantException("the events of a client are closed"),
    };

    /// <summary>What a follower in line is waiting for.</summary>
    public string Of(FromBank.InLine line) =>
        "waiting for a turn, " + (line.Ahead == 0 ? "next in line" : $"behind {Count(line.Ahead, "other")} in line")
        + (line.Slow is [] ? "" : $"; the current round is waiting for {string.Join(", ", line.Slow.Select(Account))}");

    /// <summary>A payment, what came of it and its place in the chain.</summary>
    public string Place(Block.Payment block, long index) =>
        $"{Of(block.Transfer)}: {Of(block.Outcome)}   block {index}";

    /// <summary>The own balance before and after an own transfer.</summary>
    public static string Balance(ClientEvent.Settled settled) =>
        $"balance {settled.BalanceBefore} -> {settled.Balance}";

    /// <summary>What happened at the bank.</summary>
    public string Of(BankEvent happened) => happened switch
    {
        BankEvent.Ordered ordered =>
            $"request {ordered.Token} is ordered from block {ordered.FirstIndex} on: {Of(ordered.Outcomes)}",
        BankEvent.Durable durable => $"blocks up to {durable.Index} are on disk, hash {durable.Hash.Short}",
        BankEvent.Refused refused =>
            $"request {refused.Token} of {Client(refused.Client)} is refused: {Of(refused.Reason)}",
        BankEvent.ViewMade made => Of(made.View, made.Cause),
        BankEvent.Restored restored =>
            $"{Giver(restored.Client)} gave back {Count(restored.Count, "lost block")}, from block {restored.From} on",
        BankEvent.BlocksRefused refused =>
            $"refused block {refused.Index} from {Giver(refused.Client)}: {refused.Reason}",
        BankEvent.Awaiting awaiting =>
            $"restored from a backup or a replica; waiting for {List(awaiting.Accounts)}. 'admin release' ends "
                + "the wait.",
        BankEvent.Unheard unheard =>
            $"continuing without {List(unheard.Accounts)}. If this ledger is an older copy, they may hold transfers "
                + "that it lacks.",
        BankEvent.Stalled stalled => $"{Client(stalled.Client)} is making no progress installing view {stalled.Epoch}",
        BankEvent.ClockWarning warning => $"warning: {warning.Explanation}",
        BankEvent.Alarm alarm =>
            $"ALARM: writes have stopped. {Giver(alarm.Client)} contradicts the ledger: {alarm.Evidence.Explanation}.",
        _ => throw new InvariantException("the events of a bank are closed"),
    };

    /// <summary>A view, and why it was made.</summary>
    public string Of(ViewInfo view, string cause)
    {
        string members = view.Members.Count == 0
            ? "no members"
            : $"members {string.Join(' ', view.Members.Select(member => Account(member.Id)))}";
        return $"view {view.Epoch}, {members}{(cause.Length == 0 ? string.Empty : $": {Plain(cause)}")}";
    }

    /// <summary>What came of a transfer: SUCCESS, or ABORT with the reason.</summary>
    public static string Of(Outcome outcome) =>
        outcome.Reason() is { } reason ? $"{outcome.Status()} {reason}" : outcome.Status();

    /// <summary>A block's key: the token alone for the first transfer of a request.</summary>
    public static string Of(BlockKey key) => key.Seq == 0 ? key.Token.ToString() : key.ToString();

    /// <summary>Why a client refuses a transfer, and what to do.</summary>
    public static string Of(SubmitFault fault) => fault switch
    {
        SubmitFault.NoAccount => "this client has no account yet. It gets one when the bank is reached.",
        SubmitFault.SelfTransfer => "an account cannot pay itself. Choose another one.",
        SubmitFault.UnknownAccount =>
            "there is no such client. 'balance all' shows the clients.",
        SubmitFault.InvalidAmount => $"an amount must be from 0.01 to {new Money(Limits.AmountMinor)}.",
        SubmitFault.InvalidMemo =>
            $"a memo is plain text of at most {Limits.MemoCharacters} characters, an idempotency key of at most "
                + $"{Limits.PaymentKeyCharacters}.",
        SubmitFault.TooManyPending =>
            $"{Limits.PendingTransfers} transfers are already pending. Wait until some have settled.",
        SubmitFault.DuplicateId => "the id of the transfer was used before, so it was not paid. Try again.",
        SubmitFault.OldFormat => "the bank has yet to upgrade this older ledger. Try again once you are connected to "
            + "it, or ask its operator to run 'admin upgrade'.",
        SubmitFault.InvalidSetting =>
            $"an account has at most {Limits.Guardians} guardians, and its display name is plain text of at most "
                + $"{Limits.DisplayNameCharacters} characters.",
        SubmitFault.InvalidBatch => $"an atomic batch has 1 to {Limits.AtomicTransfers} transfers.",
        SubmitFault.Cancelled => "the transfer was cancelled.",
        SubmitFault.Stopped => "the client is leaving or has stopped. Start it again under its name.",
        _ => throw new InvariantException($"{fault} has no words"),
    };

    /// <summary>Why the bank does not let a client join, and what to do.</summary>
    public static string Of(JoinRefusal reason) => reason switch
    {
        JoinRefusal.NameTaken =>
            "another client has this name. Choose another with --name. If the account is yours, restore its backup, or "
                + "use --claim with its invitation. Without either, 'client recover' asks its guardians for a new key, "
                + "and shows their progress.",
        JoinRefusal.InvalidName => $"{ClientName.Rule}.",
        JoinRefusal.InvalidKey =>
            "this key is invalid or has been rotated out, by its owner, a claim or the account's guardians. If you did "
                + "not expect that, tell the bank's operator at once.",
        JoinRefusal.Full => $"there are {Limits.Members} members already. Try again when one has left.",
        JoinRefusal.TooManyFollowers =>
            $"the bank already has {Limits.Followers} followers, which is the limit, or its class is full. Try again "
            + "when one has stopped.",
        JoinRefusal.Superseded =>
            "a newer instance of this client has joined. Stop one of them, and check whether a copy of its folder is "
                + "in use.",
        JoinRefusal.Repeated => "this join request is a duplicate. Join again.",
        JoinRefusal.Recovering => "the bank is recovering missing blocks. Try again in a moment.",
        JoinRefusal.Forked =>
            "a client holds a checkpoint that contradicts the bank's ledger. Run 'blockchain client rejoin': it "
                + "says whether the operator has resolved that, and asks before it changes anything.",
        JoinRefusal.OtherLedger => "the client belongs to another ledger. Give the address of its own bank.",
        JoinRefusal.UpgradeRequired =>
            "this ledger has blocks that the client cannot read. Upgrade the client to version "
                + $"{ProgramVersion.Current.Release} or later; it keeps its account and pending transfers.",
        JoinRefusal.Suspended => "the operator has suspended this account. Start the client again after it is resumed.",
        JoinRefusal.Revoked =>
            "this account is closed, and the operator has revoked its access. The history that this client already has "
                + "stays readable in its own folder.",
        JoinRefusal.AdmissionClosed => "the bank is not opening new accounts. Check --name, or ask its operator.",
        JoinRefusal.Uninvited =>
            "a new client needs a valid invitation. Ask the bank's operator for the output of 'blockchain invite', and "
                + "give it with --bank.",
        _ => throw new InvariantException($"{reason} has no words"),
    };

    /// <summary>Why the bank does not apply a request.</summary>
    public static string Of(Refusal reason) => reason switch
    {
        Refusal.Epoch => "it was made in an earlier view",
        Refusal.NotMember => "its client is not a member",
        Refusal.BadSignature => "its signature is invalid",
        Refusal.Stale => "a later request was applied before it",
        Refusal.Conflict => "the ledger has one of its transfers with different content",
        Refusal.PartlyKnown => "the ledger has only some of its transfers",
        Refusal.Recovering => "the bank is recovering missing blocks",
        Refusal.Malformed => "it has an incomplete atomic batch, or needs a newer ledger format",
        Refusal.ClockTooFar => "its clock is impossibly far ahead",
        _ => throw new InvariantException($"{reason} has no words"),
    };

    /// <summary>Text that somebody else wrote, on one line: control characters are shown as question
    /// marks.</summary>
    public static string Plain(string text) =>
        Characters.ArePlain(text) ? text : string.Concat(text.Select(c => Characters.IsPlain(c) ? c : '?'));

    // A request or release of a later clock says as much as a reply.
    private string Heard(ClientEvent.ReplyHeard heard) => heard.Word == "REPLY"
        ? $"{Client(heard.Peer)} replies @{heard.Clock}"
        : $"{Client(heard.Peer)} sends a {heard.Word.ToLowerInvariant()} @{heard.Clock}, which counts as its reply";

    /// <summary>Several clients, separated by spaces.</summary>
    public string List(IEnumerable<int> clients) => string.Join(' ', clients.Select(Account).DefaultIfEmpty("(none)"));

    /// <summary>A client that has no number (0) if the ledger has lost its account.</summary>
    public string Giver(int client) => client == 0 ? "a client that joins" : Client(client);

    private string Deposit(int account, Money amount) => $"{Client(account)} receives a deposit of {amount}";

    public string Of(IReadOnlyList<Transfer> transfers) =>
        transfers.Count == 1 ? Of(transfers[0]) : Count(transfers.Count, "transfer");

    // A request has thousands of transfers at most, and a line is for people.
    private static string Of(IReadOnlyList<Outcome> outcomes) => outcomes.Count == 1
        ? Of(outcomes[0])
        : $"{outcomes.Count(outcome => outcome == Outcome.Success)} of {outcomes.Count} SUCCESS";

    private static string Count(long count, string what) => $"{count} {what}{(count == 1 ? string.Empty : "s")}";
}
