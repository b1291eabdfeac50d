using System.Text.Json;
using Blockchain.Tests;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Support;

/// <summary>Runs clock-condition.js in a page of the web UI.</summary>
internal static class ClockCondition
{
    /// <summary>Checks the diagram and the exports of a trace.</summary>
    /// <returns>The number of arrows.</returns>
    public static async Task<int> CheckAsync(IPage page, string trace, string name)
    {
        JsonElement result = await CallAsync(page, "checkTrace(text)", trace);
        result.GetProperty("faults").GetString().Should().BeEmpty($"the diagram of {name} must be true");
        return result.GetProperty("arrows").GetInt32();
    }

    public static async Task<JsonElement> CallAsync(IPage page, string call, string text)
    {
        string path = Repository.PathOf("tests", "Blockchain.WebTests", "Picture", "clock-condition.js");
        await page.RouteAsync("**/clock-condition.js", route => route.FulfillAsync(new() { Path = path }));
        JsonElement result =
            await page.EvaluateAsync<JsonElement>($"async text => (await import('/clock-condition.js')).{call}", text);
        await page.UnrouteAsync("**/clock-condition.js");
        return result;
    }
}
