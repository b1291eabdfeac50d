namespace Blockchain.Host.Terminal;

/// <summary>A yes-or-no question whose default is no.</summary>
internal static class YesNo
{
    /// <param name="ask">Shows a prompt and reads a line, or null at the end of the input.</param>
    public static async Task<bool> AskAsync(string question, Func<string, Task<string?>> ask) =>
        (await ask($"{question} [y/N] "))?.Trim().ToLowerInvariant() is "y" or "yes";
}
