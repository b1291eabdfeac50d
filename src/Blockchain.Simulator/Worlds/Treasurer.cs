using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Simulator.Worlds;

/// <summary>Generates the operations of formats 3 and 4, valid and invalid, and retries keyed ones under new ids.
/// </summary>
internal sealed class Treasurer(World world)
{
    private const int MaxTransfers = 400;
    private readonly List<OperatorOrder.Deposit> _deposits = [];
    private readonly List<(SimulatedClient Client, ClientInput.Submit[] Rows)> _keyed = [];
    private ulong _ids;

    private Prng Random => world.Random;

    private bool IsUpgraded => world.Bank.Process?.Ledger.Format == Block.NewestFormat;

    /// <summary>Starts the operator and the owners; both stop when the faults do.</summary>
    public void Begin()
    {
        Repeat(Order, maxGapMs: 1_800);
        Repeat(() => Submit(Draw), maxGapMs: 400);
        if (Random.PerMille(750))
        {
            world.Schedule.After(Random.Between(0, 2_500), BeginMandates);
        }
    }

    private void BeginMandates()
    {
        MandateOrders orders = new(world, _deposits, Amount);
        Repeat(Order, maxGapMs: 1_800);
        Repeat(Import, maxGapMs: 7_000);
        Repeat(world.Succession.Reinvite, maxGapMs: 3_000);
        Repeat(world.Succession.LoseKey, maxGapMs: 2_500);
        Repeat(() => Submit(client => Draw(client, orders)), maxGapMs: 100);

        void Import()
        {
            if (IsUpgraded)
            {
                world.Succession.Import(orders, Amount);
            }
        }
    }

    private void Repeat(Action action, int maxGapMs) => world.Schedule.After(Random.Between(1, maxGapMs), () =>
    {
        if (!world.Plan.Over)
        {
            action();
            Repeat(action, maxGapMs);
        }
    });

    private void Order()
    {
        int account = Random.Between(1, world.Clients.Count + 1);
        OperatorOrder order = Random.Between(1, 9) switch
        {
            1 or 2 => new OperatorOrder.Close(account),
            3 or 4 => new OperatorOrder.Limit(account, Random.PerMille(300) ? Money.Zero : Amount()),
            5 or 6 when _deposits.Count > 0 => Random.Pick(_deposits) with { Id = NextId() },
            _ => new OperatorOrder.Deposit(account, Amount(), NextId(), "cash", $"slip {_ids}")
            {
                ValueDate = IsUpgraded && Random.PerMille(500) ? new DateOnly(2023, 11, 1) : null,
            },
        };
        if (order is OperatorOrder.Deposit deposit)
        {
            _deposits.Add(deposit);
            if (Random.PerMille(300))
            {
                world.Bank.BookDeposits([deposit, deposit with { Id = NextId(), Key = "" }, Random.Pick(_deposits)]);
                return;
            }
        }

        world.Bank.Book(order);
    }

    private void Submit(Func<ClientProcess, ClientInput.Submit[]> draw)
    {
        (SimulatedClient client, ClientInput.Submit[] rows) =
            _keyed.Count > 0 && Random.PerMille(250) ? Random.Pick(_keyed) : (Random.Pick(world.Clients), []);

        // An account's idempotency keys outlive its machine.
        client = Random.PerMille(800) ? world.Clients.Last(one => one.Name == client.Name) : client;
        if (client.Process is not { } process || client.Paused || client.Leaving || _ids > MaxTransfers)
        {
            return;
        }

        rows = rows.Length > 0 ? [.. rows.Select(row => row with { Id = NextId() })] : draw(process);
        if (rows.Length == 0)
        {
            return;
        }

        if (rows[0].PaymentKey.Length > 0)
        {
            _keyed.Add((client, rows));
        }

        TransferTerms.Atomic batch = new(rows[0].Id, rows.Length);
        world.Users.Submit(client, [.. rows.Select(row => row with { Terms = row.Terms ?? batch })]);
    }

    private ClientInput.Submit[] Draw(ClientProcess client, MandateOrders orders) =>
        client.Ledger.Find(client.Id) is { } own
        && (client.Ledger.Format >= Block.MandateFormat || Random.PerMille(100))
            ? [.. orders.Draw(client.Ledger, own).Select(row => row with
            {
                Id = NextId(),
                UnixMs = world.Schedule.Now,
                PaymentKey = row.PaymentKey is "" && Random.PerMille(row.Terms is TransferTerms.Collection ? 800 : 400)
                    ? $"mandate {(Random.PerMille(100) ? 0 : _ids)}"
                    : row.PaymentKey,
            })]
            : [];

    /// <summary>A withdrawal, a refund, or the rows of a batch without their terms.</summary>
    private ClientInput.Submit[] Draw(ClientProcess client)
    {
        bool isKeyed = Random.PerMille(700);
        var received = world.Users.Transfers.Where(each => each.Value.To == client.Id).Take(6).ToArray();
        switch (Random.Between(0, 2))
        {
            case 0:
                Money amount = Random.PerMille(200) ? client.Ledger.Find(client.Id)?.Balance ?? Amount() : Amount();
                return [Row(Limits.Bank, amount) with { Terms = new TransferTerms.Withdrawal() }];
            case 1 when received.Length > 0:
                (TransferId id, TransferOperation original) = Random.Pick(received);
                int payee = Random.PerMille(900) ? original.Client.Id : Other();
                Money part = new(original.Amount.Minor / Random.Between(1, 3));
                return [Row(payee, part) with { Terms = new TransferTerms.Refund(id) }];
            default:
                return [.. Enumerable.Range(0, Random.Between(1, 6)).Select(_ => Row(Other(), Amount()))];
        }

        int Other() => 1 + ((client.Id + Random.Between(0, 1)) % world.Clients.Count);

        ClientInput.Submit Row(int to, Money money) => new(
            NextId(), to, money, string.Empty, world.Schedule.Now,
            isKeyed ? $"order {(Random.PerMille(50) ? _ids - 1 : _ids)}" : string.Empty);
    }

    private Money Amount() => new(Random.Between(1, Math.Max(30, world.Deposit.Minor / 3)));

    private TransferId NextId() => new(new UInt128(1, ++_ids));
}
