using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>The tests of the browser client run one at a time, but beside the other tests that use a browser.</summary>
[CollectionDefinition(Name)]
public sealed class TabCollection : ICollectionFixture<Chromium>
{
    public const string Name = "browser tabs";
}
