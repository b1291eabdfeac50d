using System.Text.RegularExpressions;
using Blockchain.Benchmarks.Joining;
using Blockchain.Core;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>A tab's first visit to a ledger of single payments.</summary>
[Collection(TabCollection.Name)]
public sealed class TabOldLedgerTests(Chromium browser)
{
    /// <summary>Holds the worker's requests for pages from an index on, and counts the signatures that WebCrypto
    /// and the managed code verify.</summary>
    private const string Watch = """
        heldFrom => {
            globalThis.verified = globalThis.checkedAgain = 0;
            const [send, post, verify] = [fetch, postMessage, crypto.subtle?.verify];
            globalThis.postMessage = message => (checkedAgain += message.signatures ?? 0, post(message));
            globalThis.fetch = (url, options) => {
                const from = Number(/from=(\d+)&limit=4096/.exec(url)?.[1] ?? -1);
                return from < heldFrom ? send(url, options) : new Promise(() => {});
            };
            if (verify) {
                crypto.subtle.verify = (...parameters) => (verified++, verify.apply(crypto.subtle, parameters));
            }
        }
        """;

    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task A_first_download_shows_its_progress_and_resumes_after_a_reload()
    {
        await using WebBank bank = await StartAsync(Limits.FetchBlocks + 500, LedgerForgery.None);
        await using Phone bob = new(browser);
        IWorker worker = await JoinAsync(bob, bank, heldFrom: Limits.FetchBlocks);
        await bob.SeeAsync("Records checked: 4,096 of 4,598");
        (await worker.EvaluateAsync<int>("verified")).Should().Be(1_363, "WebCrypto checks every payment of the page");
        (await worker.EvaluateAsync<int>("checkedAgain")).Should().Be(0);

        await bob.AwaitCheckpointAsync(bank, Limits.FetchBlocks - 1);
        await bob.QuitAsync();
        long downloaded = bank.Network.BytesBack;
        await bob.OpenAsync(bank.Link.Replace("class.test", "127.0.0.1"));

        await bob.OnAsync("bob");
        (bank.Network.BytesBack - downloaded).Should().BeLessThan(150_000, "the first page has about 250,000 bytes");
        bob.ExpectNoErrors();
    }

    [TabFact]
    public async Task A_false_signature_raises_the_alarm_with_and_without_WebCrypto()
    {
        foreach (LedgerForgery forgery in new[] { LedgerForgery.BadSignature, LedgerForgery.ReplacedKey })
        {
            await using WebBank bank = await StartAsync(200, forgery);
            string terminal = (await ProcessRunner.RunAsync(
                bank.Office, "client", "--bank", bank.Address, "--name", "ann", "-c", "balance")).ToString();
            string alarm = Regex.Match(terminal, @"block \d+ of .*BadSignature").Value;
            alarm.Should().NotBeEmpty(terminal);
            foreach (string host in new[] { "class.test", "127.0.0.1" })
            {
                await using Phone phone = new(browser);
                IWorker worker = await JoinAsync(phone, bank, int.MaxValue, host, name: $"on-{host[0]}");

                await phone.OnAsync("ALARM: the records disagree");
                (await phone.Page.Locator("main").TextContentAsync()).Should().Contain(alarm);
                (await worker.EvaluateAsync<int>("verified") > 0).Should().Be(host == "127.0.0.1");
            }
        }
    }

    private static async Task<WebBank> StartAsync(int blocks, LedgerForgery forgery)
    {
        WebBank bank = WebBank.Prepare();
        RealisticLedger.Write(bank.Office.Path, blocks, accounts: 3, forgery);
        await bank.StartAsync();
        await bank.ReadLinkAsync();
        return bank;
    }

    private static async Task<IWorker> JoinAsync(
        Phone phone, WebBank bank, int heldFrom, string host = "127.0.0.1", string name = "bob")
    {
        await phone.OpenAsync(bank.Link.Replace("class.test", host));
        await phone.TypeAsync("Choose an account name", name);
        IWorker worker = phone.Page.Workers.Single();
        await worker.EvaluateAsync<object>(Watch, heldFrom);
        await phone.PressAsync("Open my account");
        return worker;
    }
}
