namespace Blockchain.Client.Hosting.Prompt;

/// <summary>How a script runs.</summary>
/// <param name="KeepGoing">A command that fails does not stop the rest.</param>
/// <param name="Prompt">For a person at a terminal that cannot move its cursor: stands before each line, and what fails
/// ends nothing. Null for a script.</param>
public sealed record ScriptOptions(bool Json, bool KeepGoing, string? Prompt = null);
