namespace Blockchain.Host.Csv;

/// <summary>Asks a person at a terminal about a list.</summary>
/// <param name="Say">Shows a line.</param>
/// <param name="Ask">Shows a question of one line, and reads the answer.</param>
internal sealed record ListDialog(Action<string> Say, Func<string, Task<string?>> Ask);
