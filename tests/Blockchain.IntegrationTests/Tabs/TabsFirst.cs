using Xunit.Abstractions;

[assembly: TestCollectionOrderer("Blockchain.IntegrationTests.Tabs.TabsFirst", "Blockchain.IntegrationTests")]

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>Starts the longest serial collection first, so that it does not run alone at the end.</summary>
public sealed class TabsFirst : ITestCollectionOrderer
{
    public IEnumerable<ITestCollection> OrderTestCollections(IEnumerable<ITestCollection> testCollections) =>
        testCollections.OrderBy(collection => collection.DisplayName != TabCollection.Name);
}
