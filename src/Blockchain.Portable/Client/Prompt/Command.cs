using System.Globalization;
using Blockchain.Client.Application;
using Blockchain.Client.Links;
using Blockchain.Core.Ledger;
using Blockchain.Host.Http;
using Blockchain.Host.Statements;
using Blockchain.Host.Terminal;

namespace Blockchain.Client.Prompt;

/// <summary>A client as a person names it: by the number of its account or by its name.</summary>
/// <param name="Number">The number; 0 where a name was given.</param>
public readonly record struct AccountWord(int Number, string? Name = null)
{
    /// <summary>A number.</summary>
    public static implicit operator AccountWord(int number) => new(number);

    /// <summary>The number of the account that is meant; null where no client has the name.</summary>
    public int? Find(LedgerState ledger) => Name is { } name ? ledger.FindNamed(name)?.Id : Number;

    internal static AccountWord Of(string word) =>
        TransferOrder.NumberOf(word) is { } number ? number : new AccountWord(0, word);

    /// <inheritdoc/>
    public override string ToString() => Name ?? Number.ToString(CultureInfo.InvariantCulture);
}

/// <summary>One command, understood. The prompt, `-c` and pipes share them. Closed.</summary>
public abstract record Command
{
    private Command()
    {
    }

    /// <inheritdoc cref="Arguments.FindDoubt"/>
    internal string? Doubt { get; init; }

    internal Attendance Attendance { get; init; }

    /// <summary>Set for a single order.</summary>
    internal AnswerOptions Given { get; init; }

    /// <summary>Whether it comes from <c>-c</c> or is run with <c>--json</c>. Such a command may have a terminal that
    /// nobody watches, so it is never asked.</summary>
    internal bool IsScripted { get; init; }

    /// <summary>What the client must have before it runs the command.</summary>
    internal Requirement Requirement => this switch
    {
        Transfer transfer => Requirement.Transfer.OrDryRun(transfer.DryRun),
        Place place => place.Order.Requirement.OrDryRun(place.DryRun),
        SendHeld => Requirement.ResolvedOrder,
        Pay pay => Requirement.List.OrDryRun(pay.DryRun),
        CollectOwed retry => Requirement.Retry.OrDryRun(retry.DryRun),
        Balance or Balances => Requirement.Balance,
        All => Requirement.Overview,
        Chain or OneBlock or History or Statement or BalanceAt or Verify or ShowMandate or Owed => Requirement.Read,
        Queue or Why or Clock or Peers or Delay => Requirement.LockState,
        Cancel or Help or Log or Trace or Clear or Exit => Requirement.Nothing,
        _ => throw new Core.Bytes.InvariantException("every command declares its requirement"),
    };

    /// <summary>Pay from the own account.</summary>
    /// <param name="Amount">How much; above zero and within the limit.</param>
    /// <param name="Wait">Whether the prompt waits for the outcome; scripts always do.</param>
    /// <param name="PaymentKey">Under which the payment is made once at most; empty for none.</param>
    public sealed record Transfer(
        AccountWord To, Money Amount, string Memo, bool Wait, string PaymentKey = "") : Command
    {
        /// <summary>Only check it, and show what would be paid.</summary>
        public bool DryRun { get; init; }

        /// <summary>Whether it was written as AMOUNT to CLIENT.</summary>
        internal bool IsAmountFirst { get; init; }

        /// <inheritdoc cref="WordOrder.SecondAccount"/>
        internal int? SecondAccount { get; init; }

        /// <inheritdoc cref="WordOrder.OtherPayee"/>
        internal string? OtherPayee { get; init; }
    }

    /// <summary>Pay a list.</summary>
    /// <param name="DryRun">Only check it, and show what would be paid.</param>
    public sealed record Pay(string File, bool DryRun) : Command
    {
        /// <summary>Have the ledger pay all rows or none.</summary>
        public bool Atomic { get; init; }

        /// <summary>Accept the list as it is read. Held rows stay held.</summary>
        public bool Yes { get; init; }

        /// <summary>Treat a key as new although it may be a used one that a spreadsheet has reformatted.</summary>
        public bool AllowSimilar { get; init; }

        /// <summary>Never ask.</summary>
        public bool Strict { get; init; }

