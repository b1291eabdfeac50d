using Blockchain.Bank.Store;
using Blockchain.Cli;
using Blockchain.Tests.Scenarios.Operations;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Tests.Scenarios.Guidance;

/// <summary>If the check for a fork fails, there is no verdict, but still a report.</summary>
[Slow]
public sealed class ForkWarningTests : IAsyncLifetime
{
    private Site _site = null!;

    public async ValueTask InitializeAsync()
    {
        _site = await Site.StartAsync(options => options.Tls = false);
        await Site.QuitAsync(await _site.MemberAsync("alice"));
    }

    public async ValueTask DisposeAsync() => await _site.DisposeAsync();

    [Fact]
    public async Task A_ledger_is_read_despite_an_unreadable_policy()
    {
        await _site.StopBankAsync();
        using (SqliteLedgerStore store = SqliteLedgerStore.Open(_site.Folder))
        {
            store.WritePolicy("{");
        }

        await ShouldOnlyReportAsync("bank");
    }

    [Fact]
    public async Task A_ledger_is_read_through_a_proxy_that_drops_health_checks()
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        await using WebApplication proxy = builder.Build();
        proxy.Run(ForwardAsync);
        await proxy.StartAsync();

        await ShouldOnlyReportAsync(proxy.Urls.Single());
    }

    private async Task ShouldOnlyReportAsync(string source)
    {
        string data = $"--data={_site.Data}";
        (await CommandLine.RunAsync(["report", source, "--output", _site.PathOf("report"), data])).Should().Be(0);
        File.ReadAllText(_site.PathOf("report")).Should().Contain("10.00");
        (await CommandLine.RunAsync(["verify", source, data])).Should().NotBe(0);
        (await CommandLine.RunAsync(["reconcile", source, "10", data])).Should().NotBe(0);
    }

    private async Task ForwardAsync(HttpContext context)
    {
        if (context.Request.Path == "/health/ready")
        {
            context.Abort();
            return;
        }

        using HttpClient http = new();
        http.DefaultRequestHeaders.TryAddWithoutValidation("Accept", $"{context.Request.Headers.Accept}");
        using HttpResponseMessage answer =
            await http.GetAsync(new Uri(_site.Bank.Address, context.Request.Path + context.Request.QueryString));
        context.Response.StatusCode = (int)answer.StatusCode;
        context.Response.ContentType = answer.Content.Headers.ContentType?.ToString();
        await answer.Content.CopyToAsync(context.Response.Body);
    }
}
