using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Treasurer.Downloads;
using Blockchain.Bank.Treasurer.Sheets;
using Blockchain.Browser;
using Blockchain.Client.AccountPage;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Bank.Treasurer;
using Blockchain.Tests.Scenarios.Mandates;

namespace Blockchain.Tests.Scenarios.Orders;

/// <summary>Two overlapping lists are each run twice with default options. Then the ledger has exactly the intended
/// entries, or a run has failed and no entry is wrong. Lists with only harmless oddities never fail.</summary>
public sealed class ExactlyOnceTests
{
    private const int Seeds = 33;

    private delegate Task<bool> Run(GeneratedList list, string prefix);

    [Theory]
    [InlineData("command")]
    [InlineData("http")]
    [InlineData("page")]
    public async Task Downloads_are_deposited_once_or_stop(string route)
    {
        await using Desk desk = await Desk.StartAsync();
        Run run = route switch
        {
            "command" => (list, prefix) => DepositByCommandAsync(desk, list, prefix),
            "http" => (list, prefix) => DepositOverHttpAsync(desk, list, prefix),
            _ => (list, _) => DepositOnPageAsync(desk, list),
        };

        await CheckAsync(
            Enum.GetValues<Hazard>(), run,
            () => desk.Site.Bank.Service.ReadAsync(bank => Describe(bank.Ledger, bank.Ledger.KeyedDeposits), default),
            entry => desk.Site.AdminAsync(
                "deposit", entry.Account, entry.Figure, "--memo", entry.Memo, "--date", $"{entry.Date:O}",
                "--allow-similar"));
    }

    [Theory]
    [InlineData("pay", "script")]
    [InlineData("pay", "page")]
    [InlineData("collect", "script")]
    [InlineData("collect", "page")]
    public async Task Lists_are_paid_and_collected_once_or_stop(string command, string route)
    {
        await using Club club = await Club.StartAsync("club", "ann", "bob");
        foreach (string name in (string[])["club", "ann", "bob"])
        {
            await club.Site.AdminAsync("deposit", name, "100000");
            await club.RunAsync(name, name == "club" ? "b" : "allow club 100000");
        }

        await club["club"].Session.SyncAsync();
        await CheckAsync(
            [.. Enum.GetValues<Hazard>().Where(hazard => hazard < Hazard.UnsignedDebit)],
            (list, _) => route == "page" ? RunOnPageAsync(club, command, list) : RunScriptAsync(club, command, list),
            () => club.Site.Bank.Service.ReadAsync(
                bank => Describe(bank.Ledger, bank.Ledger.Find(1)!.KeyedTransfers), default),
            enterByHand: null);
    }

    private static async Task CheckAsync(
        Hazard[] hazards, Run run, Func<Task<string[]>> read, Func<Entry, Task>? enterByHand)
    {
        for (int seed = 0; seed < Seeds; seed++)
        {
            Random random = new(seed);
            Hazard hazard = seed % 3 == 0 ? Hazard.None : hazards[1 + (seed % (hazards.Length - 1))];
            Entry[] entries = GeneratedList.Entries(random, seed);

            // A download has whole days, and each day has two entries.
            GeneratedList first = GeneratedList.Of(random, entries[..2], Hazard.None, enterByHand is not null);
            bool mayOverlap =
                hazard is not (Hazard.Returned or Hazard.Canceled or Hazard.UnsignedDebit or Hazard.BlankAmount);
            int from = mayOverlap ? 2 * random.Next(2) : 2;
            GeneratedList second = GeneratedList.Of(random, entries[from..], hazard, enterByHand is not null);
            int before = (await read()).Length;
            await (hazard == Hazard.EnteredByHand ? enterByHand!(entries[^1]) : Task.CompletedTask);

            bool[] successes =
                [await run(first, $"a{seed}"), await run(second, $"b{seed}"), await run(first, $"a{seed}"),
                    await run(second, $"b{seed}")];

            List<string> missing = [.. entries[..from].Concat(second.Intended).Select(entry => $"{entry}")];
            string because = $"seed {seed}, {hazard}";
            (await read())[before..].Where(entry => !missing.Remove(entry)).ToList().Should().BeEmpty(because);
            successes.Should().Equal([true, successes[1], true, successes[1]], because);
            missing.Should().HaveCount(successes[1] ? 0 : missing.Count, because);
            (successes[1] || hazard != Hazard.None).Should().BeTrue(because);
        }
    }

