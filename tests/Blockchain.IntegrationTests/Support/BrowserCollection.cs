using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.Support;

/// <summary>xunit finds the definition of a collection only in the assembly of its tests.</summary>
[CollectionDefinition(BrowserTests.Name)]
public sealed class BrowserCollection : ICollectionFixture<Chromium>;
