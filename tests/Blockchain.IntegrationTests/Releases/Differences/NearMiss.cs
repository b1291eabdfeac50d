namespace Blockchain.IntegrationTests.Releases.Differences;

/// <summary>Input that comes close to a check, and what each release makes of it.</summary>
/// <param name="Since">The first release that has its options.</param>
/// <param name="Now">The exit codes, then the changes of the members' balances.</param>
/// <param name="Steps">Each is <c>admin WORDS</c>, or the club's script after <c>-c</c>, <c>tty</c>, <c>file</c> or
/// <c>pipe</c>, or <c>cy SCRIPT</c>. A list follows its command's first line, and an underscore in a word is a space.
/// BLOCK is the one that the previous step printed.</param>
internal sealed record NearMiss(string Since, string Now, params string[] Steps)
{
    private const string Statement = "--column date=Day --sign positive";
    private const string Positions = "--column to=#2 --column amount=#3 --column date=#1";

    /// <summary>Empty if every release gives the same exit codes, balances and events.</summary>
    public Difference[] Differences { get; private init; } = [];

    public static NearMiss[] All => [.. Typed, .. Retries, .. Filters, .. Overlaps, .. Statements, .. Regressions];

    /// <summary>They fail once, before the debtor sends 12.00 with the memo "shirt".</summary>
    public static NearMiss[] Retries =>
    [
        new NearMiss("0.5.0", "1", "-c collect cy 5 shirt --key r1").Was(
            "0.5.0 0.7.0", "0 cy -5.00", "A retry after enough was sent with its memo", "collects a paid bill again"),
        new NearMiss("0.5.0", "0 cy -6.00", "-c collect cy 6 dues --key r2").Was(
            "0.6.0", "1", "A retry after enough was sent for something else", "refuses dues that are still owed"),
        new("0.5.0", "0 cy -30.00", "-c collect cy 30 shirt --key r3"),
    ];

    private static NearMiss[] Typed =>
    [
        new("0.5.0", "0 ann 35.00", "-c t ann 5 lunch; t ann 30 / 3"),
        new NearMiss("0.5.0", "0 ann 52.00", "-c t ann 50 Cent Nord; t ann 2.00 dozen eggs").Was(
            "0.5.0", "2", "A memo that only resembles a unit", "refuses a correct payment"),
        new("0.5.0", "0 ann 30.00", "admin deposit ann 30 / 3"),
        new NearMiss("0.5.0", "0 ann 1.00", "-c t ann 1 Hundred club").Was(
            "0.5.0 0.7.0", "2", "A memo that starts with a capitalized number word", "refuses a correct payment"),
        new NearMiss("0.5.0", "2", "-c t ann 50 Cents").Was(
            "0.6.0", "0 ann 50.00", "A capitalized unit after a whole amount", "pays 50.00 for 50 cents"),
        new NearMiss("0.5.0", "0 0", "-c t ann 5 rent \\\n --dry-run", "file t ann 5 rent \\\n --dry-run").Was(
            "0.5.0 0.6.0 0.7.0", "2 2 ann 10.00", "A line that ends in `\\`, before an option", "pays in a dry run"),
        new("0.5.0", "2 ann 5.00", "pipe t ann 5 rent \\\n --dry-run"),
        new("0.5.0", "0 ann 5.00 bo 1.00", "file t ann 5 C:\\\nt bo 1"),
    ];

    private static NearMiss[] Filters =>
    [
        new NearMiss("0.6.0", "0 ann 1.00", Deposit("--key f1 --where x=Paid --where x=Cleared", "to,amount,x",
            "ann,1,Paid", "bo,2,Denied")).Was(
            "0.7.0", "1", "A `--where` value that no row has or resembles", "refuses a week without that value"),
        new NearMiss("0.6.0", "1", Deposit("--key f2 --where x=cash --where x=crad", "to,amount,x",
            "ann,1,cash", "bo,2,card")).Was(
            "0.6.0", "0 ann 1.00", Stop.UnmatchedValue.Kind, Stop.UnmatchedValue.WrongResult),
        new NearMiss("0.6.0", "0 ann 3.00", Deposit("--key f3 --column to=Account_number", "Account number,amount",
            "3,3")).Was("0.7.0", "1", "Numbers under a heading such as `Account number`", "refuses a correct list"),
        new NearMiss("0.6.0", "1", Deposit("--key f4 --column to=Household", "Household,amount", "3,4")).Was(
            "0.6.0", "0 ann 4.00", Stop.OwnNumbers.Kind, Stop.OwnNumbers.WrongResult),
        new NearMiss("0.7.0", "1", Deposit("--key f6 --where x=Ödendi --strict", "to,amount,x,date",
            "ann,38,Ödendi,2020-04-05", "bo,39,ÖDENDİ,2020-04-05")).Was(
            "0.7.0 0.8.0 0.9.0 0.10.0", "0 ann 38.00", "A `--where` value in Turkish capitals, under `--strict`",
            "leaves out rows that have the value"),
        new("0.6.0", "0 ann -7.00", "-c collect list.csv --key f5 --where x=a --where x=other\nfrom,amount,x\n"
            + "ann,7,a\nbo,8,b"),
    ];

