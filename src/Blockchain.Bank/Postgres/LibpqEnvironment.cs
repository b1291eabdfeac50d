namespace Blockchain.Bank.Postgres;

/// <summary>The variables and default files from which libpq completes a connection string.</summary>
/// <param name="variable">Returns a variable, or null.</param>
internal sealed class LibpqEnvironment(Func<string, string?> variable)
{
    public string DefaultPasswordFile =>
        OperatingSystem.IsWindows() ? DefaultFile("pgpass.conf") : Path.Combine(Home, ".pgpass");

    private string Home => this[OperatingSystem.IsWindows() ? "APPDATA" : "HOME"] ?? "/";

    /// <summary>Null if the variable is unset or empty.</summary>
    public string? this[string name] => variable(name) is { Length: > 0 } value ? value : null;

    public bool IsEmpty(string name) => variable(name) is "";

    public string DefaultFile(string name) =>
        Path.Combine(Home, OperatingSystem.IsWindows() ? "postgresql" : ".postgresql", name);
}
