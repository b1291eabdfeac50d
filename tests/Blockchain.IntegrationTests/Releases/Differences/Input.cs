namespace Blockchain.IntegrationTests.Releases.Differences;

internal enum InputKind
{
    Transfer,
    Withdrawal,
    Collection,
    Deposit,
    PayList,
    CollectList,
    DepositList,
    Import,
}

/// <summary>Money that moves. An empty name stands for the world outside the ledger.</summary>
/// <param name="Key">The idempotency key, or the name of an imported account.</param>
internal sealed record Booking(string Key, string From, string To, decimal Amount, string Memo = "", string Date = "")
{
    public override string ToString() => $"{Key} {From}>{To} {Amount} '{Memo}' {Date}";
}

/// <summary>A command or list, and what its author meant by it.</summary>
/// <param name="Id">The part of each key before the hyphen.</param>
/// <param name="Words">A command of the club's client, or the arguments of <c>admin</c>.</param>
/// <param name="Meant">The right bookings, in order; none if it has no single meaning.</param>
internal sealed record Input(string Id, InputKind Kind, string[] Words, Booking[] Meant)
{
    /// <summary>The text of the file that the last word names; null for a typed command.</summary>
    public string? Csv { get; init; }

    /// <summary>Whether it may be stopped. Any other input must be booked.</summary>
    public bool IsDoubtful { get; init; }

    public bool IsForAdmin => Kind is InputKind.Deposit or InputKind.DepositList or InputKind.Import;

    public static string CommandOf(InputKind list) => list switch
    {
        InputKind.PayList => "pay",
        InputKind.CollectList => "collect",
        InputKind.DepositList => "deposit",
        _ => "import",
    };

    /// <summary>What a command of some kind books for a member.</summary>
    public static Booking Book(InputKind kind, string key, string member, decimal amount) => kind switch
    {
        InputKind.Transfer or InputKind.PayList => new(key, "club", member, amount),
        InputKind.Collection or InputKind.CollectList => new(key, member, "club", amount),
        InputKind.Withdrawal => new(key, "club", "", amount),
        _ => new(key, "", member, amount),
    };

    public override string ToString() => $"{string.Join(' ', Words)}\n{Csv}".TrimEnd();
}
