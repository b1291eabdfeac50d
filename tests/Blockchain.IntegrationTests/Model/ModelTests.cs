using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Faults;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Model;

/// <summary>Compares real processes with <see cref="Books"/> after every step. A round takes each kind of step once,
/// in random order.</summary>
[Collection(ProcessFaults.Name)]
public sealed class ModelTests : IAsyncLifetime
{
    private readonly Random _random = new(ProcessFaults.Seed);
    private readonly Books _books = new(Deployment.Clients, openingBalance: 10m);
    private readonly Deployment _deployment = new();
    private readonly ITestOutputHelper _output;
    private readonly OrderGenerator _orders;
    private readonly Teller _teller;
    private readonly MandateSteps _mandates;
    private int _backups;
    private int _paidBeforeBackup;

    public ModelTests(ITestOutputHelper output)
    {
        (_output, _orders, _teller) = (output, new(_random, _books), new(_deployment));
        _mandates = new(_random, _books, _deployment, output);
    }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => _deployment.DisposeAsync();

    [TerminalFact]
    public async Task Every_route_agrees_with_the_model_through_kills_and_restores()
    {
        int rounds = LongRun.Amount(usual: 1, full: 5, "BLOCKCHAIN_MODEL_ROUNDS");
        _output.WriteLine($"BLOCKCHAIN_FAULT_SEED={ProcessFaults.Seed} BLOCKCHAIN_MODEL_ROUNDS={rounds}");
        foreach (string name in Deployment.Processes)
        {
            await _deployment.StartAsync(name);
        }

        await _deployment.WaitUntilReadyAsync();

        // Later steps need a backup to restore, and a transfer and a deposit to repeat.
        await BackUpAsync();
        await SubmitAsync(Route.Csv, Outcome.Paid);
        await SubmitAsync(Route.Admin, Outcome.Paid);
        foreach (Func<Task> step in Enumerable.Range(0, rounds).SelectMany(_ => Round()))
        {
            await step();
            (await _deployment.BalancesAsync()).Should().Equal(_books.Balances);
            await _mandates.CompareAsync();
        }

        await _deployment.RunAsync(["verify", .. Deployment.Processes.Select(_deployment.UrlOf)]);
    }

    private Func<Task>[] Round()
    {
        Func<Task>[] steps =
        [
            .. from route in Enum.GetValues<Route>()
               from goal in Enum.GetValues<Outcome>()
               where (route, goal) != (Route.Admin, Outcome.NoFunds)
               select new Func<Task>(() => SubmitAsync(route, goal)),
            () => KillWhilePayingAsync(killsBank: true),
            () => KillWhilePayingAsync(killsBank: false),
            RetryWhilePendingAsync,
            BackUpAsync,
            RestoreBankAsync,
            RestoreClientAsync,
            _mandates.SetDisplayNameAsync,
            _mandates.CollectDuesAsync,
            _mandates.CorrectDepositAsync,
            ImportAsync,
            RecoverAsync,
        ];
        _random.Shuffle(steps);
        return steps;
    }

    private Task SubmitAsync(Route route, Outcome goal) => SubmitAsync(route, _orders.Draw(route, goal));

    private async Task SubmitAsync(Route route, params Order[] orders)
    {
        Outcome[] expected = _books.Apply(orders);
        _output.WriteLine($"{route}: {string.Join<Order>(", ", orders)}; expecting {string.Join(", ", expected)}");
        (await _teller.SubmitAsync(route, orders)).Should().Equal(expected);
    }

    private async Task KillWhilePayingAsync(bool killsBank)
    {
        Order order = _orders.NewTransfer();
        string victim = killsBank ? Deployment.Bank : order.From;
        _output.WriteLine($"Kill {victim} during {order}");
        await SubmitWithoutWaitingAsync(order);
        await _deployment.KillAsync(victim);
        await RestartAndSettleAsync(victim, order);
    }

