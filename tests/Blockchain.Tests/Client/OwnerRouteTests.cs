using Blockchain.Client.Api;

namespace Blockchain.Tests.Client;

/// <summary>Routing without a web server, as in a browser tab.</summary>
public sealed class OwnerRouteTests
{
    [Fact]
    public void Every_declared_route_is_found_with_its_id() => OwnerRoutes.All.Should().NotBeEmpty().And.AllSatisfy(
        route => OwnerRoutes.Find(route.Method, route.Path.Replace(OwnerRoute.IdSegment, "17"))
            .Should().Be((route, route.HasId ? "17" : "")));

    [Theory]
    [InlineData("GET", "/transfers/stream")]
    [InlineData("GET", "/transfers/")]
    [InlineData("GET", "/transfers/17/more")]
    [InlineData("GET", "/owed/17")]
    [InlineData("PUT", "/transfers")]
    [InlineData("POST", "/transfers/17")]
    [InlineData("GET", "/")]
    [InlineData("GET", "")]
    public void Any_other_request_is_left_to_the_host(string method, string path) =>
        OwnerRoutes.Find(method, path).Should().BeNull();
}
