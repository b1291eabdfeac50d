using System.Net;
using System.Net.Http.Headers;
using System.Text;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;
using Blockchain.WebTests.Support;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.AccountPage;

/// <summary>Only the member can use the account page.</summary>
[Collection(BrowserTests.Name)]
public sealed class PageAccessTests(Chromium browser)
{
    private const string Payment = """{"to": "bob", "amount": "1.00", "key": "k"}""";

    [BrowserFact]
    public async Task Requests_without_the_key_or_from_another_origin_are_refused()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        string key = maria.Url.Fragment["#key=".Length..];
        string token = File.ReadAllText(maria.Home.Sub("clients", "maria", "token")).Trim();

        foreach (string path in (string[])["/transfers", "/page/backup", "/page/state", "/page/quit", "/page/key"])
        {
            (await PostAsync(path, null)).Should().Be(HttpStatusCode.Unauthorized, path);
            (await PostAsync(path, token)).Should().Be(HttpStatusCode.Unauthorized, path);
            (await PostAsync(path, key, ("Origin", "http://127.0.0.1:1"))).Should().Be(HttpStatusCode.Forbidden, path);
            (await PostAsync(path, key, ("Host", "rebound.test"))).Should().Be(HttpStatusCode.MisdirectedRequest, path);
        }

        await using WebApplication site = await StartSiteAsync($"<iframe src='{maria.Url}'></iframe>");
        IPage other = await maria.Page.Context.NewPageAsync();
        await other.GotoAsync(site.Urls.Single());
        (await other.Frames[1].TitleAsync()).Should().NotContain("My account");
        bool isAnswered = await other.EvaluateAsync<bool>(
            """
            ([url, key, body]) => fetch(url, {
                method: "POST", body, headers: { Authorization: `Bearer ${key}`, "Content-Type": "application/json" },
            }).then(() => true, () => false)
            """,
            new[] { new Uri(maria.Url, "/transfers").ToString(), key, Payment });

        isAnswered.Should().BeFalse();
        (await club.MemosOfAsync("maria")).Should().BeEmpty();
        (await PostAsync("/transfers", key)).Should().Be(HttpStatusCode.OK);
        (await ProcessRunner.RunAsync(maria.Home, "client", "--web", "--no-browser", "--name", "maria")).Output
            .Should().Contain(maria.Url.ToString());

        async Task<HttpStatusCode> PostAsync(string path, string? bearer, params (string, string)[] headers)
        {
            using HttpClient http = new();
            using HttpRequestMessage request = new(HttpMethod.Post, new Uri(maria.Url, path));
            request.Content = new StringContent(Payment, Encoding.UTF8, "application/json");
            request.Headers.Authorization = bearer is null ? null : new AuthenticationHeaderValue("Bearer", bearer);
            Array.ForEach(headers, header => request.Headers.Add(header.Item1, header.Item2));
            return (await http.SendAsync(request)).StatusCode;
        }
    }

    [LinuxBrowserFact]
    public async Task A_second_launch_opens_the_running_page_with_a_ticket_that_works_once()
    {
        await using Visit maria = await Visit.StartAsync(browser);
        string opener = Path.Combine(Directory.CreateDirectory(maria.Home.Sub("bin")).FullName, "xdg-open");
        Executable.Write(opener, "#!/bin/sh\necho \"opened $1 $$ $(cut -d' ' -f6 /proc/$$/stat)\"\n");

        Dictionary<string, string> desktop = new()
        {
            ["DISPLAY"] = ":0",
            ["PATH"] = $"{maria.Home.Sub("bin")}:{Environment.GetEnvironmentVariable("PATH")}",
        };
        await using ProcessRunner again = ProcessRunner.Start(maria.Home, desktop, "client", "--web");
        string[] words = (await again.WaitForOutputAsync("opened ")).Split(' ');
        Uri opened = new(words[1]);

        words[3].Should().Be(words[2], "the browser must lead its own session, or Ctrl-C would end it");
        (await again.WaitForExitAsync()).ExitCode.Should().Be(0);
        opened.ToString().Should().NotContain(maria.Url.Fragment["#key=".Length..]);
        await using Tab first = await browser.OpenAsync(opened);
        await first.Page.GetByText("Start with an invitation").WaitForAsync();
        await using Tab second = await browser.OpenAsync(opened);
        await second.Page.GetByText("This page needs a new link.").WaitForAsync();
    }

    private static async Task<WebApplication> StartSiteAsync(string html)
    {
        WebApplication site = ServiceDefaults.CreateBuilder(
            new IPEndPoint(IPAddress.Loopback, 0), WireJson.Default, TimeSpan.Zero).Build();
        site.MapGet("/", () => Results.Text(html, "text/html"));
        await site.StartAsync();
        return site;
    }

    private sealed class LinuxBrowserFactAttribute : FactAttribute
    {
        public LinuxBrowserFactAttribute() => Skip = OperatingSystem.IsLinux() ? Chromium.WhyNot : "it needs Linux";
    }
}
