using Blockchain.Client;
using Blockchain.Client.Hosting;
using Blockchain.Tests.Scenarios.Import;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Guidance;

/// <summary>Follows what the bank advises about repeating a deposit or an import.</summary>
[Slow]
public sealed class PaymentOperatorAdviceTests
{
    [Theory]
    [InlineData("--key inv-1 --date 2024-05-01", "give it a new key", "--key b --date 2024-05-01 --allow-similar")]
    [InlineData("--key b --date 2024-05-01", "add --allow-similar", "--key b --date 2024-05-01 --allow-similar")]
    [InlineData("--key inv-1 --memo cash", "Use a new key only for a second", "--key b --memo cash")]
    [InlineData("--key INV-1", "Use that key, or add --allow-similar", "--key INV-1 --allow-similar")]
    [InlineData("--key in\u200dv-1", "Use that key, or a clearly different one", "--key b")]
    public async Task The_original_deposit_books_nothing_and_the_way_to_a_second_books_one(
        string refused, string advice, string second)
    {
        await using Site site = await Site.StartAsync();
        await site.ImportAsync("name,balance\nann,0\n");
        await DepositAsync("--key inv-1");
        (await Record.ExceptionAsync(() => DepositAsync(refused)))!.Message.Should().Contain(advice);

        await DepositAsync("--key inv-1");
        (await site.BalancesAsync()).Should().Be("ann 5.00");

        await DepositAsync(second);
        (await site.BalancesAsync()).Should().Be("ann 10.00");

        Task DepositAsync(string options) => site.AdminAsync(["deposit", "ann", "5", .. options.Split(' ')]);
    }

    [Theory]
    [InlineData("name,amount,date\nann,5,2024-05-01\n", false)]
    [InlineData("name,amount\nann,5\n", false)]
    [InlineData("name,amount,date\nann,5,2024-05-02\n", true)]
    public async Task Another_download_under_a_new_prefix_books_only_its_new_rows(string first, bool hasOtherDate)
    {
        const string New = "name,amount,date\nann,5,2024-04-01\n", Download = New + "ann,5,2024-05-01\n";
        await using Site site = await Site.StartAsync();
        await site.ImportAsync("name,balance\nann,0\n");
        await DepositAsync(first, "--key", "a");
        (await Record.ExceptionAsync(() => DepositAsync(Download, "--key", "a")))!
            .Message.Should().Match("*a new prefix*remove*booked with another date*");

        await DepositAsync(hasOtherDate ? New : Download, "--key", "b");

        (await site.BalancesAsync()).Should().Be("ann 10.00");

        Task DepositAsync(string csv, params string[] options) => site.RunListAsync<object>("deposit", csv, options);
    }

    [Fact]
    public async Task An_import_that_is_repeated_for_its_invitations_opens_each_account_once()
    {
        await using Site site = await Site.StartAsync();
        DirectoryInfo obstacle = Directory.CreateDirectory(site.InvitationFile("maria"));
        (await Record.ExceptionAsync(() => site.ImportAsync()))!.Message.Should().Contain("Then repeat the import");
        await Club.ClaimAsync(site.InvitationOf("club"), site.Data);

        obstacle.Delete();
        await site.ImportAsync();

        await Club.ClaimAsync(site.InvitationOf("maria"), site.Data);
        (await site.ManagedAsync()).Should().Equal("bob");
        (await site.BalancesAsync()).Should().Be("club 500.00, maria -12.50, bob 20.00");
    }

    [Fact]
    public async Task Entries_that_are_repeated_with_their_keys_after_a_fork_count_once()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("ann"));
        await Site.QuitAsync(await site.MemberAsync("ben"));
        await site.BackupAsync();
        await EnterAsync();
        await site.LoseBankAsync();
        await site.RestoreAsync();
        await site.StartBankAsync();
        await site.AdminAsync("release", "--yes");
        await site.AdminAsync("deposit", "ann", "20", "--key", "both");
        await site.RefusalOfAsync("ann");
        (await site.AdminAsync("resolve", "--yes")).Lines.Should().ContainMatch("*Use the original idempotency keys*");

        using (Rejoin rejoin = await Rejoin.InspectAsync(site.Data, "ann", null, default))
        {
            await rejoin.AcceptAsync(default);
        }

        await EnterAsync();
        (await site.BalancesAsync()).Should().Be("ann 127.00, ben 13.00");

        async Task EnterAsync()
        {
            await site.AdminAsync("deposit", "ann", "100", "--key", "lost");
            await site.AdminAsync("deposit", "ann", "20", "--key", "both");
            ClientHost ann = await site.MemberAsync("ann");
            await ann.ScriptAsync("t ben 3 --key rent");
            await Site.CheckpointedAsync(ann);
            await Site.QuitAsync(ann);
        }
    }
}
