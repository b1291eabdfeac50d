namespace Blockchain.IntegrationTests.Releases.Differences;

/// <summary>Generates lists whose unused columns are harmless, or clearly change what the rows mean.</summary>
internal sealed class ListInputs(Random random)
{
    // Each is a heading and its values.
    private static readonly string[][] Harmless =
    [
        ["email", "a@example.org", "b@example.org"], ["team", "red", "green", "blue"], ["size", "S", "M", "L"],
        ["status", "active", "honorary"], ["type", "adult", "child"], ["direction", "north", "south"],
        ["unit", "1A", "2B"], ["currency", "EUR"], ["year", "2025", "2026"], ["note", "", "late"],
        ["method", "cash", "card"], ["state", "IN", "OH"], ["member", "yes", "no"], ["hours", "1.50", "12.00"],
    ];

    private static readonly string[][] Lookalikes =
    [
        ["grade", "C", "D"], ["surname", "Pence"], ["initials", "CR", "DR"], ["house", "S", "H"],
        ["rhesus", "+", "-"], ["course", "CAD", "PHP"], ["seating", "in", "out"], ["unit", "C", "D"],
        ["status", "approved"], ["status", "pending"], ["status", "unpaid", "overdue"], ["type", "expense"],
        ["amount last year", "10.00", "12.00"], ["name", "Ann Lee", "Bo Marsh"], ["credit", "3", "4"],
    ];

    private static readonly string[] Reported =
    [
        "Cash or Check|Cash|Check", "Receipt Y/N|Y|N", "Junior/Senior|Junior|Senior", "sign-up form|sent",
        "member status|new|returned", "card type|debit", "type|Cash|Debit", "direction|N|S", "status|active|pending",
    ];

    private int _count;

    public IEnumerable<Input> All() => ForClient(InputKind.PayList).Concat(ForClient(InputKind.CollectList))
        .Concat(Deposits()).Concat(Imports()).Concat(Ambiguous()).Concat(Ordinary()).Select(sheet => sheet.Save());

    // A canceled membership reads like a canceled order, and two namesakes like one person listed twice.
    private Sheet[] Ambiguous() =>
    [
        New(InputKind.PayList).With("status", "active", "canceled").Doubtful(),
        New(InputKind.Import).With("display name", "Ann Lee").Doubtful(),
    ];

    // In deposits, any unused column may hold the direction or the date.
    private IEnumerable<Sheet> Ordinary() =>
        from line in OrdinaryText.Columns.Concat(Reported)
        let column = line.Split('|')
        from kind in (InputKind[])[InputKind.PayList, InputKind.DepositList, InputKind.Import]
        select kind == InputKind.DepositList ? New(kind, column).Doubtful() : New(kind, column);

    private Sheet[] ForClient(InputKind kind) =>
    [
        .. Harmless.Concat(Lookalikes).Select(column => New(kind, column)),
        .. Notation.All.Select(notation => New(kind).Written(notation)),
        New(kind, random.GetItems(Harmless, 4)),
        New(kind).With("currency", "EGP").Written(new Notation("£0.00")),
        New(kind).With("type", "Debit"),
        New(kind).Times(1, 0).Written(new Notation("0.00")),
        .. Misleading(kind),
    ];

    private Sheet[] Misleading(InputKind kind) =>
    [
        New(kind).With("booking", "Credit", "Debit").Times(1, 0).Doubtful(),
        New(kind).With("direction", "in", "out").Times(1, 0).Doubtful(),
        New(kind).With("status", "Completed", "Denied").Times(1, 0).Doubtful(),
        New(kind).With("currency", "EUR", "USD").Times(0).Doubtful(),
        New(kind).With("unit", "cents").Times(0.01m).Doubtful(),
        New(kind).Times(1, -1).Written(new Notation("0.00")).Doubtful(),
    ];

    private Sheet[] Deposits()
    {
        const InputKind Kind = InputKind.DepositList;
        return
        [
            .. Notation.All.Select(notation => New(Kind).Written(notation)),
            New(Kind, Harmless).Doubtful(),
            New(Kind).With("grade", "C", "D").Doubtful(),
            New(Kind).With("status", "Completed").With("type", "Credit").With("Af Bij", "Bij"),
            New(Kind).With("date", "2026-04-03", "19.4.2026").Dated("2026-04-03", "2026-04-19"),
            New(Kind).With("date", "03/04/2026", "19/04/2026").Dated("2026-04-03", "2026-04-19"),
            New(Kind).With("date", "04/20/2026", "19/04/2026").Dated("2026-04-20", "2026-04-19"),
            New(Kind).With("date", "0026-06-26").Dated("2026-06-26").Doubtful(),
            New(Kind).With("Af Bij", "Bij", "Af").Times(1, 0).Doubtful(),
            .. Misleading(Kind),
        ];
    }

    private Sheet[] Imports()
    {
        const InputKind Kind = InputKind.Import;
        return
        [
            New(Kind, Harmless),
            New(Kind).With("grade", "C", "D").With("surname", "Pence"),
            New(Kind).With("status", "active", "pending"),
            New(Kind).With("Dr/Cr", "Cr"),
            New(Kind).Times(1, -1).Written(new Notation("0.00;(0.00)")).With("limit", "200.00"),
            New(Kind).WithAmountsUnder("opening balance"),
            New(Kind).WithAmountsUnder("closing balance").With("opening balance", "100.00").Doubtful(),
            New(Kind).WithAmountsUnder("owes").Times(-1).Doubtful(),
            New(Kind).With("Dr/Cr", "Dr").Times(-1).Doubtful(),
            New(Kind).With("Dr/Cr", "Cr", "Dr").Times(1, -1).Doubtful(),
        ];
    }

    private Sheet New(InputKind kind, params string[][] columns) => columns.Aggregate(
        new Sheet($"list{++_count}", kind, random), (sheet, column) => sheet.With(column[0], column[1..]));
}
