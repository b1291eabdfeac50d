using System.Net;
using System.Text.Json.Nodes;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Store;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Import;

public sealed class ImportTests
{
    [Slow]
    [Fact]
    public async Task An_import_is_planned_applied_and_repeated_with_rows_added()
    {
        await using Site site = await Site.StartAsync();
        await site.AdminAsync("admission", "closed");

        ImportDto plan = await site.ImportAsync(Club.Members, "--dry-run");
        (plan.Total, site.Bank.Blocks).Should().Be(("507.50", 1));
        plan.Rows.Should().OnlyContain(row => row.Status == "READY");
        Directory.GetFileSystemEntries(site.PathOf("bank/invitations")).Should().BeEmpty();

        await site.ImportAsync();
        string invitation = File.ReadAllText(site.InvitationFile("maria"));
        BackupTests.ShouldBeOwnerOnly(site.InvitationFile("maria"));
        await site.AdminAsync("limit", "maria", "7");
        await Club.ClaimAsync(site.InvitationOf("bob"), site.Data);
        await site.StopBankAsync();
        Directory.Delete(site.PathOf("bank/invitations"), recursive: true);
        await site.StartBankAsync();
        ImportDto again = await site.ImportAsync(Club.Members + "dana,,,,maria,club 5\n");

        again.Rows.Select(row => row.Status).Should()
            .Equal("IMPORTED_BEFORE", "IMPORTED_BEFORE", "IMPORTED_BEFORE", "IMPORTED");
        (await site.BalancesAsync()).Should().Be("club 500.00, maria -12.50, bob 20.00, dana 0.00");
        (await site.ManagedAsync()).Should().Equal("club", "maria", "dana");
        File.ReadAllText(site.InvitationFile("maria")).Should().Be(invitation);
        File.Exists(site.InvitationFile("bob")).Should().BeFalse();
        (await site.BackupAsync()).Blocks.Should().Be(site.Bank.Blocks, "a backup verifies every signature");
    }

    [Fact]
    public async Task An_import_without_allowances_notes_that_dues_need_one()
    {
        await using Site site = await Site.StartAsync();
        const string Bare = "name,balance\nclub,0\nann,20\n";

        (await site.ImportAsync(Club.Members, "--dry-run")).Notes.Should().BeEmpty();
        (await site.ImportAsync(Bare, "--dry-run")).Notes.Should().ContainMatch("*allowance*dues*");
        ImportDto done = await site.ImportAsync(Bare);

        done.Notes.Should().ContainMatch("*allowance*dues*");
        done.Warnings.Should().BeEmpty();
        (await site.ImportAsync(Bare)).Notes.Should().BeEmpty("nobody is added");
    }

    [Fact]
    public async Task A_row_that_the_ledger_contradicts_refuses_the_whole_list()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await Site.QuitAsync(await site.MemberAsync("alice"));
        await site.ImportAsync(Club.Members + "gone,,,,,\n");
        await site.AdminAsync("close", "gone");
        long blocks = site.Bank.Blocks;

        foreach ((string row, string cause) in new[]
        {
            ("ALICE,,,,,", "alice already has an account"), ("bob,,21,,club,", "with the balance 20.00"),
            ("bob,,20,1,club,", "with the limit 0.00"), ("bob,Bob,20,,club,", "with the display name"),
            ("bob,,20,,alice,", "other guardians"), ("bob,,20,,club,club 1", "another allowance*'allow'"),
            ("eve,,,,nobody,", "the guardian nobody has no account"), ("eve,,,,,Eve 5", "its own collector"),
            ("eve,,,,gone,", "gone is closed"), ("eve,,x,,,", "not an amount"),
        })
        {
            await site.Awaiting(s => s.ImportAsync($"{Club.Members.Split('\n')[0]}\nnew,,1,,,\n{row}\n", "--yes"))
                .Should().ThrowAsync<ApiException>()
                .WithMessage($"*1 error, so nothing was imported*line 3: *{cause}*");
        }

        site.Bank.Blocks.Should().Be(blocks);
    }

    [Fact]
    public async Task A_question_about_the_list_needs_a_confirmation()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await Site.QuitAsync(await site.MemberAsync("alice"));
        const string List = "name,saldo\nbob,5\n";

        await site.Awaiting(s => s.ImportAsync(List)).Should().ThrowAsync<ApiException>()
            .WithMessage("*--yes*'saldo' is ignored*");
        (await site.ImportAsync(List, "--dry-run")).Warnings.Should().ContainSingle();

        await site.ImportAsync(List, "--yes");
        (await site.BalancesAsync()).Should().Be("alice 10.00, bob 0.00");
    }

    [Fact]
    public async Task Imports_that_race_each_open_their_accounts_once_and_without_a_rate_limit()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        IBankAdmin bank = Rest.Connect<IBankAdmin>(AdminCredential.Find(site.Folder)!, AdminJson.Default);

        // The padding makes each request larger than other routes allow.
        await Task.WhenAll("aab".Select(prefix => bank.ImportAsync(
            new ImportBody(System.Text.Encoding.UTF8.GetBytes("name,note\n"
                + string.Concat(Enumerable.Range(1, 70).Select(i => $"{prefix}{i},{new string('x', 1_000)}\n")))),
            default)));

        (await site.ManagedAsync()).Should().HaveCount(140);
        (await site.BackupAsync()).Blocks.Should().Be(1 + (2 * 141));
    }

    [Fact]
    public async Task The_prompt_imports_too()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        File.WriteAllText(site.PathOf("my members.csv"), Club.Members);
        using StringWriter output = new();

        await site.Bank.CreatePrompt(output).ExecuteAsync($"import '{site.PathOf("my members.csv")}'; status", default);

        output.ToString().Should().Match("*maria  María García*-12.50*507.50 in all: 3 IMPORTED*bob*managed*")
            .And.NotContain("#claim");
    }

    [Theory]
    [InlineData("", "dry_run")]
    [InlineData("?dryRun=true", "confirm")]
    public async Task A_misplaced_dry_run_imports_nothing(string query, string field)
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        using HttpClient http = new(new DirectHandler(AdminCredential.Find(site.Folder)!));
        JsonObject body = new() { ["file"] = Convert.ToBase64String("name\nann\n"u8), [field] = true };

        using HttpResponseMessage response =
            await http.PostAsJsonAsync(new Uri(site.Bank.Address, AdminRoutes.Import + query), body);

        (response.StatusCode, site.Bank.Blocks).Should().Be((HttpStatusCode.BadRequest, 1));
    }
}
