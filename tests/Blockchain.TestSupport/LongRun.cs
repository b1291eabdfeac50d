using System.Globalization;

namespace Blockchain.Tests;

/// <summary>
/// How much a long proof does: enough to find what is broken in the usual run, and all of it with
/// <c>scripts/test --long</c>, which sets <c>BLOCKCHAIN_LONG=1</c>. Some proofs have a variable of their own that wins.
/// </summary>
internal static class LongRun
{
    /// <summary>Whether this run is the long one.</summary>
    public static bool IsWanted { get; } = Environment.GetEnvironmentVariable("BLOCKCHAIN_LONG") == "1";

    /// <summary>The amount for this run.</summary>
    /// <param name="variable">Environment variable that names another amount; null for none.</param>
    public static int Amount(int usual, int full, string? variable = null) =>
        variable is not null && Environment.GetEnvironmentVariable(variable) is { Length: > 0 } text
            ? int.Parse(text, NumberStyles.None, CultureInfo.InvariantCulture)
            : IsWanted ? full : usual;
}

/// <summary>A test that only the long run has.</summary>
internal sealed class LongFactAttribute : SlowFactAttribute
{
    public LongFactAttribute()
    {
        Skip = LongRun.IsWanted ? null : "it takes long; scripts/test --long runs it";
    }
}

/// <summary>The same for a theory.</summary>
internal sealed class LongTheoryAttribute : SlowTheoryAttribute
{
    public LongTheoryAttribute() => Skip = new LongFactAttribute().Skip;
}
