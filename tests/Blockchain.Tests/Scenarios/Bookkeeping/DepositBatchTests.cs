using System.Net;
using System.Text;
using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Store;
using Blockchain.Cli;
using Blockchain.Client.Hosting;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Client;
using Blockchain.Tests.Format;
using Blockchain.Tests.Scenarios.Import;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Bookkeeping;

[Slow]
public sealed class DepositBatchTests
{
    [Theory]
    [InlineData("")]
    [InlineData("2025-12-31")]
    public async Task A_list_shares_view_changes_and_every_verifier_accepts_them(string date)
    {
        await using Site site = await Site.StartAsync();
        ClientHost ann = await site.MemberAsync("ann");
        int epoch = (await site.StatusAsync()).Epoch;

        DepositListDto list = await site.RunListAsync<DepositListDto>(
            "deposit", $"to,amount,key,date\nann,1,first,\n{Rows(DepositBatcher.Size, $",{date}")}");

        (await site.StatusAsync()).Epoch.Should().Be(epoch + 2);
        await SmallNetwork.UntilAsync(ann, process => process.Ledger.Epoch == epoch + 2);
        using IBankApi api = Rest.Bank(site.Invitation!);
        List<Block> blocks = [.. await api.GetBlocksAsync(0, 100, default)];
        list.Rows.Should().AllSatisfy(row => (row.Status, row.Key).Should()
            .Be(("SUCCESS", blocks[(int)row.Block!].Movement!.Value.Transfer.PaymentKey)));
        IndependentLedger independent = new();
        blocks.ForEach(block => independent.Add(block.Canonical.ToArray()));
        independent.Finish();
        independent.Balances.Values.Should().Equal((11 + DepositBatcher.Size) * 100);
        string export = site.PathOf("export.jsonl");
        (await CommandLine.RunAsync(["export", $"{site.Invitation}", "--output", export, "--data", site.Data]))
            .Should().Be(0);
        Verifiers.ExpectFromPython(await File.ReadAllTextAsync(export), 0, $"{blocks.Count} blocks");
    }

    [Theory]
    [InlineData(true, 47)]
    [InlineData(false, 6)]
    public async Task Batches_grow_only_while_nobody_is_in_the_lock_group(bool hasMember, int views)
    {
        await using Site site = await Site.StartAsync();
        await (hasMember ? site.MemberAsync("ann") : (Task)site.ImportAsync("name\nann\n"));
        int epoch = (await site.StatusAsync()).Epoch;

        // 8 + 16 + 32 + 64 + 128 + 128 rows.
        DepositListDto list = await site.RunListAsync<DepositListDto>("deposit", $"to,amount,key\n{Rows(376)}");

        list.Rows.Should().HaveCount(376).And.OnlyContain(row => row.Status == "SUCCESS");
        (await site.StatusAsync()).Epoch.Should().Be(epoch + views);
    }

    [Fact]
    public async Task A_member_that_is_waiting_has_its_turn_between_two_batches()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("ann"));
        ClientHost bob = await site.MemberAsync("bob", hold: TimeSpan.FromSeconds(1));
        BankAdmin admin = new(site.Bank.Service);
        DepositBatchBody batch = new([new("ann", "1"), new("ann", "1")]);
        await admin.DepositBatchAsync(batch, default);
        Task<ClientEvent.Settled> paying = SmallNetwork.PayAsync(bob, 1, 1_00);
        await SmallNetwork.UntilAsync(bob, process => process.InCriticalSection || paying.IsCompleted);

        await admin.DepositBatchAsync(batch, default);
        DepositBatchDto second = await admin.DepositBatchAsync(batch, default);

        (await paying).Index.Should().BeLessThan(second.Results[0].Block!.Value);
    }

    [Fact]
    public async Task A_list_skips_a_row_that_was_deposited_meanwhile_and_stops_at_a_refused_one()
    {
        await using Site site = await Site.StartAsync();
        await site.ImportAsync("name\nann\ngone\n");
        DepositListDto plan = await site.RunListAsync<DepositListDto>(
            "deposit", $"to,amount,key\n{Rows(4)}gone,1,x\nann,1,y\n", "--dry-run");
        await site.AdminAsync("deposit", "ann", "1", "--key", "row1");
        await site.AdminAsync("close", "gone");
        using HttpClient http = Connect(site);
        DepositRun run = new(Rest.Over<IBankAdmin>(http, AdminJson.Default), new(), isConfirmed: false);

        (await run.BookAsync(new([]), plan with { Rows = plan.Rows[..3] }, default)).Rows.Select(row => row.Status)
            .Should().Equal("SUCCESS", "DEPOSITED_BEFORE", "SUCCESS");
        CliException stopped =
            await Assert.ThrowsAsync<CliException>(() => run.BookAsync(new([]), plan, default));

        stopped.Message.Should().Match("*stopped at line 6: the account of gone is closed*");
        (stopped.ExitCode, await site.BalancesAsync()).Should().Be((ExitCode.Failed, "ann 4.00, gone 0.00"));
    }

    [Fact]
    public async Task A_batch_books_nothing_that_a_single_deposit_would_not()
    {
        await using Site site = await Site.StartAsync();
        await site.ImportAsync("name\nann\n");
        using HttpClient http = Connect(site);
        IBankAdmin bank = Rest.Over<IBankAdmin>(http, AdminJson.Default);
        DepositBody plain = new("ann", "1"), similar = plain with { Key = "K" };

        (await SendAsync(plain with { Key = "k" }, similar)).Results.Should().ContainSingle();
        (await Assert.ThrowsAsync<ApiException>(() => SendAsync(similar, plain with { Key = "a" })))
            .Type.Should().EndWith("lookalike");
        (await SendAsync(plain with { Key = "a" }, plain with { Key = "b" }, plain with { DryRun = true })).Results
            .Should().HaveCount(2);
        (await Assert.ThrowsAsync<ApiException>(() => SendAsync(plain with { Key = "c" }, plain))).Message
            .Should().Contain("an idempotency key is required");
        (await Assert.ThrowsAsync<ApiException>(() => bank.DepositAsync(plain, default))).Status.Should().Be(400);
        foreach (string deposits in new[] { "null", "[]", "[null]", """[{"account":"ann"}]""" })
        {
            using StringContent body = new($$"""{"deposits":{{deposits}}}""", Encoding.UTF8, "application/json");
            (await http.PostAsync(AdminRoutes.Deposits, body)).StatusCode.Should().Be(HttpStatusCode.BadRequest);
        }

        (await site.BalancesAsync()).Should().Be("ann 3.00");

        Task<DepositBatchDto> SendAsync(params DepositBody[] batch) => bank.DepositBatchAsync(new(batch), default);
    }

    private static string Rows(int count, string more = "") =>
        string.Concat(Enumerable.Range(0, count).Select(i => $"ann,1,row{i}{more}\n"));

    private static HttpClient Connect(Site site) =>
        new(new DirectHandler(AdminCredential.Find(site.Folder)!, null)) { BaseAddress = site.Bank.Address };
}
