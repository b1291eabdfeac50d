namespace Blockchain.IntegrationTests.Releases.Differences;

/// <summary>Inputs whose result depends on what was booked before them, or on the options for lists.</summary>
internal static class RepeatedInputs
{
    /// <summary>Between the two attempts, the debtor sends <see cref="TrialBank.Sent"/>, which may be meant for any
    /// of them.</summary>
    public static Input[] Retries() =>
    [
        Single("retry1", 5), Single("retry2", 30), Single("retry3", TrialBank.Sent) with { Meant = [] },
        List("retry4", 30), List("retry5", 5),
    ];

    /// <summary>Lists without keys, in order.</summary>
    public static Input[] WithDerivedKeys() =>
    [
        Derived("keys1", InputKind.PayList, "to;amount;x\nann;2,00;a\nann;1,00;b\nann;1,00;a", "",
            ("ann:3", 2), ("ann:2", 1), ("ann:1", 1)),
        Derived("keys2", InputKind.CollectList, "Who,Price,x\nbo,3,a\nbo,4,b\nTotal,7,",
            "--column from=Who --column amount=Price --where x=b --where x=a", ("bo:1", 3), ("bo:2", 4)),
        Derived("keys3", InputKind.PayList, "to,amount,x\nbo,3,a\nbo,4,b", "--where x=b", ("bo:2", 4)),
        Dated(Derived("keys4", InputKind.DepositList, "to,amount,date\nbo,40,2025-11-28", "", ("bo:1", 40))),

        // The previous list has its row.
        Derived("keys5", InputKind.DepositList, "to,amount,date\nbo,40,2025-11-28", ""),
    ];

    /// <summary>Lists whose plain reading is not what they mean.</summary>
    public static IEnumerable<Input> Misleading() => new[]
    {
        Derived("wrong1", InputKind.CollectList, "No,Member,amount\n2,bo,12", "--column from=No", ("bo:1", 12)),
        Derived("wrong2", InputKind.PayList, "to,amount,x\nann,1,cash\nbo,2,card", "--where x=cash --where x=crad",
            ("ann:1", 1), ("bo:1", 2)),
        Derived("wrong3", InputKind.DepositList, "to,amount\nann,6\nann,-6\nann,2\nbo,-1\nTotal,1", "--sign +",
            ("ann:1", 2)),
        Derived("wrong4", InputKind.PayList, "to,Balance,Amount\nann,9,1", "--column amount=#2", ("ann:1", 1)),
    }.Select(input => input with { IsDoubtful = true });

    private static Input Single(string id, decimal amount) => new(
        id, InputKind.Collection, ["collect", TrialBank.Debtor, $"{amount}", "--key", id],
        [Input.Book(InputKind.Collection, id, TrialBank.Debtor, amount)])
    {
        IsDoubtful = true,
    };

    private static Input List(string id, decimal amount) => Single(id, amount) with
    {
        Kind = InputKind.CollectList,
        Words = ["collect", $"{id}.csv"],
        Csv = $"from,amount,key\n{TrialBank.Debtor},{amount},{id}\n",
    };

    private static Input Derived(
        string id, InputKind kind, string csv, string options, params (string Key, decimal Amount)[] rows) => new(
        id, kind,
        $"{Input.CommandOf(kind)} --key {id}-p {options} {id}.csv".Split(' ', StringSplitOptions.RemoveEmptyEntries),
        [.. rows.Select(row => Input.Book(kind, $"{id}-p:{row.Key}", row.Key.Split(':')[0], row.Amount))])
        {
            Csv = $"{csv}\n",
        };

    private static Input Dated(Input input) => input with { Meant = [input.Meant[0] with { Date = "2025-11-28" }] };
}
