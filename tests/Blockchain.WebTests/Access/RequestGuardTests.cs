using System.Net;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;

namespace Blockchain.WebTests.Access;

public sealed class RequestGuardTests : IAsyncLifetime
{
    private const string Payment = """{"to":2,"amount":"2.5","memo":"tea"}""";
    private readonly FakeProcesses _own = new();
    private Site _site = null!;

    public async ValueTask InitializeAsync() => _site = await Site.StartAsync(new UiOptions { Own = _own });

    public async ValueTask DisposeAsync() => await _site.DisposeAsync();

    [Theory]
    [InlineData("evil.example")]
    [InlineData("evil.example:8080")]
    [InlineData("127.0.0.1.evil.example")]
    public async Task A_page_that_calls_this_machine_by_another_name_reads_nothing(string host)
    {
        using HttpRequestMessage request = new(HttpMethod.Get, "/api/about");
        request.Headers.Host = host;

        HttpResponseMessage answer = await _site.Http.SendAsync(request);

        answer.StatusCode.Should().Be(HttpStatusCode.MisdirectedRequest);
    }

    [Theory]
    [InlineData("http://evil.example", null)]
    [InlineData("null", null)]
    [InlineData(null, "0123456789abcdef0123456789abcdef")]
    [InlineData(null, "")]
    public async Task Whoever_is_not_the_own_page_with_the_key_does_nothing(string? origin, string? key)
    {
        HttpResponseMessage answer = await _site.PostAsync("/api/processes/client-1/pay", Payment, origin, key);

        answer.StatusCode.Should().Be(HttpStatusCode.Forbidden);
        _own.Asked.Should().BeEmpty();
    }

    [Fact]
    public async Task The_own_page_with_the_key_has_a_client_pay()
    {
        HttpResponseMessage answer = await _site.PostAsync("/api/processes/client-1/pay", Payment);

        answer.StatusCode.Should().Be(HttpStatusCode.Accepted);
        _own.Asked.Should().Equal("client-1 pays 2.50 to 2 for 'tea'");
    }

    [Theory]
    [InlineData("client-1", """{"to":2,"amount":"2.50","memo":"tea\nkill"}""", HttpStatusCode.BadRequest)]
    [InlineData("client-1", """{"to":2,"amount":"2.505","memo":""}""", HttpStatusCode.BadRequest)]
    [InlineData("client-1", "{}", HttpStatusCode.BadRequest)]
    [InlineData("client-2", """{"to":2,"amount":"2.50"}""", HttpStatusCode.NotFound)]
    [InlineData("client-2", Payment, HttpStatusCode.NotFound)]
    public async Task What_is_no_payment_of_an_own_client_is_refused(string name, string payment, HttpStatusCode status)
    {
        HttpResponseMessage answer = await _site.PostAsync($"/api/processes/{name}/pay", payment);

        answer.StatusCode.Should().Be(status);
        _own.Asked.Should().BeEmpty();
    }

    [Fact]
    public async Task The_pages_are_not_served_to_other_machines()
    {
        Func<Task> start = () => UiHost.StartAsync(
            new UiOptions { Listen = new IPEndPoint(IPAddress.Any, 0) }, null, CancellationToken.None);

        await start.Should().ThrowAsync<Microsoft.Extensions.Options.OptionsValidationException>();
    }
}
