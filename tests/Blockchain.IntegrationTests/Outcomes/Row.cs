namespace Blockchain.IntegrationTests.Outcomes;

/// <summary>The server that a write is sent to.</summary>
internal enum Target
{
    Bank,
    RunningClient,
    Node,

    /// <summary>The bank, over a client's WebSocket.</summary>
    BankLink,

    /// <summary>A node's TCP port for messages.</summary>
    MessagePort,
}

/// <summary>One way to write to a ledger.</summary>
/// <param name="Command">Its command line. <c>$id</c> is the cell's unique name, <c>$url</c> and <c>$host</c> lead to
/// the target, <c>$value</c> comes from the preparation, and <c>~</c> is the data folder.</param>
internal sealed record Row(Target Target, string Command)
{
    public Func<Cell, Task> Prepare { get; init; } = _ => Task.CompletedTask;

    /// <summary>Calls a package instead of the command, and returns the name of its outcome.</summary>
    public Func<Cell, CancellationToken, Task<string>>? Call { get; init; }

    /// <summary>Whether a setting has its new value. Without this, the cell's ledger entries are counted.</summary>
    public Func<Cell, Task<bool>>? IsSet { get; init; }

    /// <summary>How many entries it writes. A list has more than one.</summary>
    public int Entries { get; init; } = 1;

    /// <summary>What to run after an unknown outcome, where <c>$txid</c> is the problem's. Null if nothing is safe.
    /// </summary>
    public string? AfterUnknown { get; init; } = Command;

    /// <summary>For an order without a key: the manual's check, and what it prints if the order needs no repeat.
    /// </summary>
    public (string Command, string Sign)? Check { get; init; }

    /// <summary>Whether repeating it fails once it has been applied.</summary>
    public bool RefusesRepeat { get; init; }

    /// <summary>Why a fault cannot apply; null if it can.</summary>
    public string? WhyNot(Fault fault) => (Target, fault) switch
    {
        (_, Fault.FullOutput) when Call is not null => "a package prints nothing",
        (_, Fault.FullOutput) when !File.Exists("/dev/full") => "this system has no /dev/full",
        (Target.BankLink or Target.MessagePort, >= Fault.Forwarded408) => "the write is not an HTTP request",
        (Target.BankLink, Fault.LostRequest) => "the proxy cannot tell the request from other frames; see RoundsTests",
        _ => null,
    };
}
