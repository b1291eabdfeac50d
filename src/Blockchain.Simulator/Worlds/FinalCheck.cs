using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Simulator.Worlds;

/// <summary>What must hold at the end, when the faults are over and everybody has had time.</summary>
internal static class FinalCheck
{
    /// <summary>Whether everything has come to rest where it should.</summary>
    public static bool IsDone(World world) => Obstacle(world) is null;

    /// <summary>Checks the end.</summary>
    /// <exception cref="ViolationException">Something is unfinished, unequal or out of order.</exception>
    public static void Run(World world)
    {
        if (Obstacle(world) is { } obstacle)
        {
            SimulatedClient? outsider = world.Clients.FirstOrDefault(
                client => client is { Liar: null, Id: > 0, IsSuperseded: false }
                    && client.Process?.Phase != RestingPhase(client));
            throw new ViolationException("progress", $"{obstacle}, long after the last fault")
            {
                Code = outsider is null ? "progress" : "not-member",
                Client = outsider?.Id,
            };
        }

        if (world.Checks.Recovery.IsBehind)
        {
            // No chain has the missing blocks, and the bank has had no reason to write others.
            world.Checks.History.Fork(world.Bank.Disk.Count, world.Schedule.Now);
        }

        CheckTransfers(world);
        world.Checks.Durable.CheckAccounts(world.Bank.Process!.Ledger.Accounts);
        CheckSignatures(world.Bank.Disk);
        HistoryCheck.Check(
            Surviving(world).Select(each => each.Value).Where(one => one.Client.Liar is null),
            world.Users.Reads.Where(read => !world.Checks.History.WasLost(read)));
    }

    /// <summary>What is not yet as it must be in the end, null for nothing.</summary>
    private static string? Obstacle(World world)
    {
        BankProcess? bank = world.Bank.Process;
        if (bank is null || bank.DurableCount != bank.Ledger.Count || bank.Ledger.Count == 0)
        {
            return "the bank has blocks that are not durable";
        }

        if (!bank.IsReady || bank.Policy is not { IsAdmissionOpen: true, Suspended: [] })
        {
            return $"the bank is in the state {bank.Gate}, or still restricted";
        }

        if (world.Checks.Durable.AwaitingRecovery is { } account)
        {
            return FormattableString.Invariant($"account {account} lacks the key that its guardians approved");
        }

        foreach (SimulatedClient client in world.Clients)
        {
            if (client.Liar is null && Obstacle(client, bank) is { } obstacle)
            {
                return FormattableString.Invariant($"client {client.Id} ({client.Name}) {obstacle}");
            }
        }

        return null;
    }

    private static string? Obstacle(SimulatedClient host, BankProcess bank)
    {
        if (host.IsSuperseded || host.Retired)
        {
            return host.Process is null ? null : "still runs with a key that was replaced";
        }

        if (host.Process is not { } client || client.Phase != RestingPhase(host))
        {
            return $"is not {(host.Follows ? "following" : "a member")} but {host.Process?.Phase}";
        }

        if (client.Pending.Count > 0 || client.Queue.Count > 0)
        {
            return $"has {client.Pending.Count} transfers unsettled and {client.Queue.Count} requests in its queue: "
                + string.Join(", ", client.Why().Conditions.Select(one => $"{one.Text}: {one.Holds}, {one.Because}"));
        }

        if (client.Ledger.Count != bank.Ledger.Count || client.Ledger.Head != bank.Ledger.Head)
        {
            return $"has {client.Ledger.Count} blocks settled, the bank {bank.Ledger.Count}";
        }

        return client.Chain.Provisional.Count > 0
            ? $"has {client.Chain.Provisional.Count} blocks that never settle" : null;
    }

    private static IEnumerable<KeyValuePair<TransferId, TransferOperation>> Surviving(World world) =>
        world.Users.Transfers.Where(each => !world.Checks.History.WasLost(each.Key));

    private static ClientPhase RestingPhase(SimulatedClient client) =>
        client.Follows ? ClientPhase.Following : ClientPhase.Member;

