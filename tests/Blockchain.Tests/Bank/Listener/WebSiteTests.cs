using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Web;
using Blockchain.Cli;
using Blockchain.Cli.Verbs;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Scenarios.Import;
using Microsoft.Extensions.Options;

namespace Blockchain.Tests.Bank.Listener;

/// <summary>The web listener's files, options and links.</summary>
public sealed class WebSiteTests : IAsyncLifetime
{
    private readonly WebBank _bank = new();

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => _bank.DisposeAsync();

    [Fact]
    public async Task The_first_page_links_to_a_version_that_changes_with_any_file()
    {
        const string Page = """<link href="/manifest.webmanifest"><script src="/member/app.js"></script>""";
        await using WebBank same = new(), changed = new();
        await File.AppendAllTextAsync(Path.Combine(changed.Options.Files, WebBank.Module), "!");

        string script = await LinkedScriptAsync(_bank);

        using HttpResponseMessage answer = await _bank.SendAsync($"GET {script}");
        (await answer.Content.ReadAsStringAsync()).Should().Be("member/app.js");
        $"{answer.Headers.CacheControl}".Should().Be("max-age=31536000, immutable");
        (await LinkedScriptAsync(same)).Should().Be(script);
        (await LinkedScriptAsync(changed)).Should().NotBe(script);
        (await changed.StatusAsync($"GET {script}")).Should().Be(404, "a page must not mix two versions");
        (await _bank.StatusAsync($"GET {script.Replace("member/app.js", "")}")).Should().Be(404);

        static async Task<string> LinkedScriptAsync(WebBank bank)
        {
            await File.WriteAllTextAsync(Path.Combine(bank.Options.Files, "index.html"), Page);
            await bank.StartAsync();
            using HttpResponseMessage first = await bank.SendAsync("GET /");
            string page = await first.Content.ReadAsStringAsync();
            Regex.Replace(page, "(?<=src=\")/v/[0-9a-f]{16}", "").Should().Be(Page).And.NotBe(page);
            return page.Split('"')[3];
        }
    }

    [Fact]
    public async Task Files_have_their_type_encoding_and_lifetime()
    {
        const string Module = WebBank.Module, Wasm = "application/wasm|max-age=31536000, immutable";
        await _bank.StartAsync();

        (await GetAsync("")).Should().Be("index.html||text/html; charset=utf-8|no-store");
        (await GetAsync("_framework/dotnet.js")).Should().EndWith("|text/javascript; charset=utf-8|no-cache");
        (await GetAsync("_framework/icudt.dat")).Should().Contain("application/octet-stream");
        (await GetAsync("manifest.webmanifest")).Should().Contain("application/manifest+json");
        (await GetAsync(Module)).Should().Be($"{Module}.br|br|{Wasm}");
        (await GetAsync(Module, "gzip, br;q=0")).Should().Be($"{Module}.gz|gzip|{Wasm}");
        (await GetAsync(Module, "identity")).Should().Be($"{Module}||{Wasm}");
        (await _bank.StatusAsync("GET /.hidden")).Should().Be(404);
        (await _bank.StatusAsync("GET /..%2Fbank%2Fbank.key")).Should().Be(404);

        async Task<string> GetAsync(string path, string accepted = "gzip, br")
        {
            (string line, string accept) = ($"GET /{path}", $"Accept-Encoding: {accepted}");
            using HttpResponseMessage answer = await _bank.SendAsync(line, accept);
            answer.Headers.Vary.Should().Contain("Accept-Encoding");
            answer.Headers.GetValues("Content-Security-Policy").Should().ContainMatch("default-src 'none'*wasm*");
            (await _bank.StatusAsync(line, accept, $"If-None-Match: {answer.Headers.ETag}")).Should().Be(304);
            return string.Join(
                '|', await answer.Content.ReadAsStringAsync(), answer.Content.Headers.ContentEncoding,
                answer.Content.Headers.ContentType, answer.Headers.CacheControl);
        }
    }

    [Fact]
    public async Task The_configuration_is_public_and_has_no_secret()
    {
        _bank.Tls = true;
        await _bank.StartAsync();

        using HttpResponseMessage answer = await _bank.SendAsync("GET /client.json");

        answer.Headers.CacheControl!.NoStore.Should().BeTrue();
        (await answer.Content.ReadAsStringAsync())
            .Should().Be($$"""{"bank":"{{_bank.Site.Bank.Address}}","pin":"{{_bank.BankPin}}","api":null}""");
    }

