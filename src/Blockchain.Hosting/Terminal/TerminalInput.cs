namespace Blockchain.Hosting.Terminal;

/// <summary>What a person does at a terminal.</summary>
public abstract record TerminalInput
{
    private TerminalInput()
    {
    }

    /// <summary>A key was pressed.</summary>
    public sealed record Key(ConsoleKeyInfo Info) : TerminalInput;

    /// <summary>Text was pasted.</summary>
    /// <param name="Lines">At least one line, with a blank in the place of every tab and control character: left out,
    /// it would join the numbers on its two sides.</param>
    public sealed record Paste(IReadOnlyList<string> Lines) : TerminalInput;

    /// <summary>Text was pasted of which a part is missing, so that nothing of it may be used.</summary>
    public sealed record FailedPaste(string Reason) : TerminalInput;
}
