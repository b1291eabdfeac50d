namespace Blockchain.Core.Tracing;

/// <summary>A step of a student's node in the lab.</summary>
/// <param name="Input">A description of the event that the node was given.</param>
/// <param name="Note">The "note" field of its response.</param>
/// <param name="Stderr">The lines that it wrote to standard error.</param>
public sealed record NodeOutput(string Input, string? Note, IReadOnlyList<string> Stderr);
