namespace Blockchain.Infrastructure.Text;

/// <summary>A yes-or-no question whose default is no.</summary>
public static class YesNo
{
    /// <param name="ask">Shows a prompt and reads a line, or null at the end of the input.</param>
    public static async Task<bool> AskAsync(string question, Func<string, Task<string?>> ask) =>
        (await ask($"{question} [y/N] "))?.Trim().ToLowerInvariant() is "y" or "yes";

    /// <summary>Asks on <paramref name="output"/>, and reads the answer from standard input.</summary>
    public static Task<bool> AskAsync(string question, TextWriter output, CancellationToken cancel) =>
        AskAsync(question, prompt =>
        {
            output.Write(prompt);
            return Task.Run(Console.ReadLine).WaitAsync(cancel);
        });
}
