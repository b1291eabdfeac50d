using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Open.Applications.Voting;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Tests.Applications.Sending;

/// <summary>A seeded user who pays, records and votes through two nodes, and follows the advice of each error, while
/// requests and replies are lost, commands are killed, and the chain forks.</summary>
/// <param name="forgets">Whether to pay as 0.9.0 does, which stores nothing before it submits.</param>
internal sealed class WalletSimulation(WalletWorld world, Random random, bool forgets)
{
    private const int Steps = 16;
    private const int SharedAmount = 7;
    private static readonly int[] ProxyStatuses = [400, 403, 404, 408, 499];
    private readonly WalletRules _rules = new(world);
    private readonly List<Func<Task>> _advice = [];
    private readonly Dictionary<IsolatedNode, (VoteSession Session, Connection Connection)> _stations = [];

    public static async Task<WalletRules> RunAsync(int seed, bool forgets = false)
    {
        Random random = new(seed);
        await using WalletWorld world = await WalletWorld.StartAsync(outputs: random.Next(1, 6));
        return await new WalletSimulation(world, random, forgets).RunAsync();
    }

    private async Task<WalletRules> RunAsync()
    {
        for (int i = 0; i < Steps; i++)
        {
            await StepAsync();
            await _rules.CheckPaymentsAsync();
        }

        await FollowAdviceAsync();
        await world.A.OvertakeAsync(world.B);
        await world.B.OvertakeAsync(world.A);
        await _rules.CheckPaymentsAsync();
        await ListAsync(world.A);
        return _rules;
    }

    private Task StepAsync()
    {
        IsolatedNode node = AnyNode();
        IsolatedNode other = node == world.A ? world.B : world.A;
        return random.Next(20) switch
        {
            < 5 => EnterAsync(NewPurpose()),
            5 => SendAtOnceAsync(node),
            6 => RepeatCarelesslyAsync(node),
            < 9 => FollowAdviceAsync(),
            < 11 => node.MineAsync(random.Next(3) == 0, random.Next(3) == 0 ? WalletWorld.WalletSeed : null),
            11 => node.OvertakeAsync(other),
            12 => random.Next(2) == 0 ? node.HearMempoolAsync(other) : node.HearBlocksAsync(other),
            < 15 => ListAsync(node),
            < 17 => _rules.CheckBalanceAsync(random.Next(3) == 0, node, other),
            _ => VoteAsync(node),
        };
    }

    private IsolatedNode AnyNode() => random.Next(2) == 0 ? world.A : world.B;

    private Purpose NewPurpose()
    {
        int number = _rules.Purposes.Count;
        int?[] amounts = [SharedAmount, SharedAmount, SharedAmount, SharedAmount + 1 + number, 70, null];
        string? text = !forgets && random.Next(5) == 0 ? "lamp" : null;
        string? key = !forgets && random.Next(2) == 0 ? $"key-{number}" : null;
        _rules.Purposes.Add(new(amounts[random.Next(amounts.Length)], text, key));
        return _rules.Purposes[^1];
    }

    private Task<CommandRun> CommandAsync(Purpose purpose, Connection connection, int depth)
    {
        if (purpose.Text is { } text)
        {
            return world.RecordAsync(connection, text, purpose.Key);
        }

        SendOrder order = WalletWorld.Order(purpose.Amount, purpose.Key, depth);
        return forgets
            ? world.RunAsync((output, _) => PayAndForgetAsync(connection.Open(), order, output))
            : world.SendAsync(connection, order);
    }

    private static async Task<int> PayAndForgetAsync(INodeApi node, SendOrder order, TextWriter output)
    {
        BlockHash network = await node.GetNetworkAsync(default);
        PaymentPlan plan = new(order, await node.GetCoinsAsync(WalletWorld.Owner.Address, default));
        Selection chosen = plan.Choose(new(string.Empty), []) ?? throw new CliException(ExitCode.Failed, "no coins");
        Transaction payment = PaymentMaker.Make(chosen, WalletWorld.Payee, chosen.Amount, WalletWorld.Owner, network);
        await output.WriteLineAsync($"{{\"txid\":\"{await node.SubmitAsync(payment, default)}\"}}");
        return ExitCode.Done;
    }

    private async Task EnterAsync(Purpose purpose)
    {
        Task<CommandRun> Attempt() => DisturbAsync(purpose, node => CommandAsync(purpose, node, random.Next(3)));
        CommandRun run = await Attempt();
        run = run.IsQuestion ? await world.AllowingAsync(Attempt) : run;

        // An error that names no transaction invites the user to try again, and a key always does.
        bool invitesRetry = run.Error.Length > 0 && run.Sent is null && !run.NamesTransaction;
        if (invitesRetry || purpose.Key is not null)
        {
            _advice.Add(() => EnterAsync(purpose));
        }
    }

