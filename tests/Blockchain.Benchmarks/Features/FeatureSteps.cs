using System.Text.Json.Nodes;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Features;

/// <summary>The steps of <see cref="FeatureRun"/>, in order. Each works on what the earlier ones have booked.</summary>
/// <remarks>The account "club" collects and pays. Every tenth member, such as m9, has given it no allowance.</remarks>
internal sealed class FeatureSteps(StepTimer timer, int members)
{
    private const int RowsPerMember = 5;
    private const string Serving = "\"state\":\"serving\"";
    private const string Dues = "dues-2026-01";

    private static readonly string[] Bank = ["bank", "--with-parent", "--json", "--listen", "127.0.0.1:0"];
    private static readonly DateOnly Today = DateOnly.FromDateTime(DateTime.UtcNow);

    // What the ledger must have by now.
    private decimal _total;
    private decimal _club;
    private int _owed;

    private int Rows => RowsPerMember * members;

    private int Debtors => members / 10;

    public async Task RunAsync()
    {
        string line = await timer.StartAsync("bank start, empty", Bank, "\"blocks\":1}");
        await AdminCommandsAsync();
        await ClientCommandsAsync();
        Uri treasurer = await timer.OpenAsync("treasurer start", ["treasurer", "--web", "127.0.0.1:0"], Serving);
        await TreasurersPageAsync(treasurer);
        Uri club = await OpenAccountAsync("club");
        await AccountPageAsync(club);
        await OwnerRoutesAsync(club);
        await ManageMembersAsync(treasurer);
        await RestartAsync(await AuditAsync(Field(line, "address")));
    }

    private async Task AdminCommandsAsync()
    {
        string people = Write(
            "members", "name,allowance", members + 1,
            i => i == members ? "club," : $"m{i},{(i % 10 == 9 ? "" : "club 1000")}");
        await AdminAsync("import", ["import", people], $"in all: {members + 1} IMPORTED");

        string[] Deposits(string key, int rows, int daysAgo, string memo) =>
        [
            "deposit",
            Write(key, "to,amount,date,memo", rows, i => $"m{i % members},100.50,{Day(daysAgo, i)},{memo} {i}"),
            "--key", key, "--strict",
        ];

        await AdminAsync("deposit FILE", Deposits("first", Rows, 300, "slip"), $"in all: {Rows} SUCCESS");
        await AdminAsync(
            "deposit FILE, all booked before", Deposits("again", Rows, 300, "slip"),
            $"in all: {Rows} DEPOSITED_BEFORE");
        await AdminAsync(
            "deposit FILE, all held", Deposits("held", Rows, 300, "note"), $" {Rows} HELD", ExitCode.Failed);
        await AdminAsync(
            "deposit FILE --encoding --dry-run",
            [.. Deposits("latin", Rows, 250, "slip"), "--encoding", "windows-1252", "--dry-run"], $" {Rows} READY");
        await AdminAsync("deposit FILE, 15 new rows", Deposits("few", 15, 200, "slip"), "in all: 15 SUCCESS");
        await AdminAsync("deposit NAME AMOUNT", ["deposit", "club", "5", "--key", "one"], "balance 5.00");
        (_total, _club) = (((Rows + 15) * 100.50m) + 5, 5);
        await AdminAsync("status", ["status", "--json"], new("\"managed\":true", members + 1));
    }

