using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;

namespace Blockchain.Simulator.Worlds;

/// <summary>
/// The people at the clients: they pay, also nobody, too much and hundreds at once, look at balances, and remember
/// exactly what they were told and when.
/// </summary>
public sealed class Users(World world)
{
    private const int MaxTransfers = 400;
    private readonly Dictionary<TransferId, TransferOperation> _transfers = [];
    private readonly List<ReadOperation> _reads = [];
    private readonly Dictionary<SimulatedClient, List<(int To, Money Amount, string Key)>> _keyed = [];

    // Of its own, so that whether somebody repeats a payment changes nothing else in a world.
    private readonly Prng _habits = new(world.Random.Peek());
    private readonly int _gapMs = world.Random.PerMille(200)
        ? world.Random.Between(3, 40)
        : world.Random.Between(40, 900);
    private readonly int _burstPerMille = world.Random.PerMille(300) ? world.Random.Between(5, 60) : 0;
    private IReadOnlyList<int> _members = [];
    private bool _home;

    /// <summary>Every transfer asked for.</summary>
    public IReadOnlyDictionary<TransferId, TransferOperation> Transfers => _transfers;

    /// <summary>Every balance seen.</summary>
    public IReadOnlyList<ReadOperation> Reads => _reads;

    /// <summary>A user sits down at a client.</summary>
    public void Begin(SimulatedClient client) => world.Schedule.After(world.Random.Between(1, _gapMs), () =>
    {
        if (!_home && world.Player is null)
        {
            Act(client);
            Begin(client);
        }
    });

    /// <summary>Nobody asks for anything any more.</summary>
    public void GoHome() => _home = true;

    /// <summary>What a client tells its user.</summary>
    public void Told(SimulatedClient client, ClientEvent told)
    {
        switch (told)
        {
            case ClientEvent.Accepted accepted:
                Find(client, accepted.Transfer.Id).Accepted = true;
                world.Coverage.Count(Happening.AcceptedTransfer);
                break;
            case ClientEvent.Rejected rejected:
                Find(client, rejected.Id).Rejected = true;
                world.Coverage.Count(Happening.RejectedTransfer);
                break;
            case ClientEvent.Held held:
                Find(client, held.Transfer.Id).Held = true;
                world.Maintenance.OnHeld(client, held);
                break;
            case ClientEvent.Alarm or ClientEvent.JoinRefused { Reason: JoinRefusal.Forked }:
                world.Maintenance.OnAlarm(client);
                break;
            case ClientEvent.JoinRefused refused:
                world.Coverage.Count(Happening.RefusedOldKey, refused.Reason == JoinRefusal.InvalidKey ? 1 : 0);
                client.Retired |= world.Operator.Revoked.Contains(client.Name);
                world.Maintenance.OnRefused(client);
                break;
            case ClientEvent.Settled settled when !world.Checks.IsBankDishonest:
                Settled(client, settled);
                break;
        }
    }

    /// <summary>The bank has made a view: whoever is missing without a goodbye was evicted.</summary>
    public void ViewMade(ViewInfo view)
    {
        foreach (int member in _members)
        {
            if (view.Members.All(one => one.Id != member) && world.FindClient(member) is { Leaving: false } gone)
            {
                world.Coverage.Count(gone.Follows && gone.Process?.Pending.Count == 0
                    ? Happening.Retirement
                    : Happening.Eviction);
            }
        }

        _members = [.. view.Members.Select(one => one.Id)];
    }

    /// <summary>Whether a client's account has a payment that this life of the client was not asked for.</summary>
    public bool MayHavePaidElsewhere(SimulatedClient client) => _transfers.Any(each =>
        each.Value.Client.Name == client.Name
            && (each.Value.Client != client || each.Value.Invoked <= client.StartedMs)
            && client.Process!.Ledger.TryFind(each.Key, out _, out _));