    private static NearMiss[] Overlaps =>
    [
        new NearMiss("0.6.0", "0 0 ann 22.00", Dated("o1", "ann,11,dues"), Dated("o2", "ann,11,trip")).Was(
            "0.7.0", "0 1 ann 11.00", "Two lists of one day with different memos", "refuses the second list"),
        new NearMiss("0.6.0", "0 1 ann 12.00", Dated("o3", "ann,12,dues"), Dated("o4", "ann,12,")).Was(
            "0.6.0", "0 0 ann 24.00", Stop.Overlap.Kind, Stop.Overlap.WrongResult),
        new("0.7.0", "0 0 ann 19.00 bo 19.00", Signed("m1", "ann,19,2020-03-05"), Signed("m1", "bo,19,2020-03-05")),
        new NearMiss(
            "0.7.0", "0 0 ann 29.00", Signed("m2", "ann,29,2020-03-05"), Signed("m2 --strict", "bo,29,2020-03-05")).Was(
            "0.7.0 0.8.0 0.9.0 0.10.0", "0 0 ann 29.00 bo 29.00", "A row whose account was corrected, under `--strict`",
            "credits it twice"),
        new("0.5.0", "0 0 ann 26.00", "admin deposit ann 13",
            Deposit("", "to,amount,key,date", "ann,13,T1,2020-01-05")),
        new NearMiss(
            "0.7.0", "0 0 ann 14.00", "admin deposit ann 14", Signed("o5 --strict", $"ann,14,{Day(0)}")).Was(
            "0.7.0", "0 0 ann 28.00", "A deposit that was entered by hand, under `--strict`", "credits it twice"),
    ];

    private static NearMiss[] Statements =>
    [
        new("0.7.0", "0 ann 900.00", Moved("s1", 900)),
        new NearMiss("0.7.0", "1", Moved("s2 --strict", 901)).Was(
            "0.7.0", "0 ann 901.00", "A position beside the role's own heading, under `--strict`", "credits a balance"),
        new("0.7.0", "0 ann 15.00", Signed("s3", "ann,15,2020-01-05", "ann,-15,2020-01-06")),
        new NearMiss("0.7.0", "0", Signed("s4 --strict", "ann,16,2020-01-05", "ann,-16,2020-01-06")).Was(
            "0.7.0", "0 ann 16.00", "A returned payment, under `--strict`", "credits money that went back"),
        new("0.7.0", "0 ann 17.00", Signed("s5", "ann,17,2020-01-05", "bo,-5,2020-01-06", "Total,12,")),
        new("0.7.0", "0 ann 22.00", Signed("t1", "ann,22,2020-01-05", "bo,-5,2020-01-06", "Total,1017,")),
        new("0.7.0", "0 ann 47.00",
            Signed("t2", "ann,23,2020-01-05", "bo,-5,2020-01-06", "Total January,18,", "ann,24,2020-02-05")),
        new NearMiss(
            "0.7.0", "1", Signed("s6 --strict", "ann,18,2020-01-05", "bo,-5,2020-01-06", "Suma Example,77,")).Was(
            "0.7.0", "0 ann 18.00", "A wrong or early total, under `--sign --strict`", "drops a payment as a total"),
        new("0.7.0", "0", Deposit($"--key s7 {Positions}", "Day,Who,Sum")),
        new("0.7.0", "0", Deposit($"--key s9 {Positions}", "Day,Who,Dues,2020")),
        new NearMiss("0.7.0", "1", Deposit($"--key s8 {Positions}", "2020-01-05,19.00,ann", "2020-01-06,9.00,bo")).Was(
            "0.7.0", "0", "Positions that leave no row", "reports success for a statement that it did not book"),
        new("0.5.0", "1", Deposit("", "to,amount,key,date", "ann,20,T2,03/04/2020")),
        new NearMiss("0.5.0", "0 ann 21.00", Deposit("", "to,amount,key,date", "ann,21,T3,2019.04.17.")).Was(
            "0.5.0 0.6.0 0.7.0", "1", "A date such as `2019.04.17.`", "refuses a date that has one reading"),
    ];

