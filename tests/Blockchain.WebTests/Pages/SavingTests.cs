using System.Text.Json;
using System.Text.RegularExpressions;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Blockchain.WebUi.Feed;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Pages;

/// <summary>What the list "Save" of the player gives.</summary>
[Collection(BrowserTests.Name)]
public sealed class SavingTests(Chromium browser) : IAsyncLifetime
{
    private Site _site = null!;
    private Tab _tab = null!;

    public async ValueTask InitializeAsync()
    {
        if (Chromium.WhyNot is null)
        {
            _site = await Site.StartAsync(new UiOptions());
            _tab = await browser.OpenAsync(_site.PageOf("/worlds?lesson=tie"));
            await _tab.Page.Locator(".diagram .turn").First.WaitForAsync(
                new() { State = WaitForSelectorState.Attached });
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (Chromium.WhyNot is null)
        {
            await _tab.DisposeAsync();
            await _site.DisposeAsync();
        }
    }

    [BrowserFact]
    public async Task The_picture_looks_the_same_when_it_is_opened_alone()
    {
        string svg = await File.ReadAllTextAsync(await SaveAsync("svg"));

        // In the corner, so that both begin on a whole pixel.
        Clip size = await _tab.Page.EvaluateAsync<Clip>(
            """
            () => {
                const svg = document.querySelector(".diagram");
                Object.assign(svg.style, { position: "fixed", inset: "0", zIndex: 9, background: "var(--paper)" });
                return { x: 0, y: 0, width: svg.clientWidth, height: svg.clientHeight };
            }
            """);
        byte[] onPage = await _tab.Page.ScreenshotAsync(new PageScreenshotOptions { Clip = size });
        IPage alone = await _tab.Page.Context.NewPageAsync();
        await alone.SetContentAsync($"<body style='margin:0'>{svg}</body>");
        byte[] saved = await alone.ScreenshotAsync(new PageScreenshotOptions { Clip = size });

        double differing = await alone.EvaluateAsync<double>(
            """
            async pictures => {
                const read = async data => {
                    const image = new Image();
                    image.src = `data:image/png;base64,${data}`;
                    await image.decode();
                    const canvas = new OffscreenCanvas(image.width, image.height).getContext("2d");
                    canvas.drawImage(image, 0, 0);
                    return canvas.getImageData(0, 0, image.width, image.height).data;
                };
                const [a, b] = await Promise.all(pictures.map(read));
                const isOther = (value, i) => Math.abs(value - b[i]) > 40;
                return a.length === b.length ? a.filter(isOther).length / a.length : 1;
            }
            """,
            new[] { Convert.ToBase64String(onPage), Convert.ToBase64String(saved) });
        differing.Should().BeLessThan(0.002);
    }

    [BrowserFact]
    public async Task The_picture_can_be_had_as_pixels()
    {
        byte[] png = await File.ReadAllBytesAsync(await SaveAsync("png"));

        png.Should().StartWith([0x89, (byte)'P', (byte)'N', (byte)'G']);
        png.Length.Should().BeGreaterThan(20_000, "there is something in it");
    }

    [BrowserFact]
    public async Task ShiViz_finds_in_the_log_who_heard_of_what()
    {
        string[] file = (await File.ReadAllTextAsync(await SaveAsync("log"))).Split('\n');

        // As ShiViz reads a file: the expression in the first line, an empty second one, then the log.
        file[1].Should().BeEmpty();
        MatchCollection events = Regex.Matches(string.Join('\n', file[2..]), file[0]);
        events.Count.Should().Be((file.Length - 3) / 2);
        Dictionary<string, int> own = [];
        foreach (Match happened in events)
        {
            string host = happened.Groups["host"].Value;
            Dictionary<string, int> clock =
                JsonSerializer.Deserialize<Dictionary<string, int>>(happened.Groups["clock"].Value)!;
            clock[host].Should().Be(own.GetValueOrDefault(host) + 1, "a host counts its own events");
            clock.Should().OnlyContain(
                entry => entry.Key == host || entry.Value <= own[entry.Key], "nobody hears of what comes later");
            own[host] = clock[host];
        }

        events.Last(happened => happened.Groups["host"].Value == "client-1").Groups["clock"].Value
            .Should().Contain("client-2").And.Contain("client-3");
    }

    [BrowserFact]
    public async Task The_steps_can_be_opened_again()
    {
        StepLog log = new();

        Recording.Read(await SaveAsync("jsonl"), log);

        log.After(0).Lines.Should().HaveCountGreaterThan(20);
    }

    private async Task<string> SaveAsync(string kind)
    {
        IDownload saved = await _tab.Page.RunAndWaitForDownloadAsync(
            () => _tab.Page.GetByLabel("Save").SelectOptionAsync(kind));
        return await saved.PathAsync();
    }
}
