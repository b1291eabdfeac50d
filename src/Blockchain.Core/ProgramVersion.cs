namespace Blockchain.Core;

/// <summary>What a bank or client supports, as declared to the other side (FORMAT.md, "Versions").</summary>
/// <param name="Release">The release number, for display only.</param>
/// <param name="Protocol">The set of messages that it understands. Each set includes the earlier ones.</param>
/// <param name="OldestFormat">The lowest block format that it can replay.</param>
/// <param name="NewestFormat">The highest block format that it can replay.</param>
public sealed record ProgramVersion(string Release, int Protocol, int OldestFormat, int NewestFormat)
{
    /// <summary>This program.</summary>
    public static ProgramVersion Current { get; } = new("0.12.0", Protocol: 7, OldestFormat: 1, NewestFormat: 4);

    /// <summary>A program that declares nothing, because it predates version negotiation.</summary>
    public static ProgramVersion Undeclared { get; } = new("0.3", Protocol: 2, OldestFormat: 2, NewestFormat: 2);

    /// <summary>Whether it has the messages of rounds, pipelining, and joins and blocks on the link.</summary>
    internal bool HasRounds => Protocol >= 6;

    /// <summary>Whether it can replay blocks of this format.</summary>
    public bool Reads(int format) => format >= OldestFormat && format <= NewestFormat;
}