    private async Task ClientCommandsAsync()
    {
        foreach (string name in (string[])["club", "m9"])
        {
            string invitation = Path.Combine(timer.Data, "bank", "invitations", $"{name}.txt");
            await timer.RunAsync(
                $"client --claim, {name}", ["client", "--claim", invitation, "--yes", "-c", "b"],
                $"{name} is now yours");
        }

        _owed = RowsPerMember * Debtors;
        string orders = Write("collect", "from,amount,memo", Rows, i => $"m{i % members},4.00,order {i}");
        await ClientAsync(
            "collect FILE", $"collect \"{orders}\" --key c", $"in all: {Rows - _owed} SUCCESS, {_owed} ABORT",
            ExitCode.Failed);
        string refunds = Write("pay", "to,amount,memo", Rows, i => $"m{i % members},0.50,bottle {i}");
        await ClientAsync("pay FILE", $"pay \"{refunds}\" --key p", $"in all: {Rows} SUCCESS");
        await ClientAsync("owed", "owed", new("ALLOWANCE_EXCEEDED", _owed));
        await ClientAsync("collect --owed", "collect --owed", $"in all: {_owed} ABORT", ExitCode.Failed);
        await ClientAsync("owed paid", "owed paid c:m9:1", "is marked as paid");
        await ClientAsync("owed forgive", "owed forgive c:m9:2", "is forgiven");
        await timer.RunAsync(
            "client: owed pay", ["client", "--name", "m9", "-c", "owed pay club c:m9:3"], "4.00: SUCCESS");
        await ClientAsync("transfer", "t m1 1", "1.00: SUCCESS");
        (_club, _owed) = (_club + ((Rows - _owed) * 4) - (Rows * 0.50m) + 4 - 1, _owed - 3);
        await ClientAsync("balance", "b", $"club  {_club:0.00}");
        await ClientAsync("history", "history", $"bottle {Rows - 1}");
        await ClientAsync("statement", "statement --format csv", $"closing balance,,,{_club:0.00}");
    }

    private async Task TreasurersPageAsync(Uri page)
    {
        Task<string> CallAsync(string path, object? body, Proof proof, string note = "") =>
            timer.CallAsync($"treasurer: {path}{note}", page, path, body, proof);

        await CallAsync("/page/state", null, Serving);
        Dictionary<string, string> payers = Enumerable.Range(0, members).ToDictionary(i => $"DE{i:D20}", i => $"m{i}");
        byte[] file = Read(Write(
            "download", "Date,IBAN,Amount,Memo", Rows, i => $"{Day(100, i)},DE{i % members:D20},20.25,top-up {i}"));
        JsonNode columns = JsonNode.Parse("""
            {
                "columns": ["to=IBAN"], "where": [], "ignore": [], "dateOrder": null, "outgoing": null,
                "byPosition": false
            }
            """)!;
        JsonNode review = JsonNode.Parse(await CallAsync(
            "/page/download", new { file, columns, changes = new { payers } }, new("\"status\":\"READY\"", Rows),
            ", review"))!;
        object[] shares = [new { account = "m1", amount = "20.00" }, new { account = "m2", amount = "0.25" }];
        object changes = new
        {
            decisions = (object[])[new { id = review["review"]!["rows"]![0]!["id"], shares }],
            revision = review["review"]!["revision"],
        };
        string reviewed = Field(
            await CallAsync("/page/download", new { file, changes }, new("\"0.25\"", 1), ", split a row"), "digest");
        await CallAsync("/page/download", new { file, reviewed }, "\"isBooked\":true", ", booking");
        await CallAsync("/page/download", new { file }, new("\"DEPOSITED_BEFORE\"", Rows), ", all booked before");
        await CallAsync("/page/payers", new { payers = new { DE0 = "m1" } }, new("\"DE", members + 1));
        object cash = new
        {
            id = Guid.NewGuid(),
            account = "m1",
            amount = "3.00",
            date = Today,
            memo = "",
            kind = "cash",
            reviewed = (string[])[],
        };
        await CallAsync("/page/deposit", cash, "\"isDone\":true");
        _total += (Rows * 20.25m) + 3;
        await CallAsync("/page/link", new { account = "m1" }, "#claim:m1:");
        await CallAsync(
            "/page/limit", new { account = "m1", amount = "5", shown = "0.00" }, "\"creditLimit\":\"5.00\"");
    }

