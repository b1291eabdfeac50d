using Blockchain.Core;
using Blockchain.Core.Ledger;

namespace Blockchain.Simulator.Worlds;

/// <summary>A world in which a person says who does what when, and how long each message takes. What is not said is
/// usual: all are there, all clocks are equal, nothing fails.</summary>
public sealed record Script
{
    /// <summary>A few words that name the world.</summary>
    public string Title { get; init; } = string.Empty;

    /// <summary>What somebody who sees the world should answer.</summary>
    public string Question { get; init; } = string.Empty;

    /// <summary>Answers to choose from before one looks.</summary>
    public IReadOnlyList<string> Guesses { get; init; } = [];

    /// <summary>The index of the correct choice in <see cref="Guesses"/>, if one is marked.</summary>
    public int? CorrectGuess { get; init; }

    /// <summary>Whether clients answer every REQUEST with a REPLY.</summary>
    public bool AlwaysReplies { get; init; }

    /// <summary>Where to look for the answer.</summary>
    public string LookAt { get; init; } = string.Empty;

    /// <summary>The answer.</summary>
    public string Answer { get; init; } = string.Empty;

    /// <summary>What to try next.</summary>
    public string Try { get; init; } = string.Empty;

    /// <summary>Whether it is a network without a bank, whose clients are nodes.</summary>
    public bool IsOpen { get; init; }

    /// <summary>Clients, numbered from 1.</summary>
    public int Clients { get; init; } = 3;

    /// <summary>Rules of the protocol in force.</summary>
    public ProtocolRules Rules { get; init; } = ProtocolRules.All;

    /// <summary>What each account starts with.</summary>
    public Money Deposit { get; init; } = new(1_000);

    /// <summary>How long a message takes, in milliseconds.</summary>
    public int MessageMs { get; init; } = 20;

    /// <summary>How long the bank's disk takes, in milliseconds.</summary>
    public int DiskMs { get; init; } = 5;

    /// <summary>How long a client stays in the critical section before it asks the bank, in milliseconds.</summary>
    public int InsideMs { get; init; }

    /// <summary>Silence after which the bank takes a client out of the view, in milliseconds.</summary>
    public int LeaseMs { get; init; } = 1_000;

    /// <summary>Whether vector clocks are counted, too.</summary>
    public bool HasVectors { get; init; }

    /// <summary>When the world ends, in milliseconds.</summary>
    public int EndMs { get; init; } = 2_000;

    /// <summary>When the picture first stops, so that people can answer, in milliseconds; null for the moment before
    /// somebody enters.</summary>
    public int? StopMs { get; init; }

    /// <summary>Who does what when.</summary>
    public IReadOnlyList<ScriptedAct> Acts { get; init; } = [];

    /// <summary>Messages that do not take the usual time.</summary>
    internal IReadOnlyList<ScriptedMessage> Messages { get; init; } = [];

    /// <summary>Reads a script.</summary>
    /// <exception cref="FormatException">A line is not understood; the message names it and says what to
    /// write.</exception>
    public static Script Read(string text) => ScriptReader.Read(text);
}

/// <summary>What somebody does in a scripted world.</summary>
/// <param name="Who">The client, 0 for the bank.</param>
public sealed record ScriptedAct(int AtMs, int Who, Deed Deed);

/// <summary>What can be done. Closed.</summary>
public abstract record Deed
{
    private Deed()
    {
    }

    /// <summary>A client pays.</summary>
    public sealed record Pay(int To, Money Amount) : Deed;

    /// <summary>A node of an open network finds the next block of its chain.</summary>
    public sealed record Mine : Deed;

    /// <summary>A client looks at a balance, which is an event of its own.</summary>
    public sealed record Look : Deed;

    /// <summary>A client asks the bank for its balance, and looks into its own copy of the ledger.</summary>
    public sealed record Read : Deed;

    /// <summary>A client shows others a copy in which somebody has got one more cent.</summary>
    /// <param name="Block">Index of the payment.</param>
    public sealed record Forge(int Block) : Deed;

    /// <summary>A client has the copy of another one judged.</summary>
    public sealed record Check(int Whose) : Deed;

    /// <summary>The bank begins to tell a client another history.</summary>
    public sealed record Lie(int To) : Deed;

    /// <summary>Nothing comes through to a process or from it, or everything does again.</summary>
    public sealed record Cut(bool IsOver) : Deed;

    /// <summary>A process ends at once.</summary>
    public sealed record Die : Deed;

    /// <summary>A process that has died comes back with what its disk has.</summary>
    public sealed record Start : Deed;

    /// <summary>A process stands still and then goes on.</summary>
    public sealed record Sleep(int Ms) : Deed;
}

/// <summary>The first message of its kind on its way that has no rule yet.</summary>
/// <param name="Name">REQUEST, REPLY, RELEASE, APPLY, RECEIPT or REFUSED.</param>
/// <param name="From">The sender, 0 for the bank.</param>
/// <param name="To">The receiver, 0 for the bank.</param>
/// <param name="Ms">How long it takes; null when it is lost.</param>
internal sealed record ScriptedMessage(string Name, int From, int To, int? Ms);
