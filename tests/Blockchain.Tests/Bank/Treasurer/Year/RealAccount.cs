using System.Globalization;
using Blockchain.Bank.Treasurer.Downloads;
using Blockchain.Bank.Treasurer.Sheets;

namespace Blockchain.Tests.Bank.Treasurer.Year;

/// <summary>A movement of the group's real money.</summary>
/// <param name="Shares">Whose money comes in or goes out; none for cash that is only taken to the bank.</param>
internal sealed record Movement(DateOnly Date, string Payer, decimal Amount, string Memo, params Share[] Shares)
{
    /// <summary>It is in no download.</summary>
    public bool IsCash { get; init; }

    /// <summary>For the two days before its date, downloads show it as pending.</summary>
    public bool WasPending { get; init; }

    /// <summary>What somebody has booked for it by hand, with which date.</summary>
    public (Share Share, DateOnly Date)[] ByHand { get; init; } = [];

    public Movement? Returns { get; init; }

    public bool IsLike(Movement other) =>
        (Date, Amount) == (other.Date, other.Amount) && Shares.SequenceEqual(other.Shares);
}

/// <summary>A download, and the movement on each of its lines.</summary>
internal sealed record Statement(string Csv, ColumnChoices Columns, Dictionary<int, Movement> Lines);

/// <summary>A year of a group's real-world account and cash.</summary>
internal sealed class RealAccount
{
    public const string Family = "XX99";

    public static readonly string[] Members = ["ann", "bob", "cy"];
    public static readonly DateOnly Start = new(2025, 1, 1);

    private readonly Random _random;

    public RealAccount(Random random)
    {
        _random = random;
        Movements = [.. Enumerable.Range(0, 110).SelectMany(_ => Draw()).OrderBy(each => each.Date)];
    }

    public Movement[] Movements { get; }

    public static string PayerOf(string member) => $"XX1{Array.IndexOf(Members, member)}";

    public decimal MoneyOn(DateOnly day) =>
        Movements.Where(each => each.Date <= day && each.Shares is not []).Sum(each => each.Amount);

    public decimal BalanceOf(string account) => Movements.Sum(
        each => Math.Sign(each.Amount) * each.Shares.Where(share => share.Account == account).Sum(one => one.Amount));

    public Statement Download(DateOnly from, DateOnly to)
    {
        (Movement Row, DateOnly Date, bool IsPending)[] rows =
        [
            .. from each in Movements
               let isPending = each.WasPending && each.Date > to
               let date = isPending ? each.Date.AddDays(-2) : each.Date
               where !each.IsCash && date >= @from && date <= to
               select (each, date, isPending),
        ];
        int layout = _random.Next(3);
        rows = layout == 1 ? [.. Enumerable.Reverse(rows)] : rows;
        (string head, ColumnChoices columns) = layout switch
        {
            0 => ("Date,IBAN,Amount,Memo,Status\n", Columns("to=IBAN") with { Where = ["Status=Booked"] }),
            1 => ("Tag;Konto;Haben;Soll;Text;Info\n",
                Columns("to=Konto", "amount=Haben", "date=Tag", "memo=Text") with
                {
                    Outgoing = "Soll",
                    Where = ["Info=gebucht"],
                }),
            _ => ("Rekening\t12\n\nDatum\tTegen\tBedrag\tAf Bij\tStand\n",
                Columns("to=Tegen", "amount=Bedrag", "date=Datum") with
                {
                    Credit = new("Af Bij", "Bij"),
                    Where = ["Stand=geboekt"],
                }),
        };
        int first = head.Count('\n') + 1;
        return new(
            head + string.Concat(rows.Select(row => Write(layout, row.Row, row.Date, row.IsPending) + '\n')), columns,
            rows.Index().Where(each => !each.Item.IsPending).ToDictionary(e => first + e.Index, e => e.Item.Row));

        static ColumnChoices Columns(params string[] roles) => ColumnChoices.None with { Columns = roles };
    }

    private static string Write(int layout, Movement row, DateOnly date, bool isPending)
    {
        string plain = Math.Abs(row.Amount).ToString("0.00", CultureInfo.InvariantCulture);
        string comma = plain.Replace('.', ','), spaced = row.Payer.Replace("XX", "xx ");
        return layout switch
        {
            0 => $"{date:O},{row.Payer},{(row.Amount < 0 ? "-" : "")}{plain},{row.Memo},"
                + (isPending ? "Pending" : "Booked"),
            1 => $"{date:dd'.'MM'.'yyyy};{spaced};{(row.Amount < 0 ? $";{comma}" : $"{comma};")};{row.Memo};"
                + (isPending ? "vorgemerkt" : "gebucht"),
            _ => $"{date:yyyyMMdd}\t{row.Payer}\t{comma}\t{(row.Amount < 0 ? "Af" : "Bij")}\t"
                + (isPending ? "gereserveerd" : "geboekt"),
        };
    }

    // Few dates, amounts and memos, so that many movements look alike.
    private Movement[] Draw()
    {
        DateOnly date = Start.AddDays(7 * _random.Next(1, 48));
        (string member, string other) = (Pick(Members), Pick(Members));
        decimal amount = Pick([20.00m, 20.00m, 40.00m]);
        Share whole = new(member, amount), half = new(member, amount / 2), rest = new(other, amount / 2);
        Movement paid = new(date, PayerOf(member), amount, Pick(["dues", "dues", "seeds", ""]), whole);
        Share[] split = member == other ? [whole] : [half, rest];
        Movement payout = new(date, "Town Hall", -amount, "rent", new Share("club", amount));
        return _random.Next(16) switch
        {
            0 => [paid with { IsCash = true, ByHand = [(whole, date)] }],
            1 => [paid with { ByHand = [(whole, date.AddDays(_random.Next(-3, 1)))] }],
            2 => [paid with { ByHand = [(whole with { Amount = Pick([amount - 4, amount * 10]) }, date)] }],
            3 => [paid with { Shares = split, ByHand = [.. split.Select(share => (share, date))] }],
            4 => [paid with { Payer = PayerOf(other), ByHand = [(whole, date)] }],
            5 or 6 => [paid with { Payer = Family, Shares = Pick([split, [whole]]) }],
            7 => [paid with { WasPending = true }],
            8 => [paid, new(date.AddDays(_random.Next(1, 20)), paid.Payer, -amount, "back", whole) { Returns = paid }],
            9 => [payout],
            10 => [payout with { Payer = "", Amount = -0.35m, Memo = "fee", Shares = [new("club", 0.35m)] }],
            11 => [payout with { Payer = paid.Payer, Memo = "payout", Shares = [whole], ByHand = [(whole, date)] }],
            12 => [paid with { Payer = "", Memo = "cash box", Shares = [] }],
            _ => [paid],
        };
    }

    private T Pick<T>(T[] choices) => choices[_random.Next(choices.Length)];
}
