using Blockchain.Core.Ledger;
using Blockchain.IntegrationTests.Model;
using Outcome = Blockchain.IntegrationTests.Model.Outcome;

namespace Blockchain.Tests.Client.Copies;

/// <summary>Adds the manual's table "After a payment by hand" to the models of the books.</summary>
internal sealed class ClubModel
{
    public static readonly string[] Names = [Books.Outside, "club", "ann", "bob", "cy"];

    private readonly IntegrationTests.Model.Mandates _mandates;
    private readonly Dictionary<string, (int Payer, List<decimal> SentSince)> _unpaid = [];

    public ClubModel() => _mandates = new(Books);

    public Books Books { get; } = new(Names.Skip(1), 10);

    public bool IsRetry(Transfer transfer) => _unpaid.ContainsKey(transfer.PaymentKey);

    /// <summary>Whether a request's own checks must keep this transfer from being paid.</summary>
    public bool Forbids(Transfer transfer, Request request)
    {
        (string key, decimal amount) = (transfer.PaymentKey, transfer.Amount.Minor / 100m);
        if (!_unpaid.TryGetValue(key, out var row))
        {
            return request.IsFile && Books.Paid.Exists(paid => paid.Key != key && paid.Key.TrimStart('0') == key);
        }

        if (request.IsStrict)
        {
            return row.SentSince.Count > 0;
        }

        return request.IsList ? !request.Overrides && row.SentSince.Sum() >= amount : row.SentSince.Contains(amount);
    }

    /// <returns>Whether it succeeds.</returns>
    public bool Apply(Transfer transfer)
    {
        (string from, string to) = (Names[transfer.From], Names[transfer.To]);
        (string key, decimal amount) = (transfer.PaymentKey, transfer.Amount.Minor / 100m);
        switch (transfer.Terms)
        {
            case Setting.Allow allow:
                _mandates.Allow(from, Names[allow.Collector], allow.Amount.Minor / 100m);
                return true;
            case Setting.EndClaim:
                return _unpaid.Remove(key);
            case Setting:
                return true;
            case TransferTerms.Collection when _mandates.Collect(from, to, amount):
                _unpaid.Remove(key);
                return true;
            case TransferTerms.Collection:
                _unpaid.TryAdd(key, (transfer.From, []));
                return false;
        }

        bool isPaid = Books.Apply(new Order(from, to, amount, key == "" ? $"{transfer.Id}" : key)) is [Outcome.Paid];
        foreach (var row in _unpaid.Values.Where(row => isPaid && to == "club" && row.Payer == transfer.From))
        {
            row.SentSince.Add(amount);
        }

        return isPaid;
    }
}
