using Blockchain.WebTests.Support;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(Blockchain.IntegrationTests.Tabs.TabsFirst))]

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>Starts the long serial collections first, so that none runs alone at the end.</summary>
public sealed class TabsFirst : ITestCollectionOrderer
{
    private static readonly string[] Long = [TabCollection.Name, BrowserTests.Name, LightTabCollection.Name];

    public IReadOnlyCollection<T> OrderTestCollections<T>(IReadOnlyCollection<T> testCollections)
        where T : ITestCollection =>
        [.. testCollections.OrderBy(each => Long.TakeWhile(name => name != each.TestCollectionDisplayName).Count())];
}
