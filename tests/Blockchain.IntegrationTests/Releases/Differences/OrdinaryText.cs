using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Releases.Differences;

/// <summary>Harmless columns and memos, which a model wrote without seeing the product or its word lists.</summary>
internal static class OrdinaryText
{
    /// <summary>Each is a heading and its values, separated by bars.</summary>
    public static string[] Columns => Read("columns.txt");

    public static string[] Memos => Read("memos.txt");

    private static string[] Read(string name) =>
        File.ReadAllLines(Repository.PathOf("tests", "fixtures", "inputs", "ordinary", name));
}
