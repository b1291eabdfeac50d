using System.Text.Json;
using System.Text.Json.Nodes;
using Blockchain.Infrastructure.Keys;
using Blockchain.IntegrationTests.Support;
using Blockchain.Payments;
using Blockchain.Records;
using Blockchain.Tests.Releases;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Blockchain.IntegrationTests.Outcomes;

/// <summary>Every command: either a row, or a reason why it needs none.</summary>
internal static class OutcomeTable
{
    /// <summary>What precedes a command of the client's prompt.</summary>
    public const string Prompt = "client --name alice -c ";

    private const string Resend = "wallet resend $txid --node $url";

    private static readonly (string, string) InStatement = (Prompt + "statement", "\"memo\":\"$id\"");

    public static readonly string[] WriteToNoLedger =
    [
        "admin status", "client recover", "client rejoin", "closing-list", "completion", "diff", "export", "invite",
        "lab", "lab grade", "lab new", "receipt", "reconcile", "record list", "report", "soak", "statement", "token",
        "treasurer invite", "treasurer revoke", "verify", "vote key", "wallet address", "wallet balance",
        "wallet history", "wallet list", "wallet new",

        // These copy or delete whole stores, and submit no order.
        "backup", "copy", "fresh", "restore",
        .. new[]
        {
            "all", "balance", "block", "cancel", "clear", "clock", "delay", "exit", "help", "history", "log", "mandate",
            "peers", "print chain", "queue", "statement", "trace", "verify", "why",
        }.Select(name => Prompt + name),
    ];

    /// <summary>Servers, demonstrations and the load generator, which have no single order to report on.</summary>
    public static readonly string[] LongRunning =
        ["bank", "demo", "node", "open-demo", "oracle", "tracker", "treasurer", "ui", "watch"];

    public static Row[] Rows => [.. ClientRows, .. OpenNetworkRows, .. AdminRows, .. PackageRows];

    private static Row[] ClientRows =>
    [
        new(Target.BankLink, "client --name bob --bank $url -c withdraw 1 --key $id") { Prepare = OpenAccountAsync },
        new(Target.BankLink, "client --name bob --bank $url -c pay \"~/list.csv\" --atomic")
        {
            Prepare = async cell =>
            {
                await OpenAccountAsync(cell);
                await cell.Server.RunAsync($"client --name alice --bank {cell.Server.Url} -c balance");
                await WriteListAsync(cell, "to");
            },
            Entries = 2,
        },
        Client("transfer $id 1 --key $id"),
        Client("transfer $id 1 --memo $id") with { Check = InStatement },
        Client("withdraw 1 --key $id"),
        Client("refund $value 0.10 --key $id", Prompt + "collect $id 1"),
        Client("pay \"~/list.csv\"") with { Prepare = cell => WriteListAsync(cell, "to"), Entries = 2 },
        Client("pay \"~/list.csv\" --atomic") with { Prepare = cell => WriteListAsync(cell, "to"), Entries = 2 },
        Client("collect $id 1 --key $id"),
        Client("collect \"~/list.csv\"") with { Prepare = cell => WriteListAsync(cell, "from"), Entries = 2 },
        Client("collect --owed") with { Prepare = OweAsync },
        Client("owed forgive $id") with
        {
            // On the shared bank, the row above would collect this claim.
            Prepare = async cell =>
            {
                await cell.UseOwnBank().StartAsync("bank");
                await cell.Server.StartClientAsync();
                await OweAsync(cell);
            },
        },
        Client("allow $id 1 --key $id"),
        Client("guardians 1 $id --key $id"),
        Client("display-name $id --key $id"),
        Client("approve key $id $value --key $id") with { Prepare = ProposeKeyAsync },
        Client("approve correction $value --key $id", "admin deposit $id 1"),
        new(Target.Bank, "client --claim ~/invitation --yes --bank $url -c help") { Prepare = InviteAsync },
        new(Target.Bank, "client new-key --name $id --bank $url") { Prepare = ClaimAsync },
    ];

