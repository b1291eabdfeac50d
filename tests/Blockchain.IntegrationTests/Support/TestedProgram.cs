namespace Blockchain.IntegrationTests.Support;

/// <summary>The build of `blockchain` that the tests run: the one beside them, or the native release.</summary>
public static class TestedProgram
{
    /// <summary>The native executable. Null unless `scripts/test --native` has set it.</summary>
    public static string? Native { get; } =
        Environment.GetEnvironmentVariable("BLOCKCHAIN_NATIVE") is { Length: > 0 } path ? path : null;

    /// <summary>The words that start the program.</summary>
    public static string[] Command { get; } =
        Native is null ? ["dotnet", Path.Combine(AppContext.BaseDirectory, "blockchain.dll")] : [Native];

    /// <summary>The same, quoted for a shell.</summary>
    public static string ShellCommand { get; } = string.Join(' ', Command.Select(word => $"'{word}'"));
}
