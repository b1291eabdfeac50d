using System.Text;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.AccountPage;

/// <summary>What the group's account does on its page, and what the page says when the bank fails.</summary>
[Collection(BrowserTests.Name)]
public sealed class GroupAccountTests(Chromium browser)
{
    [BrowserFact]
    public async Task The_group_collects_and_pays_lists_and_corrects_a_deposit()
    {
        await using Club club = await Club.StartAsync();
        await using Visit page = await Visit.AsAsync(browser, club, "club");
        string dues = $"from;amount;key;memo\nmaria;10,00;m-1;Dues\nbob;25,00;b-1;Dues\n{Club.LongName};1,00;x-1;Dues";

        await page.GoAsync("Lists", "Lists");
        await CheckListAsync(page, "from,amount,key\nnobody,1,a\n");
        await page.SeeAsync("line 2: there is no account named nobody.");
        await CheckListAsync(page, dues);
        await page.SeeAsync("3 rows: 1 ready, 2 not paid.");
        await page.SeeAsync("There is not enough money in the account.");
        await page.CheckAsync("list");
        (await club.MemosOfAsync("club")).Should().BeEmpty();
        await club.ActAsAsync("cy", "allow club 1");
        await CheckListAsync(page, "from,amount,key\nmaria,1,m-0\ncy,1,c-0\n");
        await page.SeeAsync("Collect 1.00");
        await club.RunAsync("admin", "deposit", "cy", "1");
        await page.PressAsync("Collect 1.00");
        await page.SeeAsync("More rows can be paid now than you reviewed.");
        await CheckListAsync(page, dues);
        await page.PressAsync("Collect 10.00");
        await page.SeeAsync("3 rows: 1 paid, 2 not paid.");
        await CheckListAsync(page, dues);
        await page.SeeAsync("There is nothing to collect now.");
        await page.Page.GetByLabel("What do you want to do?").SelectOptionAsync("pay");
        await CheckListAsync(page, "to,amount,key,memo\ncy,2.50,p-1,Compost\n");
        await page.PressAsync("Pay 2.50");
        await page.SeeAsync("1 row: 1 paid.");
        (await club.MemosOfAsync("club")).Should().Equal("Dues", "Compost");

        await club.RunAsync("admin", "deposit", "maria", "500");
        await page.GoAsync("Guardians", "Guardians");
        await page.PressAsync("María García");
        await page.PressAsync("+500.00");
        await page.TypeAsync("Amount to take back", "450");
        await page.CheckAsync("correct");
        await page.PressAsync("Review");
        await page.ConfirmAsync("Done");
        await using Visit bob = await Visit.AsAsync(browser, club, "bob");
        await bob.SeeAsync("You are asked to approve 1 request");
        await bob.PressAsync("Review");
        await bob.SeeAsync("club approved reducing a deposit to 50.00");
        await bob.CheckAsync("approvals");
        await bob.PressAsync("Review");

        // The response says "pending" before the approval settles, so that request does not go on to correct anything.
        await bob.OnAsync("Review this");
        await using (ProcessRunner slow = ProcessRunner.Start(
            club.Office, "client", "--manage", club.InvitationOf("cy"), "--delay", "60s", "--stay", "--json"))
        {
            await slow.WaitForOutputAsync("\"event\":\"view\"");
            await bob.ConfirmAsync("Waiting");
        }

        await bob.OnAsync("Done");
        await bob.GoAsync("Overview", "Bob Stone");
        (await bob.Page.InnerTextAsync("main")).Should().NotContain("asked to approve");
        (await club.ActAsAsync("maria", "balance")).Should().Contain("82.50");
        page.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task A_sheet_with_its_own_headings_and_no_keys_is_collected_once_through_the_menus()
    {
        await using Club club = await Club.StartAsync();
        await using Visit page = await Visit.AsAsync(browser, club, "club");
        await page.GoAsync("Lists", "Lists");

        await CheckListAsync(page, """
            Household;Price & tax;<b>Order</b>;Status;Pickup
            María García;10,00;Apples;Delivered;North
            Bob Stone;4,00;Pears;Cancelled;North
            Bob Stone;2,50;Plums;Delivered;South
            Cy Young;0,00;;Delivered;South

            """);
        await page.SeeAsync("Choose the column for \"Who pays\".");
        await ChooseAsync("Household", "Who pays");
        await ChooseAsync("Price & tax", "Amount");
        await ChooseAsync("<b>Order</b>", "Memo");
        await page.TypeAsync("Name of this list", "week-1");
        await page.PressAsync("Check the list");
        await page.SeeAsync("Delivered 2 rows 12.50; Cancelled 1 row 4.00");
        await page.CheckAsync("list-conflict");
        await ChooseAsync("Status", "Only: Delivered");
        await page.PressAsync("Check the list");
        await page.SeeAsync("North 1 row 10.00; South 1 row 2.50");
        await page.CheckAsync("list-columns");
        await page.PressAsync("Collect 12.50");
        await page.SeeAsync("2 rows: 2 paid.");
        await page.PressAsync("Check the list");
        await page.SeeAsync("2 rows: 2 paid earlier.");
        await CheckListAsync(page, "to,amount,key\nmaria,1,a\n");
        await page.SeeAsync("Is the right action chosen above?");
        await CheckListAsync(page, "from,amount,key\nmaria,1,a\n");
        await page.SeeAsync("1 row: 1 ready.");

        await CheckListAsync(page, "from,amount,amount,key\nmaria,1,2,a\n");
        await ChooseAsync("Column 3 (amount)", "Amount");
        await page.PressAsync("Check the list");
        await page.SeeAsync("Collect 2.00");

        await page.Page.GetByLabel("The file has no heading row").CheckAsync();
        await CheckListAsync(page, "maria;-1,50;Figs\nbob;3,00;Refund\n");
        await ChooseAsync("Column 1 (maria)", "Who pays");
        await ChooseAsync("Column 2 (-1,50)", "Amount");
        await ChooseAsync("Column 3 (Figs)", "Memo");
        await ChooseAsync("Rows to use", "Only negative amounts, without their sign");
        await page.TypeAsync("Name of this list", "week-2");
        await page.PressAsync("Check the list");
        await page.SeeAsync("1 row: 1 ready.");
        await page.CheckAsync("list-positions");
        await page.PressAsync("Collect 1.50");
        await page.SeeAsync("1 row: 1 paid.");

        await page.Page.GetByLabel("The file has no heading row").UncheckAsync();
        await CheckListAsync(page, "from,amount,key,Shelf\nmaria,1,b,x\n,1,,\n");
        await page.SeeAsync("1 row: 1 ready.");
        (await page.Page.Locator(".note-warn li").AllTextContentsAsync()).Should().ContainSingle()
            .Which.Should().Contain("may be a total");
        await page.CheckAsync("list-doubt");

        (await club.MemosOfAsync("club")).Should().Equal("Apples", "Plums", "Figs");
        page.ExpectNoErrors();

        Task ChooseAsync(string heading, string label) => page.Page.GetByLabel(heading, new() { Exact = true })
            .SelectOptionAsync(new SelectOptionValue { Label = label });
    }

    [BrowserFact]
    public async Task A_list_whose_answer_was_lost_is_paid_once_under_the_same_name()
    {
        await using Club club = await Club.StartAsync();
        await using Visit page = await Visit.AsAsync(browser, club, "club");
        await page.GoAsync("Lists", "Lists");
        await CheckAsAsync("may");
        await page.Page.RouteAsync("**/page/lists?*reviewed=*", async route =>
        {
            await route.FetchAsync();
            await route.AbortAsync();
        });
        await page.PressAsync("Collect 3.00");
        await page.SeeAsync("any name that you gave the list");

        await page.Page.ReloadAsync();
        await CheckAsAsync("dues");
        await page.SeeAsync("1 row: 1 ready.");
        await page.SeeAsync("You just asked for 1 of these rows");
        await page.Page.ReloadAsync();
        await CheckAsAsync("may");

        await page.SeeAsync("1 row: 1 paid earlier.");
        (await club.MemosOfAsync("club")).Should().Equal("Dues");

        async Task CheckAsAsync(string name)
        {
            await CheckListAsync(page, "from,amount,memo\nmaria,3,Dues\n");
            await page.TypeAsync("Name of this list", name);
            await page.PressAsync("Check the list");
        }
    }

    [BrowserFact]
    public async Task An_unreachable_or_moved_bank_and_an_alarm_say_what_to_do()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        (string bank, string copy) = (club.Office.Sub("bank"), club.Office.Sub("copy"));

        await club.StopBankAsync();
        await maria.SeeAsync("The bank cannot be reached.");
        await maria.SeeAsync("It last reached the bank on");
        await Assertions.Expect(maria.Page.Locator("#lost")).Not.ToHaveClassAsync("urgent");
        await maria.CheckAsync("unreachable");
        (await maria.Page.InnerTextAsync("#lost")).Should().NotContain("pending", "nothing will be sent by itself");
        Directory.CreateDirectory(copy);
        Array.ForEach(Directory.GetFiles(bank), file => File.Copy(file, Path.Combine(copy, Path.GetFileName(file))));
        File.Delete(Path.Combine(copy, "origin"));
        await club.StartBankAsync();
        await maria.SeeAsync("Up to date.");
        await club.StopBankAsync();
        await club.StartBankAsync(hasMoved: true);
        await maria.GoAsync("Settings", "Settings");
        await maria.PressAsync("Use another account");
        await maria.TypeAsync("Invitation", await club.RunAsync("invite"));
        await maria.PressAsync("Continue");
        await maria.PressAsync("Continue as maria");
        await maria.SeeAsync("Up to date.");
        await maria.ReviewPaymentAsync("bob", "1", "lost at the bank");
        await maria.ConfirmAsync("Paid");

        // A client that has just paid is still a member, and does not stop being one when it loses the bank.
        await club.StopBankAsync();
        await maria.SeeAsync("The bank cannot be reached.");
        await maria.Page.ReloadAsync();
        await maria.SeeAsync("records verified");
        (await maria.Page.InnerTextAsync("#status")).Should().NotContain("Up to date");

        await maria.KillClientAsync();
        Directory.Delete(bank, recursive: true);
        Directory.Move(copy, bank);
        await club.StartBankAsync();
        await club.RunAsync(
            "client", "--manage", club.InvitationOf("bob"), "--bank", club.Address, "-c", "t club 1; t club 2; t cy 3");
        await maria.StartClientAsync();
        await maria.Page.GotoAsync(maria.Url.ToString());

        await maria.OnAsync("ALARM");
        await maria.SeeAsync("Tell your treasurer");
        await maria.CheckAsync("alarm");
        await Assertions.Expect(maria.Page.Locator("nav")).ToBeHiddenAsync();
        await maria.PressAsync("Quit the program");
        (await maria.Process.WaitForExitAsync()).ExitCode.Should().Be(4);
    }

    private static async Task CheckListAsync(Visit visit, string csv)
    {
        await visit.Page.GetByLabel("CSV file").SetInputFilesAsync(
            new FilePayload { Name = "list.csv", MimeType = "text/csv", Buffer = Encoding.UTF8.GetBytes(csv) });
        await visit.PressAsync("Check the list");
    }
}