    private static Row[] AdminRows =>
    [
        Admin("deposit $id 1 --key $id"),
        Admin("deposit $id 1 --memo $id") with { AfterUnknown = "admin deposit $id 1 --memo $id --key $call" },
        Admin("deposit ~/list.csv") with { Prepare = cell => WriteListAsync(cell, "to"), Entries = 2 },
        Admin("import ~/list.csv --yes") with
        {
            Prepare = cell =>
                File.WriteAllTextAsync(cell.Data.Sub("list.csv"), $"name,balance\n{cell.Id}a,1\n{cell.Id}b,2\n"),
            Entries = 2,
        },
        Admin("limit $id 7") with { IsSet = AccountHas("creditLimit", "7.00") },
        Admin("close $id", Prompt + "collect $id 9") with { IsSet = AccountHas("closed", "true") },
        Admin("revoke $id") with { Prepare = CloseWithoutRevokingAsync, IsSet = AccountHas("revoked", "true") },
        Admin("suspend $id") with { IsSet = AccountHas("suspended", "true") },
        Admin("resume $id", "admin suspend $id") with { IsSet = AccountHas("suspended", "false") },
        Admin("reinvite $id") with
        {
            Prepare = InviteAsync,
            IsSet = async cell => await File.ReadAllTextAsync(InvitationOf(cell))
                != await File.ReadAllTextAsync(cell.Data.Sub("invitation")),
        },
        Admin("admission closed", "admin admission open") with { IsSet = BankHas("admissionOpen", "false") },
        Admin("upgrade") with
        {
            Prepare = cell =>
            {
                Server bank = cell.UseOwnBank();
                new Release("0.3.1").Unpack("clean.tar.gz", bank.Data.Path);
                return bank.StartAsync("bank");
            },
            IsSet = BankHas("format", "5"),
        },
        Admin("release --yes") with
        {
            Prepare = cell => cell.UseOwnBank().StartCopyAsync(cell.Ledgers.Stopped, "bank --restored"),
            IsSet = async cell => !await BankHas("state", "awaiting")(cell),
        },
        Admin("resolve --yes") with
        {
            Prepare = cell => cell.UseOwnBank().StartCopyAsync(cell.Ledgers.Forked),
            IsSet = async cell => !await BankHas("state", "alarm")(cell),
            RefusesRepeat = true,
        },

        // These leave no lasting state in a healthy bank, so its own response is the evidence.
        Admin("evict $id") with { IsSet = WasAccepted },
        Admin("clear-losses") with { IsSet = WasAccepted },
        Admin("finalize 2025") with { IsSet = WasAccepted },
        Admin($"confirm-date {TodayFarFromMidnight()}") with { IsSet = WasAccepted },
    ];

    private static Row[] OpenNetworkRows =>
    [
        new(Target.Node, "wallet send payee 1 --key $id --node $url") { Prepare = FundAsync },
        new(Target.Node, "wallet send payee 1 --node $url") { Prepare = FundAsync, AfterUnknown = Resend },
        new(Target.Node, "wallet resend $value --node $url") { Prepare = LosePaymentAsync },
        new(Target.Node, "record add $id --key $id --node $url"),
        new(Target.Node, "record add $id --node $url") { AfterUnknown = Resend },
        new(Target.Node, "vote open --election $id --node $url"),
        new(Target.Node, "vote --election poll-$id --node $url -c a 17 red") { RefusesRepeat = true },
        new(Target.MessagePort, "message send $id --to $host"),
    ];

    private static Row[] PackageRows =>
    [
        Payment("PaymentApi.Connect, with a key", isRegistered: false, isKeyed: true),
        Payment("IPaymentApi, registered, with a key", isRegistered: true, isKeyed: true),
        Payment("IPaymentApi, registered", isRegistered: true, isKeyed: false) with { Check = InStatement },
        Record("RecordBook.Open", isRegistered: false),
        Record("RecordBook, registered", isRegistered: true),
    ];

    private static Row Client(string command, params string[] before) =>
        new(Target.RunningClient, Prompt + command) { Prepare = cell => ImportAsync(cell, before) };

    private static Row Admin(string command, params string[] before) =>
        new(Target.Bank, $"admin {command}") { Prepare = cell => ImportAsync(cell, before) };

    private static Row Payment(string name, bool isRegistered, bool isKeyed) => new(Target.RunningClient, name)
    {
        Prepare = cell => ImportAsync(cell),
        Call = async (cell, cancellationToken) =>
        {
            await using ServiceProvider services = Registrations.OfPayments(cell.Url, cell.Server.ClientFolder);
            using IPaymentApi api = isRegistered
                ? services.GetRequiredService<IPaymentApi>()
                : PaymentApi.Connect(cell.Url, cell.Server.ClientFolder);
            Exception? error = await Xunit.Record.ExceptionAsync(
                () => api.PayAsync(new(cell.Id, "1", cell.Id), isKeyed ? cell.Id : null, cancellationToken));
            return error is null ? "applied" : NameOf(PaymentApi.OutcomeOf(error));
        },
    };

    private static Row Record(string name, bool isRegistered) => new(Target.Node, name)
    {
        AfterUnknown = null,
        Call = async (cell, cancellationToken) =>
        {
            await using ServiceProvider services = Registrations.OfRecords(cell.Url);
            using RecordBook book =
                isRegistered ? services.GetRequiredService<RecordBook>() : RecordBook.Open(cell.Url);
            try
            {
                return NameOf((await book.AddAsync(cell.Id, cancellationToken)).Outcome);
            }
            catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
            {
                return "unknown"; // As its README says.
            }
        },
    };

    private static string NameOf(Enum outcome) => JsonNamingPolicy.KebabCaseLower.ConvertName($"{outcome}");

