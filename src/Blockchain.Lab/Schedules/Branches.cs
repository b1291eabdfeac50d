namespace Blockchain.Lab.Schedules;

/// <summary>The clients of the snapshot levels, which hold their own cash and send it to each other.</summary>
internal sealed class Branches(Links links)
{
    private const int OpeningPerNumber = 5;

    // A channel can have equal, rising and falling amounts, and client 1 can run out of money.
    private static readonly int[] Amounts = [3, 2, 2, 1, 4];

    private readonly int[] _cash = [.. links.Outgoing.Select((_, place) => OpeningPerNumber * (place + 1))];

    /// <summary>Who can send to whom.</summary>
    public Links Links => links;

    /// <summary>The snapshots that have been started, by id.</summary>
    public List<Cut> Cuts { get; } = [];

    /// <summary>What a client holds now.</summary>
    public int CashOf(int client) => _cash[client - 1];

    /// <summary>What "init" tells a client at these levels.</summary>
    public string InitFields(int client) => $",\"in\":[{string.Join(',', links.In(client))}],"
        + $"\"out\":[{string.Join(',', links.Out(client))}],\"balance\":{CashOf(client)}";

    /// <summary>Whether a client has the link and the cash for its next payment.</summary>
    public bool CanPay(Member who, int to) => links.Has(who.Id, to) && NextAmount(who) <= CashOf(who.Id);

    /// <summary>Takes a client's next payment out of its cash.</summary>
    /// <returns>The amount.</returns>
    public int Withdraw(Member who)
    {
        int amount = NextAmount(who);
        _cash[who.Id - 1] -= amount;
        who.Turns++;
        return amount;
    }

    /// <summary>Adds money that has arrived to a client's cash.</summary>
    public void Deposit(int client, int amount) => _cash[client - 1] += amount;

    private static int NextAmount(Member who) => Amounts[(who.Id - 1 + who.Turns) % Amounts.Length];
}
