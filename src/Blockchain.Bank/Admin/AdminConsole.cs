using Blockchain.Host.Terminal;

namespace Blockchain.Bank.Admin;

/// <summary>How an admin command talks to the operator before it acts.</summary>
/// <param name="Notices">For text that is not part of the result.</param>
/// <param name="Ask">Shows a question and reads a line; null without a terminal.</param>
internal sealed record AdminConsole(TextWriter Notices, Func<string, Task<string?>>? Ask)
{
    public static AdminConsole None { get; } = new(TextWriter.Null, null);

    public bool CanAsk => Ask is not null;

    public async Task<bool> ConfirmAsync(string question) => Ask is not null && await YesNo.AskAsync(question, Ask);
}
