using Blockchain.Core.Ledger;
using Blockchain.Lab.Programs;

namespace Blockchain.Lab.Schedules;

/// <summary>Where a client is.</summary>
internal enum MemberState
{
    Outside,
    Waiting,
    Inside,
    Gone,
}

/// <summary>A payment that a client is to make.</summary>
internal sealed record DuePayment(int To, int Amount)
{
    /// <summary>The payment of a client's current request. The third repeats the second.</summary>
    public static DuePayment Of(Member who, int clients) =>
        new((who.Id % clients) + 1, 3 + (((who.Id * 5) + ((who.Turns == 3 ? 2 : who.Turns) * 4)) % 9));
}

/// <summary>A client as it is seen from outside: what it was told, and what it said.</summary>
internal sealed class Member(Life life, int count, string? requestLabel)
{
    /// <summary>Lower than any clock that a node sends; 0 is a valid clock.</summary>
    public const long NoClock = long.MinValue;

    private readonly long[] _heard = [.. Enumerable.Repeat(NoClock, count + 1)];
    private readonly long[] _over = [.. Enumerable.Repeat(NoClock, count + 1)];

    /// <summary>Its number.</summary>
    public int Id { get; } = life.Client;

    /// <summary>The state of its program.</summary>
    public Life Life { get; set; } = life;

    public MemberState State { get; set; }

    /// <summary>How often it has wanted to enter.</summary>
    public int Turns { get; set; }

    /// <summary>How often it has entered.</summary>
    public int Entries { get; set; }

    /// <summary>How its request has fared; null unless it is waiting for the lock.</summary>
    public Wait? Wait { get; set; }

    /// <summary>Its open request; null when it has none, or has given it no clock.</summary>
    public Token? Own { get; set; }

    /// <summary>The clock of its last request that is over.</summary>
    public long Over { get; set; } = NoClock;

    /// <summary>The last clock that it sent.</summary>
    public long Clock { get; set; }

    /// <summary>The greatest clock that it has sent.</summary>
    public long Said { get; set; } = NoClock;

    /// <summary>The greatest clock that it was told.</summary>
    public long Told => _heard.Max();

    /// <summary>What it is to pay, and what became of it.</summary>
    public DuePayment? Pays { get; set; }

    public string Status { get; set; } = string.Empty;

    /// <summary>Why it should not have entered when it last did; null when it was right.</summary>
    public string? Early { get; set; }

    /// <summary>The open requests that it has been told of, with its own.</summary>
    public SortedSet<Token> Queue { get; } = [];

    /// <summary>The first release that arrived while another request headed its queue, and that request.</summary>
    public (Sent Release, Token Head)? OutOfTurn { get; private set; }

    /// <summary>What it has sent.</summary>
    public Outbox Outbox { get; } = new(requestLabel);

    /// <summary>Whether its request was sent in response to "want".</summary>
    public bool IsPrompt { get; set; }

    /// <summary>Whether any message has reached it.</summary>
    public bool HasHeard { get; private set; }

    /// <summary>What each client has answered since its request: the first message with a clock, or else the last.
    /// </summary>
    public Dictionary<int, Message> Answers { get; } = [];

    /// <summary>The ticks since its last other input, and since it last sent anything.</summary>
    public int SilentTicks { get; set; }

    /// <summary>For messages: "client 1 with (4,1)".</summary>
    public override string ToString() => Own is { } own ? $"client {Id} with {own}" : $"client {Id}";

    /// <summary>A message arrives.</summary>
    public void Hear(Sent got)
    {
        HasHeard = true;
        if (got is { IsRequest: false, Message: { } answer } && Answers.GetValueOrDefault(got.From)?.Clock is null)
        {
            Answers[got.From] = answer;
        }

        _heard[got.From] = Math.Max(_heard[got.From], got.Message?.Clock ?? NoClock);
        _over[got.From] = Math.Max(_over[got.From], got.Over);
        if (got.IsRequest)
        {
            Queue.Add(got.About);
        }

        Token head = Queue.Min;
        if (Queue.RemoveWhere(token => token.Client == got.From && token.Clock <= _over[got.From]) > 0
            && head.Client != got.From && "release".Equals(got.Message?.Kind, StringComparison.OrdinalIgnoreCase))
        {
            OutOfTurn ??= (got, head);
        }
    }

    /// <summary>Whether it has a message later than a request from another client.</summary>
    public bool HasLaterFrom(int client, Token own) => new Token(_heard[client], client) > own;
}
