using Blockchain.Client.Service;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Cli.Demo;

/// <summary>Part of a client's chain before and after a late block arrived.</summary>
internal sealed record ObservedInsert(BlockDto Late, BlockDto Before, BlockDto After);

/// <summary>Runs the demo's three transfers so that the first client must re-sort its chain. Each step waits for what
/// the clients report. Only the first client holds messages, because the others are busy with their transfers.
/// </summary>
/// <param name="delay">The delay of all other messages.</param>
internal sealed class StagedRace(DemoNetwork network, TimeSpan delay)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan AcknowledgmentTime = TimeSpan.FromMilliseconds(700);
    private readonly DemoClient _alice = network.Clients[0];
    private readonly DemoClient _bob = network.Clients[1];
    private readonly DemoClient _carol = network.Clients[2];

    public string Description =>
        $"The race: {_carol.Name} pays {_alice.Name} 11.00 and then 12.00, while {_bob.Name} pays {_carol.Name} 5.00. "
            + $"The delays are staged, so that {_bob.Name}'s RELEASE reaches {_alice.Name} last.";

    /// <returns>The insert is null if the blocks arrived in order after all, as with a very long delay.</returns>
    public async Task<(TransferAnswer[] Transfers, ObservedInsert? Insert)> RunAsync(CancellationToken cancellation)
    {
        using IBankApi bank = Rest.Bank(network.Bank);
        ViewDto view = await bank.GetMembersAsync(cancellation);
        using IClientApi alice = Connect(_alice), bob = Connect(_bob), carol = Connect(_carol);

        // A sender's timeouts follow its longest delay, here one that applies to no peer. Otherwise it would
        // retransmit what alice holds, and clutter the diagram.
        await SetSenderDelaysAsync(((TimeSpan[])[delay * 4, ClientOptions.LongestDelay]).Min(), cancellation);

        // Without alice's reply, carol stays at the head of the queue until alice has replied to bob.
        await HoldAsync(_carol, cancellation);
        Task<TransferAnswer[]> carolPays = _carol.AskAsync(
            [$"t {_alice.Id} 11", $"t {_alice.Id} 12"], WireJson.Default.TransferAnswer, cancellation);
        await UntilQueuedAsync(bob, _carol, carolPays, cancellation);
        Task<TransferAnswer> bobPays = _bob.AskAsync($"t {_carol.Id} 5", WireJson.Default.TransferAnswer, cancellation);
        await UntilQueuedAsync(alice, _bob, bobPays, cancellation);
        await UntilQueuedAsync(carol, _bob, bobPays, cancellation);
        await HoldAsync(_bob, cancellation);
        TransferAnswer[] transfers = [await bobPays, .. await carolPays];

        (long late, long last) = (transfers[0].Index, transfers[^1].Index);
        BlockDto before = await UntilBlockAsync(alice, last, cancellation);
        await HoldAsync(null, cancellation);
        BlockDto inserted = await UntilBlockAsync(alice, late, cancellation);
        BlockDto after = await UntilBlockAsync(alice, last, cancellation);

        // No client reports acknowledgments. If alice's takes longer than this, bob merely retransmits his RELEASE.
        await Task.Delay(delay == TimeSpan.Zero ? delay : delay + AcknowledgmentTime, cancellation);
        await SetSenderDelaysAsync(delay, cancellation);
        return (transfers, before.Hash == after.Hash ? null : new(inserted, before, after));

        IClientApi Connect(DemoClient client) => Rest.Client(new Uri(
            Array.Find(view.Members, member => member.Id == client.Id)?.Endpoint
                ?? throw new CliException(ExitCode.Failed, $"{client.Name} has left the demo. Start it again.")));
    }

    private static async Task UntilQueuedAsync(
        IClientApi client, DemoClient requester, Task transfer, CancellationToken cancellation)
    {
        while (!transfer.IsCompleted
            && (await client.GetQueueAsync(cancellation)).Entries.All(entry => entry.Client != requester.Id))
        {
            await Task.Delay(PollInterval, cancellation);
        }
    }

    private static async Task<BlockDto> UntilBlockAsync(IClientApi client, long index, CancellationToken cancellation)
    {
        // While earlier blocks are missing, a block's position is below its index.
        const int Window = 16;
        while (true)
        {
            LedgerPageDto page = await client.GetChainAsync(Math.Max(0, index - Window), Window + 1, cancellation);
            if (Array.Find(page.Blocks, block => block.Index == index) is { } found)
            {
                return found;
            }

            await Task.Delay(PollInterval, cancellation);
        }
    }

    private async Task SetSenderDelaysAsync(TimeSpan others, CancellationToken cancellation)
    {
        foreach (DemoClient sender in (DemoClient[])[_bob, _carol])
        {
            IEnumerable<string> peers =
                network.Clients.Where(peer => peer != sender).Select(peer => $",{peer.Name}={DemoNetwork.Text(delay)}");
            await sender.AskAsync(
                $"delay {DemoNetwork.Text(others)}{string.Concat(peers)}", WireJson.Default.LinesAnswer, cancellation);
        }
    }

    // Also delivers whatever was held before.
    private Task<LinesAnswer> HoldAsync(DemoClient? sender, CancellationToken cancellation)
    {
        string held = sender is null ? string.Empty : $",{sender.Name}={DemoNetwork.Text(ClientOptions.LongestDelay)}";
        return _alice.AskAsync($"delay {DemoNetwork.Text(delay)}{held}", WireJson.Default.LinesAnswer, cancellation);
    }
}
