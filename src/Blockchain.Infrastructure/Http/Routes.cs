namespace Blockchain.Infrastructure.Http;

/// <summary>Where the bank listens for what.</summary>
public static class BankRoutes
{
    /// <summary>GET: every account.</summary>
    public const string Accounts = "/accounts";

    /// <summary>GET: one account.</summary>
    public const string Account = "/accounts/{id:int}";

    /// <summary>GET: what moved on one account; <c>?from=&amp;limit=</c> by index of the ledger.</summary>
    public const string History = "/accounts/{id:int}/history";

    /// <summary>GET: blocks; <c>?from=&amp;limit=</c>. JSON, or <see cref="BlockStream.ContentType"/> when
    /// accepted.</summary>
    public const string Ledger = "/ledger";

    /// <summary>GET: the current view.</summary>
    public const string Members = "/members";

    /// <summary>GET: the latest signed checkpoint, or with <c>?index=</c> one for that block.</summary>
    public const string Checkpoint = "/checkpoint";

    /// <summary>GET: the block of a transfer.</summary>
    public const string Transfer = "/transfers/{txid}";

    /// <summary>POST: become a member.</summary>
    public const string Join = "/join";

    /// <summary>POST: stop being one.</summary>
    public const string Leave = "/leave";

    /// <summary>POST: give an account another key.</summary>
    public const string Keys = "/keys";

    /// <summary>POST: show where a chain diverges from the ledger.</summary>
    public const string ForkReport = "/fork-report";

    /// <summary>GET: the group's name for the account page.</summary>
    public const string Title = "/title";

    /// <summary>WebSocket: the link of a member.</summary>
    public const string Link = SharedRoutes.Link;

    /// <summary>Query parameter of <see cref="Link"/>: the public key of a client that a restored ledger does not know
    /// yet, and that offers its blocks.</summary>
    public const string RecoveryKey = "recovery";
}

/// <summary>Where a client listens for what.</summary>
public static class ClientRoutes
{
    /// <summary>POST, between clients: exchanges checkpoints as HEAD frames.</summary>
    public const string Head = "/link/head";

    /// <summary>GET: blocks of the own chain; as <see cref="BankRoutes.Ledger"/>.</summary>
    public const string Chain = "/chain";

    /// <summary>GET: the request queue.</summary>
    public const string Queue = "/queue";

    /// <summary>GET: the logical clock.</summary>
    public const string Clock = "/clock";

    /// <summary>GET: the latest checkpoint of the bank that the client holds.</summary>
    public const string Checkpoint = "/checkpoint";

    /// <summary>POST: pay from the client's account. GET, with an id behind it: a payment.</summary>
    public const string Transfers = "/transfers";

    /// <summary>WebSocket: the link of another member.</summary>
    public const string Link = SharedRoutes.Link;
}

/// <summary>What the bank and the clients have in common.</summary>
public static class SharedRoutes
{
    /// <summary>WebSocket.</summary>
    public const string Link = "/link";

    /// <summary>GET: 200 while the process runs.</summary>
    public const string Live = "/health/live";

    /// <summary>GET: 200 while the process can do its work, else 503.</summary>
    public const string Ready = "/health/ready";

    /// <summary>GET: counters for monitors, in the text format of Prometheus.</summary>
    public const string Metrics = "/metrics";

    /// <summary>GET: what happens, as server-sent events.</summary>
    public const string Events = "/events";

    /// <summary>GET: each step of the algorithm, as server-sent events, to draw a picture from.</summary>
    public const string Steps = "/steps";
}
