using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Simulator.Worlds;

/// <summary>Generates the operations of format 3, valid and invalid, and retries keyed ones under new ids.</summary>
internal sealed class Treasurer(World world)
{
    private const int MaxTransfers = 150;
    private readonly List<OperatorOrder.Deposit> _deposits = [];
    private readonly List<(SimulatedClient Client, ClientInput.Submit[] Rows)> _keyed = [];
    private ulong _ids;

    private Prng Random => world.Random;

    /// <summary>Starts the operator and the owners; both stop when the faults do.</summary>
    public void Begin()
    {
        Repeat(Order, maxGapMs: 1_800);
        Repeat(Submit, maxGapMs: 400);
    }

    /// <summary>Counts the operation in a block for the coverage report.</summary>
    public static void Count(Block block, Coverage coverage)
    {
        Happening? happening = block switch
        {
            OperatorBlock { Order: OperatorOrder.Deposit } => Happening.Deposit,
            OperatorBlock { Order: OperatorOrder.Limit } => Happening.CreditLimit,
            OperatorBlock { Order: OperatorOrder.Close } => Happening.ClosedAccount,
            Block.Payment payment => (payment.Outcome, payment.Transfer.Terms) switch
            {
                (Outcome.Success, TransferTerms.Withdrawal) => Happening.Withdrawal,
                (Outcome.Success, TransferTerms.Refund) => Happening.Refund,
                (Outcome.Success, TransferTerms.Atomic) => Happening.AtomicSuccess,
                (Outcome.BatchAborted, _) => Happening.AtomicAbort,
                (Outcome.RefundExceeded, _) => Happening.ExcessRefund,
                (Outcome.AlreadyPaid, not null) => Happening.RepeatedOperation,
                _ => null,
            },
            _ => null,
        };
        if (happening is not null)
        {
            coverage.Count(happening.Value);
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
        OperatorOrder? order = Random.Between(0, 9) switch
        {
            0 => null,
            1 or 2 => new OperatorOrder.Close(account),
            3 or 4 => new OperatorOrder.Limit(account, Random.PerMille(300) ? Money.Zero : Amount()),
            5 or 6 when _deposits.Count > 0 => Random.Pick(_deposits) with { Id = NextId() },
            _ => new OperatorOrder.Deposit(account, Amount(), NextId(), "cash", $"slip {_ids}"),
        };
        if (order is OperatorOrder.Deposit deposit)
        {
            _deposits.Add(deposit);
        }

        world.Bank.Book(order);
    }

    private void Submit()
    {
        (SimulatedClient client, ClientInput.Submit[] rows) =
            _keyed.Count > 0 && Random.PerMille(250) ? Random.Pick(_keyed) : (Random.Pick(world.Clients), []);
        if (client.Process is not { } process || client.Paused || client.Leaving || _ids > MaxTransfers)
        {
            return;
        }

        rows = rows.Length > 0 ? [.. rows.Select(row => row with { Id = NextId() })] : Draw(process);
        if (rows[0].PaymentKey.Length > 0)
        {
            _keyed.Add((client, rows));
        }

        TransferTerms.Atomic batch = new(rows[0].Id, rows.Length);
        world.Users.Submit(client, [.. rows.Select(row => row with { Terms = row.Terms ?? batch })]);
    }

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