    /// <summary>A user pays what a script says.</summary>
    public void Pay(SimulatedClient client, int to, Money amount) =>
        Pay(client, new TransferId((UInt128)(_transfers.Count + 1)), to, amount);

    /// <summary>A user submits transfers with terms.</summary>
    public void Submit(SimulatedClient client, ClientInput.Submit[] rows)
    {
        foreach (ClientInput.Submit row in rows)
        {
            _transfers.Add(row.Id, new TransferOperation(client, row.To, row.Amount, world.Schedule.Now)
            {
                Names = NamesAt(client),
                From = row.From,
                Terms = row.Terms,
                Batch = [.. rows.Select(each => each.Id)],
            });
        }

        client.Step(new ClientInput.SubmitAll(rows));
    }

    /// <summary>A user cancels a transfer, and with it every pending attempt under the same key.</summary>
    public void Cancel(SimulatedClient client, TransferId id)
    {
        TransferId[] before = [.. client.Process?.Pending.Select(transfer => transfer.Id) ?? []];
        client.Step(new ClientInput.Cancel(id));
        foreach (TransferId canceled in before.Except(client.Process?.Pending.Select(each => each.Id) ?? before))
        {
            _transfers[canceled].Canceled = true;
        }
    }

    /// <summary>A user asks the bank what the own account has, and looks into the own copy.</summary>
    public void Read(SimulatedClient client)
    {
        client.Step(new ClientInput.LocalEvent());
        world.Network.Call(
            client.Place,
            0,
            answer =>
            {
                BankProcess? bank = world.Bank.FaceOf(client.Id).Process;
                Money? balance = bank?.DurableBalance(client.Id);
                answer(() => world.Say(client.Id, $"asks the bank: {balance}. Its own copy says "
                    + $"{client.Process?.Ledger.Find(client.Id)?.Balance}."));
                return bank is not null;
            },
            () => world.Say(client.Id, "asks the bank, and hears no answer."));
    }

    private static string[] NamesAt(SimulatedClient client) =>
        [.. client.Process?.Ledger.Accounts.Select(account => account.Name) ?? []];

    private void Act(SimulatedClient client)
    {
        if (client.Process is null || client.Paused || client.Leaving)
        {
            return;
        }

        if (world.Random.PerMille(150) || world.Followers.OnlyReads(client.Place))
        {
            ReadBalance(client);
            return;
        }

        int count = world.Random.PerMille(_burstPerMille) ? world.Random.Between(20, 200) : 1;
        for (int i = 0; i < count && _transfers.Count < MaxTransfers && client.Process is not null; i++)
        {
            Pay(client);
        }
    }

    private void Pay(SimulatedClient client)
    {
        Prng random = world.Random;
        TransferId id = new(
            ((UInt128)(ulong)world.UnixMs << 80) | ((UInt128)random.Bits() << 16) | (UInt128)_transfers.Count);
        int to = random.PerMille(30) ? random.Between(0, 99) : random.Between(1, world.Clients.Count);
        long deposit = Math.Max(1, world.Deposit.Minor);
        long amount = random.Between(0, 19) switch
        {
            0 => random.Between(deposit, 4 * deposit),
            1 => deposit,
            2 => random.Between(-1, 0),
            _ => random.Between(1, Math.Max(1, deposit / 3)),
        };
        (to, Money money, string key) = MaybeAgain(client, to, new Money(amount));
        Pay(client, id, to, money, key);
        if (client.Follows && _habits.PerMille(150))
        {
            client.AfterInThisLife(_habits.Between(0, 300), () => ChangeMind(client, id));
        }
    }

    /// <summary>Cancels a transfer at any stage, or turns a trace on or off in the middle of a round.</summary>
    private void ChangeMind(SimulatedClient client, TransferId id)
    {
        if (_habits.PerMille(200))
        {
            client.Step(new ClientInput.StrictTurns(IsOn: _habits.PerMille(300)));
        }
        else if (client is { Paused: false, Process: { } process } && process.CanCancel(id))
        {
            world.Coverage.Count(Happening.Cancellation);
            Cancel(client, id);
        }
    }

