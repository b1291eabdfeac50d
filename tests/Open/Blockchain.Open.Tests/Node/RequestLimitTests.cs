using System.Net;
using Blockchain.Open.Node.Web;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Blockchain.Open.Tests.Node;

/// <summary>The limit on HTTP requests to a node or tracker.</summary>
public sealed class RequestLimitTests
{
    private const int Burst = 1_000;

    [Fact]
    public async Task A_remote_address_is_refused_after_its_burst_and_others_are_still_served()
    {
        ApparentCaller caller = new() { Address = IPAddress.Parse("192.0.2.1") };
        await using WebApplication app = NodeWeb.Build(
            new(IPAddress.Loopback, 0), [], null, services => services.AddSingleton<IStartupFilter>(caller));
        app.MapGet("/", () => "served");
        await app.StartAsync();
        using HttpClient http = new() { BaseAddress = new Uri(app.Urls.Single()) };

        int served = 0;
        HttpStatusCode last;
        while ((last = await AskAsync()) == HttpStatusCode.OK && served < 5 * Burst)
        {
            served++;
        }

        last.Should().Be(HttpStatusCode.TooManyRequests);
        served.Should().BeGreaterThanOrEqualTo(Burst);
        caller.Address = IPAddress.Parse("192.0.2.2");
        (await AskAsync()).Should().Be(HttpStatusCode.OK);

        async Task<HttpStatusCode> AskAsync()
        {
            using HttpResponseMessage response = await http.GetAsync("/");
            return response.StatusCode;
        }
    }

    /// <summary>Labels loopback requests with another source address, because loopback itself has no limit.</summary>
    private sealed class ApparentCaller : IStartupFilter
    {
        public required IPAddress Address { get; set; }

        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app => next(
            app.Use((http, rest) =>
            {
                http.Connection.RemoteIpAddress = Address;
                return rest(http);
            }));
    }
}