    [Fact]
    public async Task The_main_listener_explains_an_invitation_that_is_opened_in_a_browser()
    {
        await _bank.Site.StartBankAsync();
        using HttpClient browser = new(new DirectHandler(_bank.Uninvited));
        using HttpResponseMessage toProgram = await browser.GetAsync(_bank.Site.Bank.Address);
        browser.DefaultRequestHeaders.Add("Sec-Fetch-Dest", "document");

        toProgram.Content.Headers.ContentType!.MediaType.Should().Be("application/problem+json");
        (await browser.GetStringAsync(_bank.Site.Bank.Address)).Should().StartWith("This is the address of a bank");
    }

    [Fact]
    public async Task Links_follow_the_invitations_and_end_with_the_listener()
    {
        await _bank.StartAsync();
        $"{_bank.Site.Bank.WebLink}".Should().Be($"{_bank.Listener}{_bank.Invited.Fragment}");
        string folder = (await _bank.Site.ImportAsync()).Links!;

        string file = ((ReinvitationDto)(await _bank.Site.AdminAsync("reinvite", "bob")).Json).Link!;
        File.ReadAllText(file)
            .Should().Be($"{_bank.Listener}#{_bank.Site.InvitationOf("bob").Reveal().Split('#')[1]}\n");
        await _bank.RunAsync(() => Club.ClaimAsync(_bank.Site.InvitationOf("bob"), _bank.Site.Data));
        Directory.GetFiles(folder).Select(Path.GetFileName).Should().BeEquivalentTo("club.txt", "maria.txt");

        await _bank.Site.StopBankAsync();
        await _bank.Site.StartBankAsync(bank => bank.Tls = false);
        _bank.Site.Bank.WebLink.Should().BeNull();
        (await CommandLine.RunAsync(["invite", "--web", "--data", _bank.Site.Data])).Should().Be(1);
    }

    [Fact]
    public async Task A_missing_site_or_a_remote_address_is_refused_before_the_ledger_is_opened()
    {
        (_bank.Options with { Listen = "192.0.2.1:0" }).Faults(allowRemote: false)
            .Should().ContainSingle().Which.Should().Contain("--allow-remote");
        Directory.Delete(_bank.Options.Files, recursive: true);

        (await Assert.ThrowsAsync<OptionsValidationException>(_bank.StartAsync)).Failures
            .Should().ContainSingle().Which.Should().StartWith("the browser client is missing")
            .And.Contain("'dotnet publish src/Blockchain.Browser'");
        Directory.Exists(_bank.Site.Folder.Path).Should().BeFalse();
    }

    [Theory]
    [InlineData("src/Blockchain.Cli/bin/Debug/net11.0/", "artifacts/browser")]
    [InlineData("artifacts/native/", "artifacts/native/browser")]
    public void Only_a_program_in_its_project_folder_uses_the_site_of_the_checkout(string program, string site)
    {
        using TemporaryFolder checkout = new();

        BrowserFiles.FolderFor(Path.GetFullPath(program, checkout.Path)).Should()
            .Be(Path.GetFullPath(site, checkout.Path));
    }

    [Fact]
    public async Task A_taken_port_names_the_option_and_starts_no_ledger()
    {
        using TcpListener taken = new(IPAddress.Loopback, 0);
        taken.Start();
        _bank.Options = _bank.Options with { Listen = $"{taken.LocalEndpoint}" };

        (await Assert.ThrowsAsync<ListenFaultException>(_bank.StartAsync)).Message.Should().EndWith("with --web.");
        File.Exists(_bank.Site.Folder.Key).Should().BeFalse();
    }

    [Fact]
    public void An_origin_is_normalized_and_has_nothing_after_its_port()
    {
        $"{WebListenerSettings.ParseOrigin("HTTPS://Bücher.test:443")}".Should().Be("https://xn--bcher-kva.test/");
        $"{WebListenerSettings.ParseOrigin("http://[::1]:81/")}".Should().Be("http://[::1]:81/");
        foreach (string text in new[] { "*", "a.test", "https://a.test/bank", "https://a.test/#x", "http://u@a.test" })
        {
            Assert.Throws<FormatException>(() => WebListenerSettings.ParseOrigin(text));
        }
    }
}
