using System.Net;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Tests.Infrastructure.Links;

public sealed class RetryHandlerTests
{
    private const int ConnectionError = 0;
    private const int WrongKey = 1;

    [Theory]
    [InlineData("GET", 200)]
    [InlineData("GET", 404)]
    [InlineData("GET", 503, 200)]
    [InlineData("GET", ConnectionError, 503, 200)]
    [InlineData("GET", 503, 503, 502)]
    [InlineData("HEAD", 503, 200)]
    [InlineData("POST", 503)]
    public async Task Safe_methods_are_retried_twice_after_transient_failures(string method, params int[] results)
    {
        Queue<int> remaining = new(results);

        using HttpResponseMessage response = await SendAsync(method, remaining);

        ((int)response.StatusCode).Should().Be(results[^1]);
        remaining.Should().BeEmpty();
    }

    [Theory]
    [InlineData("GET", WrongKey)]
    [InlineData("POST", ConnectionError)]
    public async Task An_error_that_must_not_be_retried_reaches_the_caller(string method, int error) =>
        await FluentActions.Awaiting(() => SendAsync(method, new([error, 200])))
            .Should().ThrowAsync<HttpRequestException>();

    private static async Task<HttpResponseMessage> SendAsync(string method, Queue<int> results)
    {
        using HttpMessageInvoker http = new(new RetryHandler { InnerHandler = new ScriptedHandler(results) });
        using HttpRequestMessage request = new(HttpMethod.Parse(method), "http://127.0.0.1/");
        return await http.SendAsync(request, CancellationToken.None);
    }

    private sealed class ScriptedHandler(Queue<int> results) : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            await Task.Yield();
            return results.Dequeue() switch
            {
                ConnectionError => throw new HttpRequestException("refused"),
                WrongKey => throw new WrongKeyException("wrong key", new HttpRequestException()),
                int status => new HttpResponseMessage((HttpStatusCode)status),
            };
        }
    }
}