    private async Task AccountPageAsync(Uri page)
    {
        Task<string> CallAsync(string path, object? body, Proof proof, string note = "") =>
            timer.CallAsync($"account: {path.Split('?')[0]}{note}", page, path, body, proof);

        await CallAsync("/page/parties", null, new("\"reference\"", members + 1));
        await CallAsync("/page/state", null, $"\"balance\":\"{_club:0.00}\"");
        await CallAsync("/page/entries", null, $"\"bottle {Rows - 1}\"");
        await CallAsync($"/page/entries?search=bottle+{Rows - 1}", null, $"\"bottle {Rows - 1}\"", ", search");
        await CallAsync("/page/balances", null, $"\"total\":\"{_total:0.00}\"");
        await CallAsync($"/page/reconcile?amount={_total:0.00}", null, "\"equal\":true");
        await CallAsync("/page/report?format=csv", null, $"\"closing\":\"{_total:0.00}\"");

        (Proof ready, Proof paid) = (new("\"Ready\"", Rows), new("\"Success\"", Rows));
        byte[] list = Read(Write("page", "to,amount,memo", Rows, i => $"m{i % members},0.25,jar {i}"));
        const string Lists = "/page/lists?collect=false&allowSimilar=false&key=jars";
        await CallAsync(Lists, list, ready, ", review");
        await CallAsync($"{Lists}&reviewed={Rows * 0.25m}", list, paid, ", payment");

        object[] shares = [.. Enumerable.Range(0, members).Select(i => new { payer = $"m{i}", amount = "2.00" })];
        (ready, paid) = (ready with { Times = members - Debtors }, paid with { Times = members - Debtors });
        await CallAsync("/page/split", new { name = Dues, memo = "dues", shares, dryRun = true }, ready, ", review");
        await CallAsync("/page/split", new { name = Dues, memo = "dues", shares }, paid, ", collection");
        (_club, _owed) = (_club - (Rows * 0.25m) + ((members - Debtors) * 2), _owed + Debtors);
        await CallAsync("/page/asked", null, $"\"count\":{members},\"owingCount\":{Debtors},");
        await CallAsync($"/page/asked?name={Dues}", null, new("\"OWED\"", Debtors), ", one split");
        await CallAsync("/page/export?kind=text", null, "BANKKEY-", ", key for a device");
        await CallAsync("/page/backup", new { }, "backup.json");
    }

    private async Task OwnerRoutesAsync(Uri club)
    {
        Task<string> CallAsync(string path, object? body, Proof proof) =>
            timer.CallAsync($"API: {path}", club, path, body, proof);

        const string Success = "\"status\":\"SUCCESS\"";
        await CallAsync("/balance", null, $"\"balance\":\"{_club:0.00}\"");
        await CallAsync("/statement", null, $"\"closingBalance\":\"{_club:0.00}\"");
        await CallAsync("/mandate", null, new("\"remaining\"", members - Debtors));
        await CallAsync("/owed", null, new("\"payer\"", _owed));
        await CallAsync("/owed/collect", new { strict = false }, new("\"kind\":\"COLLECTION\"", _owed));
        await CallAsync("/owed/paid", new { row = "c:m9:4" }, new("\"payer\"", --_owed));
        await CallAsync("/owed/forgive", new { row = "c:m9:5" }, new("\"payer\"", --_owed));
        await CallAsync("/transfers", new { to = "m1", amount = "1.00", key = "single" }, Success);
        Uri debtor = await OpenAccountAsync("m9");
        await timer.CallAsync(
            "API: /owed/pay", debtor, "/owed/pay", new { collector = "club", row = $"{Dues}:m9" }, Success);
        _club += 2 - 1;
    }

