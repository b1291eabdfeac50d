using System.Collections.Concurrent;
using Blockchain.Client.Application;
using Blockchain.Client.Links;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Loop;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>The client's side of the Algorithm screen. Reading it keeps a follower in the lock group, and tracing.
/// All of that lapses when the reads stop, because a page that is closed or frozen cannot say so. In a class,
/// that applies only to the stage.</summary>
public sealed class AlgorithmView
{
    private const int MaxKept = 100;
    private const int BlocksRead = 64;
    private const int RowsShown = 8;
    private const int BlocksRecalled = 1_000;
    private const int ResultsRecalled = 3;
    private const int Columns = 80;

    private static readonly TimeSpan StageDelayLimit = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan ClosesAfter = TimeSpan.FromSeconds(3);
    private static readonly string[] Offered = ["balance", "transfer", "delay", "cancel", "why", "queue", "clock"];

    private readonly ConcurrentQueue<string> _traced = new();
    private readonly ConcurrentQueue<string> _output = new();
    private readonly ConcurrentQueue<ClientEvent.Reordered> _late = new();
    private readonly ClientApplication _app;
    private readonly CommandRunner _runner;
    private readonly ProtocolTrace _trace;
    private readonly DelayLine _delays;
    private readonly ITimer _closing;
    private readonly Task _recalled;
    private volatile Tail? _tail;
    private volatile Role _role;

