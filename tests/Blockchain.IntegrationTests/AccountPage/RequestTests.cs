using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;
using ZXing;
using ZXing.QrCode;

namespace Blockchain.IntegrationTests.AccountPage;

/// <summary>Request links, and the form that does not wait for the client, under <c>client --web</c>.</summary>
[Collection(BrowserTests.Name)]
public sealed class RequestTests(Chromium browser)
{
    public const string Memo = "<b>Dues</b> 100% #1/2 🌱";
    public const string AlreadyPaid = "This request was already paid from your account.";

    [BrowserFact]
    public async Task A_pasted_request_is_paid_once_despite_a_lost_reply_and_a_reload()
    {
        await using Club club = await Club.StartAsync();
        await using Visit bob = await Visit.AsAsync(browser, club, "bob");
        string link = await MakeAsync(bob, "7,5");
        await bob.SeeAsync("Your bank has no public page");
        await bob.CheckOnPhoneAsync("request-link");
        await bob.Page.ReloadAsync();
        await Assertions.Expect(bob.Page.GetByLabel("Link", new() { Exact = true })).ToHaveValueAsync(link);

        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        await PasteAsync(maria, link[..^1]);
        await maria.SeeAsync("This link is damaged or incomplete.");
        await maria.CheckOnPhoneAsync("request-paste");
        await PasteAsync(maria, $"{link} or {await MakeAsync(bob, "1")}");
        await maria.SeeAsync("This has several request links.");
        await PasteAsync(maria, $"Pizza #3: <{link[..70]}\n{link[70..]}> again: {link} face {link[..40]}…");
        await maria.OnAsync("Review this");
        (await maria.Page.InnerTextAsync("main")).Should()
            .ContainAll("María García", "Bob Stone", "7.50", Memo, "Anyone can make");
        await maria.CheckAsync("request-review");
        (await club.MemosOfAsync("maria")).Should().BeEmpty();

        await maria.Page.RouteAsync("**/transfers*", async route =>
        {
            await route.FetchAsync();
            await route.AbortAsync();
        });
        await maria.ConfirmAsync("Checking what happened");
        await maria.Page.UnrouteAllAsync(new() { Behavior = UnrouteBehavior.IgnoreErrors });
        await maria.Page.ReloadAsync();
        await maria.OnAsync("Paid");
        await PasteAsync(maria, link);
        await maria.SeeAsync(AlreadyPaid);

        (await club.MemosOfAsync("maria")).Should().Equal(Memo);

        await bob.GoAsync("Overview", "Bob Stone");
        await bob.PressAsync("From María García");
        await bob.TypeAsync("Amount", "2");
        await bob.PressAsync("Review");
        await bob.ConfirmAsync("Paid");
        await maria.SeeAsync("bob has since refunded 2.00.");
        await maria.CheckOnPhoneAsync("request-refunded");
        await maria.GoAsync("Overview", "María García");
        await maria.PressAsync("Refund from");
        await maria.PressAsync("Payment of 7.50 on");
        await maria.OnAsync("To Bob Stone");
        (await maria.Page.InnerTextAsync(".facts")).Should().MatchRegex(@"Given back\s+2\.00");
        maria.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task A_request_that_cannot_be_made_or_paid_says_why()
    {
        await using Club club = await Club.StartAsync();
        await club.RunAsync("admin", "close", "cy");
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        string ledger = (string)(await maria.RunningAsync())["account"]!["ledger"]!;

        await EnterAsync(maria, "0");
        await maria.SeeAsync("The amount must be positive");
        await maria.CheckOnPhoneAsync("request-form");
        (string Ledger, string Payee, string Amount, string Memo, string Error)[] links =
        [
            (new string('0', 64), "bob", "1.00", "", "This request is for another ledger"),
            (ledger, "nobody", "1.00", "", "an account named nobody, which is not in your records"),
            (ledger, "bob", "-1.00", "", "This link is damaged"),
            (ledger, "cy", "1.00", "", "is closed"),
            (ledger, "bob", "1.00", "\u202e00.1", "invisible directional mark"),
        ];
        foreach ((string id, string payee, string amount, string memo, string error) in links)
        {
            await maria.Page.EvaluateAsync(
                """
                async ([ledger, name, amount, memo]) => location.hash =
                    (await import("/member/request-link.js")).newRequest({ ledger, owner: { name } }, amount, memo)
                """,
                new[] { id, payee, amount, memo });
            await maria.SeeAsync(error);
            await Assertions.Expect(maria.Page.GetByRole(AriaRole.Button, new() { Name = "Confirm" }))
                .ToHaveCountAsync(0);
        }

        // The link itself, and then every truncation, deletion and substitution of a character.
        string[] keys = await maria.Page.EvaluateAsync<string[]>("""
            async ledger => {
                const { newRequest, readRequest } = await import("/member/request-link.js");
                const link = newRequest({ ledger, owner: { name: "bob" } }, "12.50", "Dues");
                const damaged = [...link].flatMap((own, at) => [link.slice(0, at), ...["", ..."019afAZz-_.%/"]
                    .filter(other => other !== own).map(other => link.slice(0, at) + other + link.slice(at + 1))]);
                return [link, ...damaged].map(readRequest).filter(Boolean).map(request => request.key);
            }
            """, ledger);
        keys.Should().ContainSingle().Which.Should().MatchRegex("^request-[0-9a-f]{32}$");
        maria.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task Pay_takes_input_while_the_client_starts_and_Review_waits_until_it_is_up_to_date()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        await Conditions.UntilAsync(
            () => maria.Page.EvaluateAsync<bool>("'last-known' in localStorage"), "the names are stored",
            ProcessRunner.Patience);

        // A short ledger passes through these states too quickly.
        JsonNode behind = await maria.RunningAsync();
        behind["isCurrent"] = false;
        string running = """{"name": "maria", "account": null, "verified": 0, "isBankReachable": true}""";
        await maria.Page.RouteAsync(
            "**/page/state", route => route.FulfillAsync(new() { Body = $$"""{"running": {{running}}}""" }));
        await maria.Page.ReloadAsync();
        await maria.OnAsync("Opening your account");
        await maria.PressAsync("Pay someone");
        await maria.ChooseAsync("bob");
        await maria.TypeAsync("Amount", "2");
        await maria.PressAsync("Review");
        await maria.SeeAsync("The review opens when your account is up to date.");

        running = behind.ToJsonString();
        await maria.SeeAsync("You can spend");
        await maria.TypeAsync("Memo", "typed meanwhile");
        await maria.CheckOnPhoneAsync("pay-waiting");
        await maria.OnAsync("Pay");
        await maria.Page.UnrouteAllAsync();

        await maria.ConfirmAsync("Paid");
        (await club.MemosOfAsync("maria")).Should().Equal("typed meanwhile");
        maria.ExpectNoErrors();
    }

    /// <returns>The link, which the QR code must hold too.</returns>
    internal static async Task<string> MakeAsync(PageDriver payee, string amount)
    {
        await EnterAsync(payee, amount);
        await payee.OnAsync("Your request");
        string link = await payee.Page.GetByLabel("Link", new() { Exact = true }).InputValueAsync();
        const int Size = 400;
        string gray = await payee.Page.GetByAltText("QR code").EvaluateAsync<string>("""
            async (image, size) => {
                await image.decode();
                const canvas = new OffscreenCanvas(size, size).getContext("2d");
                canvas.drawImage(image, 0, 0, size, size);
                const reds = canvas.getImageData(0, 0, size, size).data.filter((_, i) => i % 4 === 0);
                return btoa(Array.from(reds, red => String.fromCharCode(red)).join(""));
            }
            """, Size);
        RGBLuminanceSource pixels =
            new(Convert.FromBase64String(gray), Size, Size, RGBLuminanceSource.BitmapFormat.Gray8);
        Dictionary<DecodeHintType, object> hints = new() { [DecodeHintType.PURE_BARCODE] = true };
        (new QRCodeReader().decode(new(new ZXing.Common.HybridBinarizer(pixels)), hints)?.Text).Should().Be(link);
        return link;
    }

    internal static async Task PasteAsync(PageDriver payer, string link)
    {
        await payer.GoAsync("Pay", "Pay");
        await payer.PressAsync("Paste a request link");
        await payer.OnAsync("Paste a request link");
        await payer.TypeAsync("Link", link);
        await payer.PressAsync("Continue");
    }

    private static async Task EnterAsync(PageDriver payee, string amount)
    {
        await payee.Page.EvaluateAsync("location.hash = '#/request'");
        await payee.OnAsync("Request money");
        await payee.TypeAsync("Amount", amount);
        await payee.TypeAsync("Memo", Memo);
        await payee.PressAsync("Make the link");
    }
}