    private static Func<Cell, Task<bool>> BankHas(string field, string value) =>
        async cell => $"{(await cell.Server.RunAsync("admin status"))[field]}" == value;

    private static Func<Cell, Task<bool>> AccountHas(string field, string value) =>
        async cell => (await cell.Server.RunAsync("admin status"))["accounts"]!.AsArray()
            .Any(account => $"{account!["name"]}" == cell.Id && $"{account[field]}" == value);

    private static Task<bool> WasAccepted(Cell cell) => Task.FromResult(cell.Proxy.Accepted > 0);

    private static string TodayFarFromMidnight()
    {
        DateTime now = DateTime.UtcNow;
        return $"{now:yyyy-MM-dd} --tz {(now.Hour < 12 ? "UTC" : "Pacific/Honolulu")}";
    }

    private static string InvitationOf(Cell cell) => cell.Server.Data.Sub("bank", "invitations", $"{cell.Id}.txt");

    /// <summary>Opens the cell's account, with alice as its guardian and collector, and then runs commands. The last
    /// one's transfer ID becomes the cell's value.</summary>
    /// <returns>The account's number.</returns>
    private static async Task<int> ImportAsync(Cell cell, params string[] commands)
    {
        await File.WriteAllTextAsync(
            cell.Server.Data.Sub($"{cell.Id}.csv"),
            $"name,balance,guardians,allowance\n{cell.Id},9,1 alice,alice 50\n");
        JsonNode imported = await cell.Server.RunAsync($"admin import ~/{cell.Id}.csv --yes");
        foreach (string command in commands)
        {
            cell.Value = $"{(await cell.Server.RunAsync(command.Replace("$id", cell.Id)))["txid"]}";
        }

        return (int)imported["rows"]![0]!["id"]!;
    }

    private static async Task WriteListAsync(Cell cell, string party)
    {
        await ImportAsync(cell);
        await File.WriteAllTextAsync(
            cell.Data.Sub("list.csv"), $"{party},amount,key\n{cell.Id},1,{cell.Id}a\n{cell.Id},2,{cell.Id}b\n");
    }

    private static async Task OweAsync(Cell cell)
    {
        await ImportAsync(cell);
        await cell.Server.Data.TryAsync($"{Prompt}collect {cell.Id} 10 --key {cell.Id}");
        await cell.Server.RunAsync($"admin deposit {cell.Id} 40");
    }

    private static Task ProposeKeyAsync(Cell cell)
    {
        using KeyPair keys = KeyPair.Create();
        cell.Value = keys.PublicKey.ToString();
        return ImportAsync(cell);
    }

    private static async Task InviteAsync(Cell cell)
    {
        cell.Marker = $"\"account\":{await ImportAsync(cell)},";
        File.Copy(InvitationOf(cell), cell.Data.Sub("invitation"));
    }

    private static async Task ClaimAsync(Cell cell)
    {
        await InviteAsync(cell);
        await cell.Data.RunAsync("client --claim ~/invitation --yes -c help");
    }

    // As releases before 0.12.0 did.
    private static async Task CloseWithoutRevokingAsync(Cell cell)
    {
        await using Server old = new();
        await old.StartAsync("bank --deposit 0");
        await old.RunAsync($"client --name {cell.Id} --bank {old.Url} -c balance");
        await old.RunAsync($"admin close {cell.Id}");
        await old.StopAsync();
        using (SqliteConnection database = new($"Data Source={old.Data.Sub("bank", "ledger.db")};Pooling=false"))
        {
            await database.OpenAsync();
            await new SqliteCommand("DELETE FROM meta WHERE name = 'policy'", database).ExecuteNonQueryAsync();
        }

        File.Delete(old.Data.Sub("bank", "ledger.seal"));
        await cell.UseOwnBank().StartCopyAsync(old);
    }

    // A client that is interrupted may hold the lock, which would delay the cells at the shared bank.
    private static async Task OpenAccountAsync(Cell cell)
    {
        await cell.UseOwnBank().StartAsync("bank");
        await cell.Data.RunAsync($"client --name bob --bank {cell.Server.Url} -c balance");
    }

    private static async Task FundAsync(Cell cell)
    {
        JsonNode payer = await cell.Data.RunAsync("wallet new --plain");
        cell.Marker = $"{(await cell.Data.RunAsync("wallet new --plain --name payee"))["address"]}";
        await cell.Server.RunAsync($"wallet send {payer["address"]} 5 --wait --node {cell.Server.Url}");
    }

    private static async Task LosePaymentAsync(Cell cell)
    {
        await FundAsync(cell);
        await using FaultProxy proxy = await FaultProxy.StartAsync(cell.Server.Url, Fault.LostRequest);
        RunResult lost = await cell.Data.TryAsync($"wallet send payee 1 --node {proxy.Url}");
        cell.Value = $"{CommandText.LastObject(lost.Output)["txid"]}";
    }
}
