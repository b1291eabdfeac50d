using System.Net;
using System.Text.RegularExpressions;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>ASP.NET's environment variables change neither where a server listens nor whom it admits.</summary>
public sealed class HostEnvironmentTests
{
    [Fact]
    public async Task Forwarded_headers_do_not_bypass_authentication()
    {
        using TempFolder data = new();
        Dictionary<string, string> environment = new() { ["ASPNETCORE_FORWARDEDHEADERS_ENABLED"] = "true" };
        await using ProcessRunner bank =
            ProcessRunner.Start(data, environment, "bank", "--tls", "--listen", "127.0.0.1:0");
        await bank.WaitForOutputAsync("invite");
        Uri invitation = new((await InProcess.RunAsync(data, "invite")).Output.Split('"')[1]);
        using HttpClient uninvited = new(new DirectHandler(invitation.To(Pin.Of(invitation)!.Value, []), null));
        uninvited.DefaultRequestHeaders.Add("X-Forwarded-Proto", "http");

        using HttpResponseMessage response = await uninvited.GetAsync(new Uri(invitation, "/ledger"));

        response.StatusCode.Should().Be(HttpStatusCode.Forbidden);
    }

    [Theory]
    [InlineData("bank --tls", "https")]
    [InlineData("client --name alice --stay --tls --bank {bank}", "https")]
    [InlineData("ui --bank {bank}", "http")]
    [InlineData("node --alone", "http")]
    [InlineData("tracker", "http")]
    public async Task A_server_listens_only_where_its_options_say(string command, string scheme)
    {
        using TempFolder data = new();
        string listen = $"127.0.0.1:{Ports.Free()}";
        string other = $"http://127.0.0.1:{Ports.Free()}";
        Dictionary<string, string> environment = new()
        {
            ["Kestrel__Endpoints__Http__Url"] = other,
            ["ASPNETCORE_URLS"] = other,
            ["DOTNET_PREFERHOSTINGURLS"] = "true",
        };
        string[] arguments = $"{command} --listen {listen}".Replace("{bank}", $"127.0.0.1:{Ports.Free()}").Split(' ');
        await using ProcessRunner server = ProcessRunner.Start(data, environment, arguments);

        string greeting = await server.WaitForOutputAsync(line => Regex.IsMatch(line, "https?://"));

        greeting.Should().Contain($"{scheme}://{listen}");
        using HttpClient http = new();
        await Assert.ThrowsAsync<HttpRequestException>(() => http.GetAsync(other));
    }
}