    private async Task RetryWhilePendingAsync()
    {
        Order order = _orders.NewTransfer();
        _output.WriteLine($"Kill the bank, then submit {order} twice");
        await _deployment.KillAsync(Deployment.Bank);
        string id = await SubmitWithoutWaitingAsync(order);
        (await SubmitWithoutWaitingAsync(order)).Should().Be(id, "a retry must find the pending transfer");
        await RestartAndSettleAsync(Deployment.Bank, order);
    }

    private async Task<string> SubmitWithoutWaitingAsync(Order order)
    {
        JsonNode answer = await _teller.PostAsync(order, waitSeconds: 0);
        $"{answer["status"]}".Should().BeOneOf(["PENDING", "SUCCESS"], "{0}", answer);
        return answer["id"]!.ToString();
    }

    private async Task RestartAndSettleAsync(string name, Order accepted)
    {
        _books.Apply(accepted).Should().Equal(Outcome.Paid);
        await _deployment.StartAsync(name);
        await _deployment.WaitUntilReadyAsync();
        await Conditions.UntilAsync(
            async () => (await _deployment.BalancesAsync())[accepted.To] >= _books.Balances[accepted.To],
            "the accepted transfer is paid without a retry", ProcessRunner.Patience);
        await SubmitAsync(Route.Http, accepted);
    }

    private async Task ImportAsync()
    {
        await _mandates.ImportAsync();
        await BackUpAsync();
    }

    private async Task RecoverAsync()
    {
        Order paid = _orders.Draw(Route.Script, Outcome.Replayed)[0];
        await _mandates.RecoverAsync(paid.From);
        await SubmitAsync(_orders.Pick([Route.Prompt, Route.Script, Route.Http]), paid);

        // The client's earlier backups hold a key that no longer works.
        await BackUpAsync();
    }

    private async Task BackUpAsync()
    {
        _output.WriteLine("Back up the bank and the clients");
        (_backups, _paidBeforeBackup) = (_backups + 1, _books.Paid.Count);
        foreach (string name in Deployment.Processes)
        {
            await _deployment.RunAsync(["backup", .. BackupArguments(name)]);
        }
    }

    private async Task RestoreBankAsync()
    {
        string absent = _orders.Pick(Deployment.Clients);
        _output.WriteLine($"Restore the bank while {absent} is down");
        await _deployment.KillAsync(absent);
        await ReplaceAsync(Deployment.Bank);
        JsonNode status = JsonNode.Parse(await _deployment.RunAsync("admin", "status", "--json"))!;
        status["awaited"]!.AsArray().GetValues<string>().Should().Contain(absent);
        await _deployment.StartAsync(absent);
        await RestoreOperator.ReleaseAsync(_deployment.Data);
        await _deployment.WaitUntilReadyAsync();

        // As the operations guide requires: a deposit that has reached no client is lost with the bank's disk.
        foreach (Order deposit in _books.Paid.Skip(_paidBeforeBackup).Where(order => order.From == Books.Outside))
        {
            (await _teller.SubmitAsync(Route.Admin, deposit)).Should().BeSubsetOf([Outcome.Paid, Outcome.Replayed]);
        }
    }

    private async Task RestoreClientAsync()
    {
        Order paid = _orders.Draw(Route.Script, Outcome.Replayed)[0];
        _output.WriteLine($"Restore {paid.From}");
        await ReplaceAsync(paid.From);
        await _deployment.WaitUntilReadyAsync();
        await SubmitAsync(_orders.Pick([Route.Prompt, Route.Script, Route.Http]), paid);
    }

    private async Task ReplaceAsync(string name)
    {
        await _deployment.KillAsync(name);
        Directory.Delete(_deployment.FolderOf(name), recursive: true);
        await _deployment.RunAsync(["restore", .. BackupArguments(name)]);
        await _deployment.StartAsync(name);
    }

    private string[] BackupArguments(string name) =>
        [_deployment.Data.Sub($"backup-{_backups}-{name}"), .. name == Deployment.Bank ? [] : new[] { "--name", name }];
}