        /// <summary>Whether it is <c>collect FILE</c>.</summary>
        internal bool IsCollection { get; init; }

        /// <summary>The value of <c>--encoding</c>; null for UTF-8.</summary>
        internal string? Encoding { get; init; }

        /// <summary>The file as UTF-8, once it has been read.</summary>
        internal byte[]? Content { get; set; }

        internal ListOptions Options { get; init; } = ListOptions.None;

        /// <summary>The options that the user chose when asked, as text to append to the command.</summary>
        internal string Answers { get; init; } = string.Empty;
    }

    /// <summary>Place any order other than a plain transfer, and wait for its outcome.</summary>
    internal sealed record Place(Order Order, bool DryRun) : Command;

    /// <summary>Send a held transfer, and wait for its outcome.</summary>
    internal sealed record SendHeld(TransferId Id) : Command;

    /// <summary>Show an account's mandate; null for the client's own.</summary>
    internal sealed record ShowMandate(string? Account) : Command;

    /// <summary>Show unpaid collections, forgive the one with a key, or dismiss the notices about them.</summary>
    internal sealed record Owed(string? Forgive = null, bool Dismiss = false) : Command;

    /// <summary>Retry the unpaid collection with a key, or with null all of them.</summary>
    internal sealed record CollectOwed(string? Key, bool DryRun, bool Strict = false) : Command;

    /// <summary>Turn the trace on or off; null only shows the setting.</summary>
    internal sealed record Trace(bool? On) : Command;

    /// <summary>Change the delays of messages from peers; null only shows them.</summary>
    internal sealed record Delay(PeerDelays? Change) : Command;

    /// <summary>Cancel a pending transfer.</summary>
    /// <param name="Which">Its id or idempotency key; null if only one is pending.</param>
    public sealed record Cancel(string? Which) : Command;

    /// <summary>One balance, from the bank.</summary>
    /// <param name="Account">The account; null for the own one.</param>
    public sealed record Balance(AccountWord? Account) : Command;

    /// <summary>All balances, from the bank.</summary>
    public sealed record Balances : Command;

    /// <summary>Balances at the end of a day, from the client's chain.</summary>
    /// <param name="Account">Null for the client's own.</param>
    public sealed record BalanceAt(AccountWord? Account, bool AllAccounts, DateOnly Day) : Command
    {
        /// <summary>The time zone of the day.</summary>
        public Zone Zone { get; init; }
    }

    /// <summary>An account's statement.</summary>
    /// <param name="Account">Null for the client's own.</param>
    public sealed record Statement(AccountWord? Account, Period Period, StatementFormat Format) : Command;

    /// <summary>The chain as a table.</summary>
    /// <param name="Last">How many blocks from the end; null for the default.</param>
    /// <param name="Full">Every field of every block.</param>
    public sealed record Chain(long? Last, bool Full = false) : Command;

    /// <summary>One block whole.</summary>
    /// <param name="Which">Its index, or the first digits of its hash.</param>
    public sealed record OneBlock(string Which) : Command;

    /// <summary>The request queue.</summary>
    public sealed record Queue : Command;

    /// <summary>Lamport's conditions for the own request.</summary>
    public sealed record Why : Command;

    /// <summary>Accounts, chain and queue.</summary>
    public sealed record All : Command;

    /// <summary>The Lamport clock, and where the client stands.</summary>
    public sealed record Clock : Command;

    /// <summary>The other members of the view.</summary>
    public sealed record Peers : Command;

    /// <summary>The payments of an account.</summary>
    /// <param name="Account">The account; null for the own one.</param>
    /// <param name="Last">How many of them from the end; null for the default.</param>
    public sealed record History(AccountWord? Account, long? Last) : Command
    {
        /// <summary>The time zone of the dates.</summary>
        public Zone Zone { get; init; }
    }

    /// <summary>Audit of the own chain.</summary>
    public sealed record Verify : Command;

    /// <summary>The end of the log file.</summary>
    public sealed record Log(int Lines) : Command;

    /// <summary>What commands there are, or how one is used.</summary>
    /// <param name="Topic">The command; null for all.</param>
    public sealed record Help(CommandSpec? Topic) : Command;

    /// <summary>Empty the screen.</summary>
    public sealed record Clear : Command;

    /// <summary>Leave.</summary>
    public sealed record Exit : Command;
}