    public AlgorithmView(ClientApplication app)
    {
        _app = app;
        _runner = new CommandRunner(app, Print, columns: () => Columns);
        _trace = app.Session.Trace ?? throw new NotSupportedException();
        _delays = app.Session.Delays ?? throw new NotSupportedException();
        PeerDelays configured = _delays.Delays;
        _closing = TimeProvider.System.CreateTimer(
            state => _ = CloseAsync(configured), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        Broadcast<ClientEvent>.Listener events = app.Session.Events.Follow(IsShown);
        _recalled = RecallAsync();
        _ = ListenAsync(events);
    }

    private enum Role
    {
        OutsideClass,
        Audience,
        Stage,
    }

    public async Task<AlgorithmState> ReadAsync(CancellationToken cancellation)
    {
        await _recalled;
        await TakePartAsync(cancellation);
        ChainRow[] chain = await ReadChainAsync();
        LockStatus status = await LockStatus.ReadAsync(_app.Session);
        string? delays = await _delays.DescribeAsync() is (true, var text) ? text : null;
        return new(status, delays, Array.ConvertAll(chain, MarkIfMoved), _traced.ToArray(), _output.ToArray());
    }

    /// <summary>Follows the lecturer's plan. It must be repeated to stay on the stage.</summary>
    public async Task AttendAsync(bool isOnStage, bool clearsDelays, CancellationToken cancellation)
    {
        _role = isOnStage ? Role.Stage : Role.Audience;
        if (_delays.Delays.Longest > (isOnStage && !clearsDelays ? StageDelayLimit : TimeSpan.Zero))
        {
            await _delays.ChangeAsync(new PeerDelays(TimeSpan.Zero, []));
        }

        await TakePartAsync(cancellation);
    }

    /// <summary>Runs a line, or none of it if a command is invalid. It waits only until a transfer is stored.</summary>
    /// <exception cref="FormatException">Nothing was run.</exception>
    public async Task RunAsync(TypedLine typed, CancellationToken cancellation)
    {
        if (typed is not { Line: { } line, Key.Length: > 0 })
        {
            throw new FormatException("'line' and 'key' are required.");
        }

        IReadOnlyList<ReadResult> commands = CommandParser.Parse(line);
        if (commands.Select(read => FindObjection(read) ?? FindObjectionInClass(read)).OfType<string>()
            .FirstOrDefault() is { } objection)
        {
            throw new FormatException(objection);
        }

        await _recalled;
        Print($"> {Wording.Plain(line)}");
        foreach ((int place, ReadResult read) in commands.Index())
        {
            await _runner.RefreshAsync(read.Command, cancellation);
            KeepOpen();
            Reply? reply = await RunAsync(read.Command!, $"{typed.Key}-{place}", cancellation);
            Print(reply is null ? null : string.Join('\n', reply.Lines));
        }
    }

    // A list of what is allowed, so that a new command cannot give the page access to files.
    private static string? FindObjection(ReadResult read) => read.Command switch
    {
        null => read.Fault!.Message,
        PlaceOrder { Words: not null, Wait: true, DryRun: false } =>
            "omit --wait. The result appears here when it is known.",
        BalanceCommand { Day: null } or PlaceOrder { Words: not null } or DelayCommand or CancelCommand
            or HelpCommand => null,
        PlainCommand plain when Offered.Contains(plain.Name) => null,
        _ => $"that is not available on this screen. Its commands are {string.Join(", ", Offered)} and help.",
    };

    private static bool IsShown(ClientEvent happened) => happened
        is not (ClientEvent.Requested or ClientEvent.ReplyHeard or ClientEvent.Entered or ClientEvent.Left
            or ClientEvent.SentAhead or ClientEvent.Released or ClientEvent.Installed or ClientEvent.Following);

    private static string Describe(ClientEvent happened, Wording names) => happened switch
    {
        ClientEvent.Reordered late => Notices.Resorted(late, names),
        ClientEvent.Accepted accepted => $"{names.Of(accepted.Transfer)}: queued",
        _ => names.Of(happened),
    };

    private static void Keep<T>(ConcurrentQueue<T> latest, T item)
    {
        latest.Enqueue(item);
        if (latest.Count > MaxKept)
        {
            latest.TryDequeue(out _);
        }
    }

    /// <returns>Null for a transfer that was accepted, of which events tell.</returns>
    private async Task<Reply?> RunAsync(Command command, string key, CancellationToken cancellation) => command switch
    {
        PlaceOrder { Order.Key: null, DryRun: false } unkeyed =>
            (await _runner.SubmitAsync(unkeyed with { Order = unkeyed.Order with { Key = key } })).Answered,
        PlaceOrder transfer => (await _runner.SubmitAsync(transfer)).Answered,
        HelpCommand { Topic: null } => Replies.Text(
            "help", [.. Offered.Select(name => $"{name}: {CommandTable.Find(name)!.Summary}")]),
        _ => await _runner.RunAsync(command, cancellation),
    };

    private void Print(string? text)
    {
        if (text is not null)
        {
            Keep(_output, text);
        }
    }

    private string? FindObjectionInClass(ReadResult read) => (_role, (read.Command as DelayCommand)?.Change) switch
    {
        (Role.Audience, { Longest.Ticks: > 0 }) => "only students on the stage can set delays.",
        (Role.Stage, { } change) when change.Longest > StageDelayLimit =>
            $"in a class, a delay is at most {StageDelayLimit.TotalSeconds:0}s.",
        _ => null,
    };

    private async Task TakePartAsync(CancellationToken cancellation)
    {
        KeepOpen();
        _trace.Flush(line => Keep(_traced, line));
        await (_role == Role.Audience ? ValueTask.CompletedTask : _app.Session.EnrollAsync(cancellation));
    }

    private void KeepOpen()
    {
        _closing.Change(ClosesAfter, Timeout.InfiniteTimeSpan);
        _trace.IsOn = _role != Role.Audience;
    }

    // A forgotten delay would hold up the whole group at this client's next payment.
    private async Task CloseAsync(PeerDelays configured)
    {
        _trace.IsOn = false;
        await _delays.ChangeAsync(configured with { All = configured.All ?? TimeSpan.Zero });
    }

    // A reload restarts a tab's client. A user who then saw no sign of a transfer would enter it again.
    private async Task RecallAsync()
    {
        // A transfer that settles between these reads is listed as pending, and its event follows.
        Transfer[] pending = (await _app.Queries.UnsettledAsync()).Pending;
        ClientStatus now = await _app.Queries.StatusAsync();
        Wording names = await _app.Session.NamesAsync();
        long from = Math.Max(0, now.Settled - BlocksRecalled);
        StoredBlock[] blocks = await _app.Session.ReadBlocksAsync(from, (int)(now.Settled - from));
        HashSet<TransferId> ids = [.. pending.Select(transfer => transfer.Id)];
        IEnumerable<StoredBlock> results = blocks.Where(each =>
            each.Block is Block.Payment { Transfer: var paid } && paid.Signer == now.Id && !ids.Contains(paid.Id));
        foreach (StoredBlock own in results.TakeLast(ResultsRecalled))
        {
            Print($"earlier: {names.Place((Block.Payment)own.Block, own.Index)}");
        }

        Array.ForEach(pending, transfer => Print($"{names.Of(transfer)}: queued"));
    }

    // Until the client stops, so that a result is there when the user comes back for it.
    private async Task ListenAsync(Broadcast<ClientEvent>.Listener subscription)
    {
        using Broadcast<ClientEvent>.Listener events = subscription;
        await _recalled;
        await foreach (ClientEvent happened in events.Reader.ReadAllAsync())
        {
            if (happened is ClientEvent.Reordered late)
            {
                Keep(_late, late);
            }

            Print(Describe(happened, await _app.Session.NamesAsync()));
        }
    }

    private async Task<ChainRow[]> ReadChainAsync()
    {
        ClientStatus now = await _app.Queries.StatusAsync();
        if (_tail is { } known && (known.At.Settled, known.At.Head) == (now.Settled, now.Head))
        {
            return known.Rows;
        }

        StoredBlock[] blocks = await _app.Session.ReadBlocksAsync(Math.Max(0, now.Blocks - BlocksRead), BlocksRead);
        ChainRow[] rows = [.. ChainTable.Rows(blocks, await _app.Session.NamesAsync()).TakeLast(RowsShown)];
        _tail = new Tail(now, rows);
        return rows;
    }

    private ChainRow MarkIfMoved(ChainRow row) => row with
    {
        IsLate = _late.Any(late => late.Index == row.Index),
        FormerHash = _late.SelectMany(late => late.Rehashed).Where(change => change.Index == row.Index)
            .Select(change => change.Before.Short).LastOrDefault(),
    };

    private sealed record Tail(ClientStatus At, ChainRow[] Rows);
}
