using Blockchain.Client.Application;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Client.Hosting.Prompt;
using Blockchain.Client.Hosting.Remote;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Tests.Client;

/// <summary>alice's orders that are still stored when her script or client ends. bob can keep them waiting.</summary>
public sealed class InterruptedOrderTests : IAsyncLifetime
{
    private const string Rent = "t bob 1 rent";

    private SmallNetwork _network = null!;
    private ClientHost _bob = null!;
    private ClientHost _alice = null!;

    private string Folder => ClientFolder.PathOf(_network.DataDirectory, "alice");

    public async ValueTask InitializeAsync()
    {
        _network = await SmallNetwork.StartAsync();
        _bob = await _network.MemberAsync("bob");
        _alice = await _network.MemberAsync("alice");
    }

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public async Task The_retry_of_an_unreported_order_is_refused_until_it_is_answered(bool isRemote, bool restarts)
    {
        await InterruptAsync(Rent, isRemote);
        await UnblockAsync();

        foreach (string retry in (string[])[$"{Rent} --dry-run", $"b; {Rent}", $"{Rent} --yes", $"{Rent} --key may"])
        {
            await (restarts ? RestartAsync() : Task.CompletedTask);
            (await RunAsync(retry, exit: 1, isRemote)).Should()
                .Match("*never reported*was paid in block*do not enter it again*add --allow-similar*");
        }

        (await PaidAsync()).Should().Equal("rent");
        await RunAsync($"{Rent} --allow-similar; {Rent}", exit: 0, isRemote);
        await RestartAsync();
        (await RunAsync(Rent)).Should().NotContain("from before");
        (await PaidAsync()).Should().HaveCount(4);
    }

    [Fact]
    public async Task A_pending_twin_holds_only_an_equal_order()
    {
        await InterruptAsync(Rent, isRemote: true);

        (await RunAsync(Rent, exit: 1, isRemote: true)).Should().Contain("is still pending");
        await RunAsync("t bob 2 rent --dry-run; t bob 1 tea --dry-run; cancel", exit: 0, isRemote: true);

        await UnblockAsync();
        await RunAsync(Rent, exit: 0, isRemote: true);
        (await PaidAsync()).Should().Equal("rent");
    }

    [Theory]
    [InlineData("send {0}", 2)]
    [InlineData($"{Rent} --allow-similar", 3)]
    public async Task An_earlier_step_of_a_retried_job_does_not_end_the_question(string answer, int paid)
    {
        await InterruptAsync(Rent, isRemote: false);
        TransferId id = _alice.Service.Payments.Unreported.Single().Id;
        await UnblockAsync();
        await RestartAsync();
        (await RunAsync("b")).Should().Contain("from before");
        await RestartAsync();

        (await RunAsync(Rent, exit: 1)).Should().Contain("never reported").And.NotContain("from before");
        await RunAsync(answer.Replace("{0}", $"{id}"));
        await RestartAsync();
        await RunAsync(Rent);
        (await PaidAsync()).Should().HaveCount(paid);
        await RunAsync($"send {id}", exit: 1, on: _bob);
    }

    [Fact]
    public async Task A_damaged_list_of_unreported_payments_stops_the_client_until_it_is_moved_aside()
    {
        string path = Path.Combine(Folder, "unreported");
        await _alice.DisposeAsync();
        await File.WriteAllTextAsync(path, "damaged");

        await FluentActions.Awaiting(RestartAsync).Should().ThrowAsync<StoreFaultException>()
            .WithMessage($"cannot read {path}*aside*'statement'*");

        File.Move(path, $"{path}.old");
        await RestartAsync();
        await RunAsync(Rent);
    }

    [Fact]
    public async Task An_order_that_aborted_is_no_twin()
    {
        await InterruptAsync("t bob 11", isRemote: false);
        await UnblockAsync();
        await RestartAsync();

        (await RunAsync("t bob 11", exit: 1)).Should().NotContain("never reported");
    }

    [Fact]
    public async Task A_retry_that_has_lost_its_key_is_refused_and_one_with_the_key_reports_the_order()
    {
        await InterruptAsync($"{Rent} --key may", isRemote: true);
        await UnblockAsync();

        await RunAsync(Rent, exit: 1, isRemote: true);
        await RunAsync($"{Rent} --key june; {Rent} --key may; {Rent}", exit: 0, isRemote: true);
        (await PaidAsync()).Should().HaveCount(3);
    }

    [Fact]
    public async Task Equal_orders_whose_scripts_are_still_waiting_are_all_paid()
    {
        await BlockAsync();
        Task first = RunAsync(Rent, exit: 0, isRemote: true);
        await UntilPendingAsync(1);
        Task second = RunAsync($"{Rent}; {Rent}", exit: 0, isRemote: true);
        await UntilPendingAsync(2);

        await UnblockAsync();
        await Task.WhenAll(first, second);
        (await PaidAsync()).Should().HaveCount(3);
    }