    private static NearMiss[] Regressions =>
    [
        new NearMiss("0.7.0", "0 0 0 bo 93.00", "admin deposit bo 31", Signed("u1 --strict", "bo,31,2020-01-05"),
            Signed("u2 --strict", "bo,31,2020-02-05")).Was(
            "0.8.0", "0 0 0 bo 31.00", "A row weeks before an undated deposit", "holds the dues of every month"),
        new NearMiss("0.7.0", "0 0 bo 32.00", "admin deposit bo 32", Signed("u3 --strict", $"bo,32,{Day(1)}")).Was(
            "0.7.0 0.8.0", "0 0 bo 64.00", "A deposit by hand on the previous day in UTC, under `--strict`",
            "credits it twice"),
        new NearMiss("0.7.0", "0 0 0 cy 33.00", "admin deposit cy 33", "cy refund BLOCK",
            Signed("u4 --strict", $"cy,33,{Day(0)}")).Was(
            "0.8.0", "0 0 0", "A row that matches a reversed deposit", "holds the real payment"),
        new NearMiss(
            "0.7.0", "0 0", "cy withdraw 34", Signed("u5 --strict", $"cy,34,{Day(-9)}", $"cy,-34,{Day(0)}")).Was(
            "0.8.0", "0 0 cy -34.00", "A payment before the payout of a withdrawal", "holds the real payment"),
        new NearMiss("0.7.0", "0 0 0 bo 108.00",
            Deposit($"--key u6 --strict {Positions}", "Date,From,Amount,To", "2020-01-05,bo,35.00,Garden Club"),
            Deposit($"--key u7 --strict {Positions}", "Date,Account,Credit,Original amount", "2020-01-05,bo,36.00,"),
            Signed("u8 --strict", "bo,37,2020-01-05", ",-3,2020-01-06", "Total,501,")).Was(
            "0.8.0", "1 1 1", "`From` beside `To`, `Credit` beside `Original amount`, or a balance labeled `Total`",
            "stops correct lists"),
        new NearMiss("0.7.0", "0 bo 5.00", "tty t bo 5.00 - 2026 dues").Was(
            "0.8.0", "1", "A doubt under `-c` or `--json` at a terminal", "asks a script"),
        new NearMiss("0.7.0", "2", "-c t bo 2 Thousand euros").Was(
            "0.8.0", "0 bo 2.00", "A capitalized number word before a currency", "pays 2.00 for 2,000"),
        new("0.7.0", "0 bo 2.00", "-c t bo 2 Million Dollar Baby"),
        new NearMiss("0.7.0", "0", "-c t bo 5 rent \\\n # --key k \\\n --dry-run")
            .Was("0.7.0", "2 bo 5.00", "A line that ends in `\\`, before an option", "pays in a dry run")
            .Was("0.8.0", "0 bo 5.00", "A comment line before a continued option", "pays in a dry run"),
        new NearMiss("0.7.0", "0 0 0", "backup .//2026-12-31T12:00@nas", "backup service=bank", "verify service=bank")
            .Was("0.8.0", "2 0 2", "A path that only resembles a password or connection string", "refuses it"),
    ];

    public bool AppliesTo(string release) => Version.Parse(release) >= Version.Parse(Since);

    public override string ToString() => string.Join("\nthen ", Steps);

    private static string Deposit(string options, params string[] lines) =>
        $"admin deposit list.csv {options}\n{string.Join('\n', lines)}";

    private static string Day(int fromToday) => $"{DateTime.UtcNow.AddDays(fromToday):yyyy-MM-dd}";

    private static string Dated(string prefix, string row) =>
        Deposit($"--key {prefix}", "to,amount,memo,date", $"{row},2020-01-05");

    private static string Moved(string prefix, int balance) =>
        Deposit($"--key {prefix} {Positions}", "Day,Who,Balance,Amount", $"2020-01-05,ann,{balance}.00,10.00");

    private static string Signed(string prefix, params string[] rows) =>
        Deposit($"--key {prefix} {Statement}", ["to,amount,Day", .. rows]);

    private NearMiss Was(string releases, string then, string kind, string wrongResult) =>
        this with { Differences = [.. Differences, new(releases.Split(' '), then, kind, wrongResult)] };
}

/// <param name="Releases">Those that differ from this version, oldest first.</param>
/// <param name="Then">What they give, in the form of <see cref="NearMiss.Now"/>.</param>
/// <param name="Kind">The name of its row in UPGRADING.md.</param>
/// <param name="WrongResult">What justifies the difference.</param>
internal sealed record Difference(string[] Releases, string Then, string Kind, string WrongResult);