    private Task<CommandRun> ResendAsync(Purpose? purpose, string id) =>
        DisturbAsync(purpose, connection => world.ResendAsync(connection, id));

    private async Task FollowAdviceAsync()
    {
        Func<Task>[] due = [.. _advice];
        _advice.Clear();
        foreach (Func<Task> follow in due)
        {
            await follow();
        }
    }

    private async Task<CommandRun> DisturbAsync(Purpose? purpose, Func<Connection, Task<CommandRun>> command)
    {
        using CancellationTokenSource kill = new();
        Connection connection = Unreliable(AnyNode());
        (int hops, string data) = (random.Next(16), world.Data);
        if (random.Next(5) == 0)
        {
            connection.OnHop = _ => hops-- == 0 ? KillAsync() : Task.CompletedTask;
        }

        world.Interrupt = kill.Token;
        CommandRun run = await command(connection);
        (world.Interrupt, world.Data) = (default, data);
        await _rules.NoteAsync(purpose, connection, run);
        await _rules.CheckOutcomeAsync(connection, run.Outcome, run.Txid);
        if (run.Advised is { } id)
        {
            _advice.Add(() => ResendAsync(run.IsQuestion ? null : purpose, id));
        }

        return run;

        Task KillAsync()
        {
            data = world.CopyData();
            return kill.CancelAsync();
        }
    }

    private Connection Unreliable(IsolatedNode node) => random.Next(10) switch
    {
        0 => Connection.Losing(node, replies: true, count: random.Next(1, 12)),
        1 => Connection.Losing(node, replies: false, count: random.Next(1, 12)),
        2 => new(node) { OnHop = _ => random.Next(6) == 0 ? throw new HttpRequestException() : Task.CompletedTask },
        3 => new(node) { OnHop = hop => hop is (_, true, true) ? node.MineAsync() : Task.CompletedTask },
        4 => new(node) { Duplicates = true },
        5 => Connection.Proxied(node, 429, count: random.Next(1, 3), thenBusy: random.Next(2) == 0),
        6 => Connection.Proxied(node, ProxyStatuses[random.Next(ProxyStatuses.Length)], random.Next(1, 8), false),
        7 => random.Next(2) == 0 ? Connection.Unreachable(node) : new(node) { IsThrottled = hop => hop.IsPost },
        _ => new(node),
    };

    private async Task SendAtOnceAsync(IsolatedNode node)
    {
        Purpose first = NewPurpose();
        Purpose[] purposes = [first, first.Key is not null && random.Next(2) == 0 ? first : NewPurpose()];
        Connection[] connections = [node, node];
        CommandRun[] runs = await Task.WhenAll(purposes.Zip(connections, (each, to) => CommandAsync(each, to, 0)));
        for (int i = 0; i < runs.Length; i++)
        {
            await _rules.NoteAsync(purposes[i], connections[i], runs[i]);
            bool hasCollided = !runs[i].IsQuestion && runs[i].Error.Contains("in the mempool");
            _rules.Require(!hasCollided, $"two sends collided: {runs[i].Error}");
        }
    }

    // The first request is lost, so only following its advice after the repeat could pay twice.
    private async Task RepeatCarelesslyAsync(IsolatedNode node)
    {
        Purpose purpose = new(SharedAmount + 1 + _rules.Purposes.Count, null, null);
        _rules.Purposes.Add(purpose);
        if ((await CommandAsync(purpose, Connection.Losing(node, replies: false), 0)).Advised is { } id)
        {
            _advice.Add(() => DisturbAsync(purpose, connection => CommandAsync(purpose, connection, 0)));
            _advice.Add(() => ResendAsync(purpose, id));
        }
    }

    private async Task ListAsync(IsolatedNode node)
    {
        foreach (string id in await _rules.CheckListingsAsync(node))
        {
            _advice.Add(() => ResendAsync(null, id));
        }

        foreach ((VoteSession session, Connection connection) in _stations.Values)
        {
            await _rules.CheckBallotsAsync(session, connection.Node);
        }
    }

    private async Task VoteAsync(IsolatedNode node)
    {
        if (!_stations.TryGetValue(node, out (VoteSession Session, Connection Connection) station))
        {
            Connection connection = new(node);
            station = _stations[node] = (world.Vote(connection), connection);
        }

        station.Connection.OnHop = Unreliable(node).OnHop;
        station.Connection.Accepted.Clear();
        await station.Session.AddAsync($"{random.Next(2)}", node == world.A ? "red" : "blue", default);
        station.Connection.OnHop = _ => Task.CompletedTask;
        WriteAttempt attempt = station.Session.LastAttempt;
        await _rules.CheckOutcomeAsync(station.Connection, attempt.Outcome, attempt.Txid);
        await _rules.CheckBallotsAsync(station.Session, node);
    }
}