    [Theory]
    [InlineData("send", 2)]
    [InlineData("cancel", 1)]
    public async Task An_old_copy_of_the_folder_holds_its_transfer_until_the_owner_decides(string decision, int paid)
    {
        await InterruptAsync(Rent, isRemote: true);
        TransferId id = await _alice.Service.ReadAsync(process => process.Pending.Single().Id);
        await _alice.DisposeAsync();
        byte[] stored = await File.ReadAllBytesAsync(ClientFolder.IntentsPath(Folder));
        await PayBehindTheChainAsync(async () =>
        {
            File.Delete(ClientFolder.IntentsPath(Folder));
            await UnblockAsync();
            await RunAsync("t bob 1 elsewhere");
        });
        await File.WriteAllBytesAsync(ClientFolder.IntentsPath(Folder), stored);

        for (int start = 0; start < 2; start++)
        {
            await RestartAsync();
            (await RunAsync("b")).Should().Match($"*{id}*HELD*another device*'send TXID' and 'cancel TXID'*");
        }

        (await RunAsync(Rent, exit: 1)).Should().Contain("is held until you send or cancel it");
        Transfer held = await _alice.Service.ReadAsync(process => process.Held.Single());
        (TransferResult state, _) = await new ClientApplication(_alice.Session, TimeProvider.System).RunAsync(
            Requirement.Nothing, default, op => op.Transfers.StateOfAsync(held), each => throw new(each.Message));
        state.Effect.Should().Be(WriteOutcome.Unknown, "a caller that still waits must not enter it again");
        await RunAsync($"send {id} --dry-run", exit: 2);
        (await PaidAsync()).Should().Equal("elsewhere");
        await RunAsync($"{decision} {id}");
        await RunAsync($"send {id}", exit: decision == "send" ? 0 : 1);
        await RestartAsync();
        (await RunAsync("b")).Should().NotContainAny("HELD", "from before");
        (await PaidAsync()).Should().HaveCount(paid);
    }

    [Fact]
    public async Task An_own_payment_whose_block_a_crash_has_lost_holds_nothing()
    {
        await _alice.DisposeAsync();
        await PayBehindTheChainAsync(async () =>
        {
            await RestartAsync();
            await RunAsync("t bob 1 first");
            await InterruptAsync(Rent, isRemote: false);
        });

        // This start rewrites the log before the chain has caught up.
        ClientFolder.Open(_network.DataDirectory, "alice", null, null).Dispose();
        await RunAsync("delay off", on: _bob);
        await RestartAsync();

        (await RunAsync("b")).Should().NotContain("HELD");
        (await PaidAsync()).Should().Equal("first", "rent");
    }

    /// <summary>Stops alice after some payments, and puts back every file from before them except her intents.
    /// </summary>
    private async Task PayBehindTheChainAsync(Func<Task> pay)
    {
        (string Path, byte[] Bytes)[] files = [.. Others().Select(path => (path, File.ReadAllBytes(path)))];
        await pay();
        await _alice.DisposeAsync();
        Array.ForEach([.. Others()], File.Delete);
        Array.ForEach(files, file => File.WriteAllBytes(file.Path, file.Bytes));

        IEnumerable<string> Others() => Directory.GetFiles(Folder).Except([ClientFolder.IntentsPath(Folder)]);
    }

    private Task BlockAsync() => RunAsync("delay 60s", on: _bob);

    private async Task UnblockAsync()
    {
        await RunAsync("delay off", on: _bob);
        await (_alice.Completion.IsCompleted ? RestartAsync() : UntilPendingAsync(0));
    }

    private Task UntilPendingAsync(int count) => SmallNetwork.UntilAsync(
        _alice, process => count == 0 ? process.Pending.Count == 0 : process.Pending.Count >= count);

    private async Task RestartAsync()
    {
        await _alice.DisposeAsync();
        _alice = await _network.MemberAsync("alice");
    }

    private async Task InterruptAsync(string order, bool isRemote)
    {
        await BlockAsync();
        int before = _alice.Service.Payments.Unreported.Count();
        using CancellationTokenSource kill = new();
        Task<int> running = StartAsync(order, TextWriter.Null, isRemote, _alice, kill.Token);
        await UntilPendingAsync(before + 1);
        await kill.CancelAsync();
        await ((Task)running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await SmallNetwork.UntilAsync(_alice, _ => _alice.Service.Payments.Unreported.Count() > before);
    }

    private async Task<string> RunAsync(string commands, int exit = 0, bool isRemote = false, ClientHost? on = null)
    {
        using StringWriter output = new();
        (await StartAsync(commands, output, isRemote, on ?? _alice, default).WaitAsync(SmallNetwork.Patience))
            .Should().Be(exit, output.ToString());
        return output.ToString();
    }

    private async Task<int> StartAsync(
        string commands, TextWriter output, bool isRemote, ClientHost client, CancellationToken kill)
    {
        using StringReader input = new(commands);
        Script script = new(input, output, output, new ScriptOptions(Json: false, KeepGoing: false));
        return await (isRemote
            ? script.RunAsync(new RemoteTarget(Folder, script, json: false, bank: null), kill)
            : new LocalTarget(client.Session, script, TimeProvider.System).RunScriptAsync(kill));
    }

    /// <summary>The memos of alice's successful payments.</summary>
    private async Task<string[]> PaidAsync()
    {
        await UntilPendingAsync(0);
        return
        [
            .. (await _alice.Session.ReadBlocksAsync(0, 1_000)).Select(each => each.Block).OfType<Block.Payment>()
                .Where(each => each.Outcome == Outcome.Success).Select(each => each.Transfer.Memo),
        ];
    }
}
