using System.Net;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Treasurer;

public sealed class TreasurerVerbTests
{
    [Theory]
    [InlineData("--web 192.0.2.1:8090", 2, "loopback")]
    [InlineData("--web-url http://treasurer.test", 2, "https")]
    [InlineData("--web-url https://bank.test", 2, "host name of its own")]
    [InlineData("invite", 1, "has never run")]
    [InlineData("revoke", 1, "has never run")]
    public async Task An_unsafe_or_mistaken_command_is_refused(string arguments, int exitCode, string cause)
    {
        using TempFolder data = new();
        Directory.CreateDirectory(data.Sub("bank"));
        await File.WriteAllTextAsync(data.Sub("bank", "web-url"), "https://bank.test/\n");

        $"{await ProcessRunner.RunAsync(data, ["treasurer", .. arguments.Split(' ')])}"
            .Should().Match($"exit {exitCode}*{cause}*");
    }

    [Fact]
    public async Task A_file_that_cannot_be_deleted_is_reported_after_everyone_is_revoked()
    {
        using TempFolder data = new();
        Directory.CreateDirectory(data.Sub("treasurer"));
        await File.WriteAllTextAsync(data.Sub("treasurer", "web-url"), "https://treasurer.test/");
        await ProcessRunner.RunAsync(data, "treasurer", "invite", "--name", "ann");
        await ProcessRunner.RunAsync(data, "treasurer", "invite", "--name", "bob");

        // Even root cannot delete a folder as a file.
        Directory.CreateDirectory(data.Sub("treasurer", "key.ann.json"));
        RunResult result = await ProcessRunner.RunAsync(data, "treasurer", "revoke");

        Directory.GetFiles(data.Sub("treasurer"), "invitation*").Should().BeEmpty();
        result.Output.Should().Contain("of ann, bob no longer work");
        result.Errors.Should().Contain("key.ann.json");
        result.ExitCode.Should().Be(1);
    }

    [Fact]
    public async Task The_units_command_prints_no_key_and_admits_only_whom_the_operator_invites()
    {
        using TempFolder data = new();
        string address = $"127.0.0.1:{Ports.Free()}", key = new('a', 64);
        await using ProcessRunner server = ProcessRunner.Start(
            data, SystemdUnit.CommandOf("blockchain-treasurer", ("127.0.0.1:8090", address), ("${HOST}", "bank.test")));
        (await server.WaitForOutputAsync("page: ")).Should().EndWith(" https://bank.test:8443/");
        string link = (await ProcessRunner.RunAsync(data, "treasurer", "invite")).Output.Trim();

        (await SendAsync("sign-in", link[^64..])).Should().Be(HttpStatusCode.NoContent);
        await ProcessRunner.RunAsync(data, "treasurer", "invite", "--name", "bob");
        (await ProcessRunner.RunAsync(data, "treasurer", "invite", "--name", "Ann")).Errors
            .Should().Contain("These keep their access: bob, treasurer.");
        $"{await ProcessRunner.RunAsync(data, "treasurer", "revoke", "--name", "anne")}"
            .Should().Match("exit 1*nothing was revoked. Invited: ann, bob, treasurer.*");
        (await ProcessRunner.RunAsync(data, "treasurer", "revoke", "--name", "ANN")).ExitCode.Should().Be(0);
        (await SendAsync("revoke", key)).Should().Be(HttpStatusCode.BadRequest, "it is admitted, but malformed");
        (await ProcessRunner.RunAsync(data, "treasurer", "revoke")).Output.Should().Contain("of bob, treasurer no");
        (await SendAsync("revoke", key)).Should().Be(HttpStatusCode.Unauthorized);

        (await ProcessRunner.RunAsync(data, "treasurer", link)).Errors.Should().NotContain(link[^64..]);
        (await ProcessRunner.RunAsync(data, "treasurer", "--web", "127.0.0.1:0")).Errors.Should().Contain("in use");
        server.Signal(UnixSignal.Terminate);
        (await server.WaitForExitAsync()).ExitCode.Should().Be(0);

        async Task<HttpStatusCode> SendAsync(string route, string bearer)
        {
            using HttpClient http = new();
            http.DefaultRequestHeaders.Authorization = new("Bearer", bearer);
            using StringContent body = new($$"""{"key":"{{key}}"}""", null, "application/json");
            return (await http.PostAsync($"http://{address}/page/{route}", body)).StatusCode;
        }
    }
}
