using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;

namespace Blockchain.Simulator.Worlds;

/// <summary>What members do by the manual while faults continue. They know only what their own machine holds and what
/// the bank answers.</summary>
public sealed class Maintenance(World world)
{
    private Prng Random => world.Random;

    /// <summary>A client stops, signs its account over to a new key, and starts again whether or not the bank has
    /// answered.</summary>
    public void RotateKey()
    {
        if (Random.Pick(world.Clients) is { Id: > 0, Liar: null, Away: false, Disk.Blocks: > 0 } client)
        {
            Hash ledger = client.Disk.Hashes.First();
            client.SwitchOff("its key is being rotated");
            RotateKey(client, ledger, times: Random.PerMille(50) ? Limits.KeyHandovers + Random.Between(0, 2) : 1);
        }
    }

    /// <summary>The client exits, and its user tries again later.</summary>
    public void OnRefused(SimulatedClient client) => Exit(client, () => StartLater(client));

    /// <summary>The client reports its history and exits. Later its user runs <c>client rejoin</c>.</summary>
    public void OnAlarm(SimulatedClient client)
    {
        Hash[] hashes = [.. client.Process!.Ledger.Hashes];
        Checkpoint? checkpoint = client.Process.Checkpoint;
        Exit(client, () => CallBank(
            client, bank => Report(client, hashes, checkpoint, bank),
            () => world.Schedule.After(Random.Between(100, 3_000), () => Rejoin(client))));
    }

    /// <summary>The user cancels a held transfer, or finds that it is still due and sends it.</summary>
    public void OnHeld(SimulatedClient client, ClientEvent.Held held)
    {
        world.Coverage.Count(Happening.HeldTransfer);
        TransferId id = held.Transfer.Id;
        bool sends = held.State == HoldState.PaidElsewhere && Random.PerMille(500);
        client.AfterInThisLife(Random.Between(1, 1_000), () =>
        {
            world.Users.Transfers[id].Released |= sends;
            if (sends)
            {
                client.Step(new ClientInput.SendHeld(id));
            }
            else
            {
                world.Users.Cancel(client, id);
            }
        });
    }

    private static int? FindDivergence(IEnumerable<Hash> hashes, BankProcess bank) => hashes
        .Take((int)bank.DurableCount).Index()
        .Where(each => each.Item != bank.Ledger.HashAt(each.Index)).Select(each => (int?)each.Index).FirstOrDefault();

    private void RotateKey(SimulatedClient client, Hash ledger, int times)
    {
        NewKey change = client.SignOver(
            ledger, client.Id, SimulatedSignatures.KeyOf($"key {client.Handovers.Count} of {client.Place}"));
        world.Coverage.Count(Happening.KeyRotation);
        world.Coverage.Count(Happening.LongKeyHistory, client.Handovers.Count > Limits.KeyHandovers ? 1 : 0);
        CallBank(
            client, _ => world.Bank.ChangeKey(change),
            times > 1 ? () => RotateKey(client, ledger, times - 1) : client.SwitchOn);
    }

    private void Exit(SimulatedClient client, Action then)
    {
        if (!world.Checks.IsBankDishonest && world.Player is null)
        {
            client.AfterInThisLife(0, () =>
            {
                client.Kill("it has stopped");
                then();
            });
        }
    }

    private void StartLater(SimulatedClient client) => world.Schedule.After(Random.Between(200, 2_500), client.Start);

    private void Rejoin(SimulatedClient client) => CallBank(
        client,
        bank =>
        {
            // Some members only restart their client at first.
            if (client.Process is null && bank.IsReady && FindDivergence(client.Disk.Hashes, bank) is not null
                && Random.PerMille(700))
            {
                Report(client, [.. client.Disk.Hashes], client.Disk.Checkpoint, bank);
                world.Note(client, "rejoins");
                world.Coverage.Count(Happening.Rejoin);

                // Moving the files aside by hand leaves the pending transfers as they are.
                client.DropChain(holdsAll: Random.PerMille(500));
            }
        },
        client.Start);

    private void Report(SimulatedClient client, Hash[] hashes, Checkpoint? checkpoint, BankProcess bank)
    {
        if (FindDivergence(hashes, bank) is { } from && checkpoint?.Index >= from && checkpoint.Index < hashes.Length)
        {
            world.Bank.Submit(
                new BankInput.ForkReported(client.Name, checkpoint, from, hashes[from..((int)checkpoint.Index + 1)]));
        }
    }

    /// <param name="then">Runs after the answer or the timeout.</param>
    private void CallBank(SimulatedClient client, Action<BankProcess> serve, Action then) => world.Network.Call(
        client.Place,
        Limits.Bank,
        answer =>
        {
            if (world.Bank is not { Process: { } bank, Paused: false })
            {
                return false;
            }

            serve(bank);
            answer(then);
            return true;
        },
        then);
}
