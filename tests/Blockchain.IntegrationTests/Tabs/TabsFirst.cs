using Blockchain.WebTests.Support;
using Xunit.Abstractions;

[assembly: TestCollectionOrderer("Blockchain.IntegrationTests.Tabs.TabsFirst", "Blockchain.IntegrationTests")]

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>Starts the long serial collections first, so that none runs alone at the end.</summary>
public sealed class TabsFirst : ITestCollectionOrderer
{
    private static readonly string[] Long = [TabCollection.Name, BrowserTests.Name, LightTabCollection.Name];

    public IEnumerable<ITestCollection> OrderTestCollections(IEnumerable<ITestCollection> testCollections) =>
        testCollections.OrderBy(collection => Long.TakeWhile(name => name != collection.DisplayName).Count());
}
