using Blockchain.Bank.Store;
using Blockchain.Cli.Ledgers;
using Blockchain.Tests.Operations;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Tests.Guidance;

/// <summary>The check for a fork only adds a warning, so its failure must not stop a report.</summary>
[Slow]
public sealed class ForkWarningTests : IAsyncLifetime
{
    private Site _site = null!;

    public async Task InitializeAsync()
    {
        _site = await Site.StartAsync(options => options.Tls = false);
        await Site.QuitAsync(await _site.MemberAsync("alice"));
    }

    public async Task DisposeAsync() => await _site.DisposeAsync();

    [Fact]
    public async Task A_ledger_is_read_despite_an_unreadable_policy()
    {
        await _site.StopBankAsync();
        using (SqliteLedgerStore store = SqliteLedgerStore.Open(_site.Folder))
        {
            store.WritePolicy("{");
        }

        using LedgerSource source = StoredLedgerSource.Of("bank", _site.Folder);

        (await VerifiedLedger.AuditAsync(source, null, default)).State.Total.ToString().Should().Be("10.00");
    }

    [Fact]
    public async Task A_ledger_is_read_through_a_proxy_that_drops_health_checks()
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        await using WebApplication proxy = builder.Build();
        proxy.Run(ForwardAsync);
        await proxy.StartAsync();

        using UrlSource source = new("bank", new Uri(proxy.Urls.Single()));

        (await VerifiedLedger.AuditAsync(source, null, default)).State.Total.ToString().Should().Be("10.00");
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
