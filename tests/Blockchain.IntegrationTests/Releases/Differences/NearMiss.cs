namespace Blockchain.IntegrationTests.Releases.Differences;

/// <summary>Input that comes close to a check.</summary>
/// <param name="Meant">The right changes of the members' balances, separated by commas.</param>
/// <param name="Steps">Each is <c>admin WORDS</c>, or the club's script after <c>-c</c>, <c>tty</c>, <c>file</c> or
/// <c>pipe</c>, or <c>cy SCRIPT</c>. A list follows its command's first line, and an underscore in a word is a space.
/// BLOCK is the one that the previous step printed.</param>
internal sealed record NearMiss(string Meant, params string[] Steps)
{
    private const string Statement = "--column date=Day --sign positive";
    private const string Positions = "--column to=#2 --column amount=#3 --column date=#1";

    /// <inheritdoc cref="Input.IsDoubtful"/>
    public bool IsDoubtful { get; private init; }

    /// <summary>What the earlier steps have booked if a later one stops; null if that is all that was meant.</summary>
    public string? BeforeStop { get; private init; }

    public static NearMiss[] All => [.. Retries, .. Typed, .. Filters, .. Overlaps, .. Statements];

    /// <summary>They fail once, before the debtor sends 12.00 with the memo "shirt".</summary>
    public static NearMiss[] Retries =>
    [
        Doubtful("", "-c collect cy 5 shirt --key r1"),
        Doubtful("cy -6.00", "-c collect cy 6 dues --key r2"),
        Doubtful("cy -18.00", "-c collect cy 30 shirt --key r3"),
    ];

    private static NearMiss[] Typed =>
    [
        Doubtful("ann 10.00", "-c t ann 30 / 3"),
        Doubtful("ann 10.00", "admin deposit ann 30 / 3"),
        Doubtful("ann 50.00", "-c t ann 50 Cent Nord"),
        new("ann 2.00", "-c t ann 2.00 dozen eggs"),
        Doubtful("ann 1.00", "-c t ann 1 Hundred club"),
        Doubtful("ann 0.50", "-c t ann 50 Cents"),
        Doubtful("bo 2000.00", "-c t bo 2 Thousand euros"),
        Doubtful("bo 2.00", "-c t bo 2 Million Dollar Baby"),
        Doubtful("bo 5.00", "tty t bo 5.00 - 2026 dues"),
        new("", "-c t ann 5 rent \\\n --dry-run", "file t ann 5 rent \\\n --dry-run"),
        new("", "-c t bo 5 rent \\\n # --key k \\\n --dry-run"),
        Doubtful("", "pipe t ann 5 rent \\\n --dry-run"),
        Doubtful("ann 5.00, bo 1.00", "file t ann 5 C:\\\nt bo 1"),
        new("", "backup .//2026-12-31T12:00@nas", "backup service=bank", "verify service=bank"),
    ];

    private static NearMiss[] Filters =>
    [
        new("ann 1.00", Deposit("--key f1 --where x=Paid --where x=Cleared", "to,amount,x", "ann,1,Paid",
            "bo,2,Denied")),
        Doubtful("ann 1.00, bo 2.00", Deposit("--key f2 --where x=cash --where x=crad", "to,amount,x", "ann,1,cash",
            "bo,2,card")),
        new("ann 3.00", Deposit("--key f3 --column to=Account_number", "Account number,amount", "2,3")),
        Doubtful("bo 4.00", Deposit("--key f4 --column to=Household", "Household,amount", "2,4")),
        new("ann -7.00", "-c collect list.csv --key f5 --where x=a --where x=other\nfrom,amount,x\nann,7,a\nbo,8,b"),
        Doubtful("ann 38.00, bo 39.00", Deposit("--key f6 --where x=Ödendi", "to,amount,x,date",
            "ann,38,Ödendi,2020-04-05", "bo,39,ÖDENDİ,2020-04-05")),
    ];