    private static string[] Describe(LedgerState ledger, IEnumerable<Transfer> transfers) =>
    [
        .. from each in transfers
           select $"{ledger.Find(each.To == 1 ? each.From : each.To)!.Name} {each.Amount} {each.Memo}",
    ];

    private static async Task<bool> UnlessRefusedAsync(Func<Task<bool>> run)
    {
        try
        {
            return await run();
        }
        catch (Exception error) when (error is CliException or ApiException { Status: 409 } or InvalidDataException)
        {
            return false;
        }
    }

    private static Task<bool> DepositByCommandAsync(Desk desk, GeneratedList list, string prefix) =>
        UnlessRefusedAsync(async () =>
        {
            await File.WriteAllBytesAsync(desk.Site.PathOf("list.csv"), list.Bytes);
            AdminReply reply = await desk.Site.AdminAsync(
            [
                "deposit", desk.Site.PathOf("list.csv"), "--key", prefix, "--sign", "positive",
                .. list.Columns.Select(column => $"--column={column}"),
            ]);
            return reply.ExitCode == 0;
        });

    // The steps of the reference.
    private static Task<bool> DepositOverHttpAsync(Desk desk, GeneratedList list, string prefix) => UnlessRefusedAsync(
        () => RunningBank.CallAsync(desk.Site.Folder, async (bank, _) =>
        {
            ListOptions options = new(list.Columns, KeyPrefix: prefix) { Sign = "positive" };
            DepositListDto plan = await bank.CheckDepositsAsync(new(list.Bytes) { Options = options }, default);
            DepositBody[] ready =
            [
                .. plan.Rows.Where(row => row.Status == RowStates.Ready && plan.Warnings is [])
                    .Select(row => new DepositBody(row.Name, row.Amount, row.Memo, row.Key) { Date = row.Date }),
            ];
            while (ready is [_, ..])
            {
                ready = ready[(await bank.DepositBatchAsync(new(ready), default)).Results.Length..];
            }

            return plan.Warnings is [] && plan.Rows.All(row => row.Status != RowStates.Held);
        }, string.Empty));

    // This treasurer confirms only what raises no question.
    private static async Task<bool> DepositOnPageAsync(Desk desk, GeneratedList list)
    {
        DownloadRequest request = Desk.Download("", ("ann", "ann"), ("bob", "bob")) with
        {
            File = list.Bytes,
            Columns = ColumnChoices.None with { Columns = list.Columns },
        };
        if ((await desk.SendAsync("POST /page/download", request)).Status != System.Net.HttpStatusCode.OK
            || (await desk.CheckAsync(request)).Review is not { Warnings: [], ByHand: var byHand })
        {
            return false;
        }

        await desk.DecideAsync(request, [.. byHand.Where(each => each.Proposal is null).Select(e => e.Elsewhere)]);
        return (await desk.BookAsync(request)).Review!.Rows.All(
            row => row.Status is RowStates.Success or RowStates.DepositedBefore or DownloadStates.Withdraw);
    }

    private static IEnumerable<string> ColumnsOf(string command, GeneratedList list) =>
        list.Columns.Select(column => column == "to=to" && command == "collect" ? "from=to" : column);

    private static async Task<bool> RunScriptAsync(Club club, string command, GeneratedList list)
    {
        await File.WriteAllBytesAsync(club.Site.PathOf("list.csv"), list.Bytes);
        string columns = string.Concat(ColumnsOf(command, list).Select(column => $" --column '{column}'"));
        string sign = list.HasDebits ? " --sign +" : "";
        return (await club.TryAsync("club", $"{command} '{club.Site.PathOf("list.csv")}'{sign}{columns}")).Exit == 0;
    }

    private static Task<bool> RunOnPageAsync(Club club, string command, GeneratedList list) => UnlessRefusedAsync(
        async () => await SendAsync(club, command, list) is { Errors: [], Conflicts: [], Missing: [], Doubts: [] } plan
            && (await SendAsync(club, command, list, "reviewed", plan.Unpaid)).Rows.All(row => row.Reason is null));

    private static async Task<ListAnswer> SendAsync(Club club, string command, GeneratedList list, params string[] more)
    {
        string[] query =
        [
            "collect", $"{command == "collect"}", "allowSimilar", "false", .. more,
            .. list.HasDebits ? ["sign", "positive"] : (string[])[],
            .. ColumnsOf(command, list).SelectMany(column => new[] { "column", column }),
        ];
        TabRequest request = new(query, [], list.Bytes);
        return (ListAnswer)(await ListEndpoint.RunAsync(request, club["club"].Application)).Body!;
    }
}