    private async Task ManageMembersAsync(Uri page)
    {
        Task<string> CallAsync(string path, object? body, Proof proof, string note = "") =>
            timer.CallAsync($"treasurer: {path}{note}", page, path, body, proof);

        byte[] file = Read(Write("newcomers", "name,allowance", Debtors, i => $"new{i},club 1000"));
        object Import(string? reviewed) => new { file, columns = (object?)null, reviewed };
        string review = await CallAsync("/page/import", Import(null), new("\"READY\"", Debtors), ", review");
        await CallAsync("/page/import", Import(Field(review, "digest")), new("\"IMPORTED\"", Debtors), ", booking");
        await CallAsync("/page/close", new { account = "new0", reviewed = (string[])[] }, "\"isDone\":true");
        await CallAsync("/page/statement", new { account = "new0" }, "closing balance,,,0.00");
    }

    /// <returns>The number of blocks in the backup.</returns>
    private async Task<string> AuditAsync(string bank)
    {
        (string export, int accounts) = (timer.PathOf("export.jsonl"), members + 1 + Debtors);
        string verdict = $"{accounts:N0} accounts with {_total:0.00} in all";
        await timer.RunAsync("report", ["report", bank, "--format", "csv"], $",{_total:0.00},");
        await timer.RunAsync(
            "report --statements", ["report", bank, "--statements", timer.PathOf("statements")],
            $"wrote {accounts:N0} statements");
        await timer.RunAsync("reconcile", ["reconcile", bank, $"{_total:0.00}"], "Equal: ");
        await timer.RunAsync("verify", ["verify", bank], verdict);
        await timer.RunAsync("export", ["export", bank, "--output", export], "last block dated");
        await timer.RunAsync("verify an export", ["verify", export], verdict);
        await timer.RunAsync(
            "statement of an export", ["statement", "club", export, "--format", "csv"],
            $"closing balance,,,{_club:0.00}");
        string backup = await timer.RunAsync("backup", ["backup", timer.PathOf("backup"), "--json"], "\"blocks\"");
        return Field(backup, "blocks");
    }

    private async Task RestartAsync(string blocks)
    {
        await timer.StopServersAsync();
        await timer.RunAsync(
            "closing-list", ["closing-list", Path.Combine(timer.Data, "bank")], $"accounts {members + Debtors} /");

        // Clients that leave can add blocks after the backup, so the total shows that this start has the whole ledger.
        string bank = Field(await timer.StartAsync("bank start", Bank, "\"listening\""), "address");
        await timer.RunAsync("reconcile, after a start", ["reconcile", bank, $"{_total:0.00}"], "Equal: ");
        await timer.StopServersAsync();
        timer.Data = timer.PathOf("restored");
        await timer.RunAsync("restore", ["restore", timer.PathOf("backup")], $" {blocks} blocks");
        await timer.StartAsync("bank start, restored", Bank, $"\"blocks\":{blocks}}}");
        await AdminAsync("release", ["release", "--yes"], "the bank is released");
    }

    private Task<string> AdminAsync(string step, string[] words, Proof proof, int exitCode = ExitCode.Done) =>
        timer.RunAsync($"admin {step}", ["admin", .. words], proof, exitCode);

    private Task<string> ClientAsync(string step, string command, Proof proof, int exitCode = ExitCode.Done) =>
        timer.RunAsync($"client: {step}", ["client", "--name", "club", "-c", command], proof, exitCode);

    private Task<Uri> OpenAccountAsync(string name) => timer.OpenAsync(
        $"client --web start, {name}", ["client", "--web", "--web-port", "0", "--name", name], "\"isCurrent\":true");

    // A member's rows are a week apart, so that none looks like a repeat.
    private string Day(int daysAgo, int row) => $"{Today.AddDays((row / members * 7) - daysAgo):O}";

    private string Write(string name, string headings, int rows, Func<int, string> row)
    {
        string file = timer.PathOf($"{name}.csv");
        File.WriteAllLines(file, Enumerable.Range(0, rows).Select(row).Prepend(headings));
        return file;
    }

    private static byte[] Read(string file) => File.ReadAllBytes(file);

    private static string Field(string json, string name) => $"{JsonNode.Parse(json)![name]}";
}