    /// <summary>Many name their payments, and ask again for what they are not sure to have paid.</summary>
    private (int To, Money Amount, string Key) MaybeAgain(SimulatedClient client, int to, Money amount)
    {
        const int Named = 300;
        if (!_habits.PerMille(Named))
        {
            return (to, amount, string.Empty);
        }

        List<(int To, Money Amount, string Key)> earlier =
            _keyed.TryGetValue(client, out List<(int, Money, string)>? known) ? known : _keyed[client] = [];
        if (earlier.Count > 0 && _habits.PerMille(500))
        {
            return _habits.Pick(earlier);
        }

        earlier.Add((to, amount, $"payment {earlier.Count}"));
        return earlier[^1];
    }

    private void Pay(SimulatedClient client, TransferId id, int to, Money amount, string paymentKey = "")
    {
        long now = world.Schedule.Now;
        _transfers.Add(id, new TransferOperation(client, to, amount, now) { Names = NamesAt(client) });
        client.Step(new ClientInput.Submit(id, to, amount, string.Empty, world.UnixMs, paymentKey)
        {
            // The second client stands for a prompt.
            IsStoredFirst = client.Place == 2 && paymentKey is "" && world.Options.Script is null,
        });
    }

    private void ReadBalance(SimulatedClient client)
    {
        client.Step(new ClientInput.LocalEvent());
        int account = world.Random.Between(1, world.Clients.Count);
        long invoked = world.Schedule.Now;
        world.Network.Call(
            client.Place,
            0,
            answer =>
            {
                SimulatedBank bank = world.Bank;
                if (bank.Process is not { } process || bank.Paused || process.IsOutdated)
                {
                    return false;
                }

                long blocks = process.DurableCount;
                bool isOrdered = world.Checks.BalanceRead(account, process.DurableBalance(account)?.Minor, blocks);
                answer(() => Seen(new ReadOperation(invoked, world.Schedule.Now, blocks), isOrdered));
                return true;
            },
            () => { });
    }

    private void Seen(ReadOperation read, bool isOrdered)
    {
        if (isOrdered)
        {
            _reads.Add(read);
        }

        world.Coverage.Count(Happening.BalanceRead);
    }

    private void Settled(SimulatedClient client, ClientEvent.Settled settled)
    {
        TransferOperation operation = Find(client, settled.Block.Transfer.Id);
        if (world.Checks.History.WasLost(settled.Block.Transfer.Id))
        {
            return;
        }

        operation.Rejected &= !(client.Disk.Revived.Contains(settled.Block.Transfer.Id)
            && world.Plan.Chosen.HasFlag(Fault.LyingFlush));
        bool agreed = world.Bank.FaceOf(client.Id) != world.Bank
            || world.Checks.History.IsCurrent(settled.Index, settled.Hash);
        if (!agreed || operation.Rejected || (operation.Index is { } index && index != settled.Index))
        {
            throw new ViolationException(
                "settled", $"client {client.Id} was told of {settled.Block.Transfer.Id} at block {settled.Index}, "
                + "which is not durable there, was refused before or stands elsewhere");
        }

        world.Coverage.Count(
            Happening.RepeatedPayment, settled.Block.Outcome == Outcome.AlreadyPaid ? 1 : 0);
        world.Coverage.Count(
            Happening.PaymentAfterRecovery, client.IsRecovered && settled.Block.Outcome == Outcome.Success ? 1 : 0);
        operation.Index = settled.Index;
        operation.Returned ??= world.Schedule.Now;
    }

    private TransferOperation Find(SimulatedClient client, TransferId id) =>
        _transfers.TryGetValue(id, out TransferOperation? operation) && operation.Client == client
            ? operation
            : throw new ViolationException("events",
                $"client {client.Id} speaks of {id}, which its user never asked for");
}
