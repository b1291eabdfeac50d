using FsCheck;

namespace Blockchain.Tests;

/// <summary>Runs properties without the names of FsCheck that collide with the product's (Outcome).</summary>
internal static class Properties
{
    /// <summary>Tries the property on the same seeded cases in every run; a failure prints the shrunk case.
    /// </summary>
    public static void Holds(this Property property, int cases = 200) =>
        Check.One(Config.QuickThrowOnFailure.WithMaxTest(cases).WithReplay(1, 0x9E3779B97F4A7C15), property);
}
