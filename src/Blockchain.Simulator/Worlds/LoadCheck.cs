using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Bank;

namespace Blockchain.Simulator.Worlds;

/// <summary>Progress under load: the operator books an endless list of deposits while every user pays, and each of them
/// must complete a few payments.</summary>
internal sealed class LoadCheck(World world)
{
    public const int TimeoutMs = 120_000;

    private const int Payments = 2;
    private const int PollMs = 10;

    private readonly Dictionary<SimulatedClient, int> _submitted = world.Clients
        .Where(client => client is { Process.Ledger.Accounts.Count: > 1, IsSuperseded: false })
        .ToDictionary(client => client, _ => 0);

    private ulong _deposits;

    public bool IsDone => !Unfinished.Any();

    private IEnumerable<SimulatedClient> Unfinished =>
        _submitted.Keys.Where(client => _submitted[client] < Payments || client.Process?.Pending.Count != 0);

    public void Begin() => world.Schedule.After(PollMs, () =>
    {
        if (IsDone)
        {
            return;
        }

        BankProcess bank = world.Bank.Process!;
        if (bank.IsOrderDue && bank.Ledger.Accounts.FirstOrDefault(account => !account.IsClosed) is { } payee)
        {
            world.Bank.BookDeposits([NextDeposit(payee), NextDeposit(payee)]);
        }

        foreach (SimulatedClient client in Unfinished.Where(one => one.Process?.Pending.Count == 0).ToArray())
        {
            _submitted[client]++;
            world.Users.Pay(client, client.Id == 1 ? 2 : 1, new Money(1));
        }

        Begin();
    });

    public void Finish()
    {
        if (Unfinished.FirstOrDefault() is { } starved)
        {
            throw new ViolationException("progress", $"{starved.Name} cannot pay while a list of deposits is booked");
        }

        world.Coverage.Count(Happening.PaymentUnderLoad, _submitted.Count * Payments);
    }

    private OperatorOrder.Deposit NextDeposit(Account payee) =>
        new(payee.Id, new Money(1), new TransferId(new UInt128(2, ++_deposits)), string.Empty, string.Empty);
}