    private static void CheckTransfers(World world)
    {
        BankDisk disk = world.Bank.Disk;
        Dictionary<TransferId, long> places = [];
        HashSet<TransferId> copied = [];
        for (int i = 0; i < disk.Count; i++)
        {
            if (disk[i] is not Block.Payment payment)
            {
                continue;
            }

            if (WasAskedFor(world, payment.Transfer))
            {
                places.Add(payment.Transfer.Id, i);
            }
            else if (world.Checks.History.Accounts[payment.Transfer.Signer - 1].Name == world.Liar?.Name)
            {
                copied.Add(payment.Transfer.Id);
            }
            else
            {
                throw new ViolationException("authority", $"nobody asked for block {i}, {Wording.Numbers.Of(payment)}");
            }
        }

        foreach ((TransferId id, TransferOperation operation) in Surviving(world))
        {
            bool there = places.TryGetValue(id, out long index);
            bool forgotten = operation.Batch.Append(id).Any(operation.Client.Disk.HasForgotten);
            bool isGivenUp = operation.Held || operation.Canceled
                || operation.Batch.Append(id).Any(copied.Contains)
                || operation.Batch.Any(world.Checks.History.WasLost);
            if (operation is { Client: { Liar: null, IsSuperseded: false, Retired: false }, Accepted: true }
                && !there && !forgotten && !isGivenUp)
            {
                throw new ViolationException("nothing lost",
                    $"{id} of {operation.Client.Name} was accepted and has no block");
            }

            if (operation.Index is { } told && (!there || told != index))
            {
                throw new ViolationException("nothing lost", $"{id} was settled at block {told} and is not there");
            }

            operation.Index = there ? index : null;
        }
    }

    private static bool WasAskedFor(World world, Transfer transfer)
    {
        var accounts = world.Checks.History.Accounts;
        int[] named = [transfer.From, transfer.To, .. (transfer.Terms as Setting)?.Accounts ?? []];
        return world.Users.Transfers.TryGetValue(transfer.Id, out TransferOperation? asked)
            && (!asked.Rejected || world.Checks.History.WasLost(transfer.Id))
            && asked.Client.Name == accounts[transfer.Signer - 1].Name
            && (asked.From ?? transfer.Signer, asked.To, asked.Amount, asked.Terms)
                == (transfer.From, transfer.To, transfer.Amount, transfer.Terms)
            && named.All(id => asked.Names.ElementAtOrDefault(id - 1) is not { } meant
                || meant == accounts.ElementAtOrDefault(id - 1).Name);
    }

    private static void CheckSignatures(BankDisk disk)
    {
        Dictionary<int, PublicKey> keys = [];
        Hash ledger = disk[0].HashAfter(Hash.Empty);
        for (int i = 0; i < disk.Count; i++)
        {
            if (disk[i] is Block.Open open)
            {
                keys.Add(open.Account, open.PublicKey);
            }
            else if (disk[i] is Block.KeyChange change)
            {
                // The replay has checked the approvals of a key without a signature.
                Hash digest = Block.KeyChange.Digest(ledger, change.Account, change.PublicKey);
                keys[change.Account] = change.Signature == default
                    || SimulatedSignatures.Instance.Verify(keys[change.Account], digest, change.Signature)
                        ? change.PublicKey
                        : throw new ViolationException("authority", $"the old key did not sign block {i}");
            }
            else if (disk[i] is ImportBlock { Terms: var terms } import
                && !SimulatedSignatures.Instance.Verify(keys[terms.Account], terms.Digest(ledger), import.Signature))
            {
                throw new ViolationException("authority", $"the imported account did not sign block {i}");
            }
            else if (disk[i] is Block.Payment { Key.Seq: 0 } first)
            {
                CheckSignature(disk, i, first, keys, ledger);
            }
        }
    }

    private static void CheckSignature(
        BankDisk disk, int start, Block.Payment first, Dictionary<int, PublicKey> keys, Hash ledger)
    {
        Token token = first.Key.Token;
        List<Transfer> transfers = [];
        for (int i = start; i < disk.Count && disk[i] is Block.Payment payment && payment.Key.Token == token; i++)
        {
            transfers.Add(payment.Transfer);
        }

        Hash digest = SignedRequest.Digest(ledger, first.Epoch, token, transfers);
        if (!SimulatedSignatures.Instance.Verify(keys[token.Client], digest, first.Owner!.Value.Signature))
        {
            throw new ViolationException("authority",
                $"the request at block {start} is not signed by client {token.Client}");
        }
    }
}
