using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Simulator.Worlds;

/// <summary>What holds under a <see cref="DishonestBank"/>: a client may stall or raise an alarm, but all that it
/// tells its user is true of a valid ledger.</summary>
public sealed class DeceptionCheck(World world)
{
    private readonly long _beginMs = world.Schedule.Now;
    private readonly HashSet<TransferId> _reported = [];
    private readonly Dictionary<SimulatedClient, Hash> _nonces = [];

    // By key, because a witness may answer before it has downloaded its own account.
    private readonly HashSet<(PublicKey Witness, Hash Nonce, Hash Hash)> _attested = [];
    private readonly Dictionary<SimulatedClient, Testimony?> _confirmations =
        world.Clients.ToDictionary(client => client, client => client.Process?.Confirmation);

    /// <summary>The one or two processes of the bank. Each keeps a valid ledger.</summary>
    private IEnumerable<SimulatedBank> Faces =>
        Enumerable.Range(0, world.Bank.Process!.Ledger.Accounts.Count + 1).Select(world.Bank.FaceOf).Distinct();

    public void AfterClientStep(SimulatedClient host, IReadOnlyList<ClientOutput> outputs)
    {
        ClientProcess client = host.Process!;
        Require(
            client.Ledger.Find(client.Id) is not { } shown || (shown.PublicKey, shown.Name) == (host.Key, host.Name),
            host, "shows another account as its own");
        foreach (ClientOutput output in outputs)
        {
            switch (output)
            {
                case ClientOutput.Store store:
                    Require(
                        store.Blocks.Index().All(each => IsGenuine(store.From + each.Index, each.Item)), host,
                        "settled a forged block");
                    break;
                case ClientOutput.ToBank { Message: ToBank.Attest attest }:
                    _attested.Add((host.Key, attest.Attestation.Nonce, attest.Attestation.Hash));
                    break;
                case ClientOutput.ToBank { Message: ToBank.Challenge challenge }:
                    _nonces[host] = challenge.Question.Nonce;
                    break;
                case ClientOutput.Tell tell:
                    Told(host, tell.Event);
                    break;
            }
        }

        if (client.Confirmation is { } confirmation
            && !ReferenceEquals(confirmation, _confirmations.GetValueOrDefault(host)))
        {
            _confirmations[host] = confirmation;
            Confirmed(host, confirmation);
        }
    }

    /// <summary>Every chain replays, a transfer that its user saw refused is in no ledger, and one that was accepted is
    /// not forgotten.</summary>
    public void Finish()
    {
        foreach (ClientDisk disk in world.Clients.Select(client => client.Disk))
        {
            ReplayCheck replay = new();
            foreach ((int index, Block block) in disk.Read(0, disk.Blocks).Index())
            {
                replay.Append(block, index, null);
            }
        }

        foreach ((TransferId id, TransferOperation transfer) in world.Users.Transfers)
        {
            if (transfer.Invoked < _beginMs)
            {
                continue;
            }

            if (transfer.Rejected)
            {
                Require(
                    !Faces.Any(face => face.Process!.Ledger.TryFind(id, out _, out _)), transfer.Client,
                    $"reported {id} as refused, and the bank has recorded it");
            }
            else if (transfer is { Accepted: true, Client.Process: { } client })
            {
                bool isHeldAndCanceled = transfer.Held && transfer.Client.Disk.Erased.Contains(id);
                Require(
                    _reported.Contains(id) || client.Ledger.TryFind(id, out _, out _)
                        || client.Pending.Concat(client.Held).Any(kept => kept.Id == id)
                        || isHeldAndCanceled || transfer.Client.Disk.HasForgotten(id),
                    transfer.Client, $"dropped {id}");
            }
        }
    }

    private static void Require(bool holds, SimulatedClient host, string what)
    {
        if (!holds)
        {
            throw new ViolationException("deception", $"client {host.Name} {what}");
        }
    }

    private IEnumerable<Block> WrittenAt(long index) => Faces.SelectMany(face => face.Disk.Read(index, 1));

    // Blocks of two histories can be spliced into a third. Finish checks that the result keeps the rules.
    private bool IsGenuine(long index, Block block) =>
        WrittenAt(index).Any(written => written.Canonical.Span.SequenceEqual(block.Canonical.Span));

    private void Told(SimulatedClient host, ClientEvent told)
    {
        switch (told)
        {
            case ClientEvent.Alarm:
                world.Coverage.Count(Happening.ExposedBank);
                break;
            case ClientEvent.Received received:
                Require(
                    received.Transfers.All(each => host.Process!.Ledger.Find(each.To)!.PublicKey == host.Key), host,
                    "reported another account's income");
                break;
            case ClientEvent.Settled settled:
                Require(IsGenuine(settled.Index, settled.Block), host, "reported a forged outcome");
                _reported.Add(settled.Block.Transfer.Id);
                break;
            case ClientEvent.Held { State: HoldState.PaidElsewhere } when world.Users.MayHavePaidElsewhere(host):
                break;
            case ClientEvent.Held { Transfer.Id: var id }:
                Require(
                    (Faces.Count() > 1 || world.Checks.Recovery.HasForked)
                        && !host.Process!.Ledger.Holds(host.Disk.Anchors[id]),
                    host, $"holds {id}, which belongs to its history");
                break;
            case ClientEvent.Installed { View: var view }:
                Require(
                    WrittenAt(view.Index).OfType<Block.View>().Any(block =>
                        (block.Epoch, block.Key.Token.Clock) == (view.Epoch, view.Clock)
                        && block.Members.SequenceEqual(view.Members.Select(member => member.Id))),
                    host, $"installed {view}, which is in no ledger");
                break;
        }
    }

    private void Confirmed(SimulatedClient host, Testimony confirmation)
    {
        world.Coverage.Count(Happening.Confirmation);

        // The answer to a challenge from before the epilogue may still have been on its way.
        PublicKey witness = host.Process!.Ledger.Find(confirmation.Witness)!.PublicKey;
        bool isFresh = !_nonces.TryGetValue(host, out Hash nonce)
            || _attested.Contains((witness, nonce, confirmation.Hash));
        Require(
            isFresh && confirmation.Witness != host.Process.Id
                && host.Process.Ledger.HashAt(confirmation.Index) == confirmation.Hash,
            host, $"counts a confirmation that client {confirmation.Witness} did not give");
    }
}