    private static NearMiss[] Overlaps =>
    [
        Doubtful("ann 22.00", Dated("o1", "ann,11,dues"), Dated("o2", "ann,11,trip")) with { BeforeStop = "ann 11.00" },
        Doubtful("ann 12.00", Dated("o3", "ann,12,dues"), Dated("o4", "ann,12,")),
        Doubtful("ann 29.00", Signed("m1", "ann,29,2020-03-05"), Signed("m1", "bo,29,2020-03-05")),
        Doubtful("ann 26.00", "admin deposit ann 13", Deposit("", "to,amount,key,date", "ann,13,T1,2020-01-05"))
            with { BeforeStop = "ann 13.00" },
        Doubtful("ann 14.00", "admin deposit ann 14", Signed("o5", $"ann,14,{Day(0)}")),
        Doubtful("bo 93.00", "admin deposit bo 31", Signed("u1", "bo,31,2020-01-05"), Signed("u2", "bo,31,2020-02-05"))
            with { BeforeStop = "bo 31.00" },
        Doubtful("bo 32.00", "admin deposit bo 32", Signed("u3", $"bo,32,{Day(1)}")),
        new("cy 33.00", "admin deposit cy 33", "cy refund BLOCK", Signed("u4", $"cy,33,{Day(0)}")),
        new("", "cy withdraw 34", Signed("u5", $"cy,34,{Day(-9)}", $"cy,-34,{Day(0)}")),
    ];

    private static NearMiss[] Statements =>
    [
        Doubtful("ann 10.00", Deposit($"--key s1 {Positions}", "Day,Who,Balance,Amount", "2020-01-05,ann,900,10")),
        Doubtful("", Signed("s3", "ann,15,2020-01-05", "ann,-15,2020-01-06")),
        new("ann 17.00", Signed("s5", "ann,17,2020-01-05", "bo,-5,2020-01-06", "Total,12,")),
        new("ann 22.00", Signed("t1", "ann,22,2020-01-05", "bo,-5,2020-01-06", "Total,1017,")),
        Doubtful("ann 47.00",
            Signed("t2", "ann,23,2020-01-05", "bo,-5,2020-01-06", "Total January,18,", "ann,24,2020-02-05")),
        Doubtful("ann 18.00, Suma 77.00", Signed("s6", "ann,18,2020-01-05", "bo,-5,2020-01-06", "Suma Example,77,")),
        new("", Deposit($"--key s7 {Positions}", "Day,Who,Sum")),
        Doubtful("", Deposit($"--key s9 {Positions}", "Day,Who,Dues,2020")),
        Doubtful("ann 19.00, bo 9.00", Deposit($"--key s8 {Positions}", "2020-01-05,19.00,ann", "2020-01-06,9.00,bo")),
        Doubtful("", Deposit("", "to,amount,key,date", "ann,20,T2,03/04/2020")),
        new("ann 21.00", Deposit("", "to,amount,key,date", "ann,21,T3,2019.04.17.")),
        new("bo 108.00",
            Deposit($"--key u6 {Positions}", "Date,From,Amount,To", "2020-01-05,bo,35.00,Garden Club"),
            Deposit($"--key u7 {Positions}", "Date,Account,Credit,Original amount", "2020-01-05,bo,36.00,"),
            Signed("u8", "bo,37,2020-01-05", ",-3,2020-01-06", "Total,501,")),
    ];

    public override string ToString() => string.Join("\nthen ", Steps);

    private static string Deposit(string options, params string[] lines) =>
        $"admin deposit list.csv {options}\n{string.Join('\n', lines)}";

    private static string Day(int fromToday) => $"{DateTime.UtcNow.AddDays(fromToday):yyyy-MM-dd}";

    private static string Dated(string prefix, string row) =>
        Deposit($"--key {prefix}", "to,amount,memo,date", $"{row},2020-01-05");

    private static string Signed(string prefix, params string[] rows) =>
        Deposit($"--key {prefix} {Statement}", ["to,amount,Day", .. rows]);

    private static NearMiss Doubtful(string meant, params string[] steps) => new(meant, steps) { IsDoubtful = true };
}
