namespace Blockchain.Core;

/// <summary>What a bank or client supports, as declared to the other side (FORMAT.md, "Versions").</summary>
/// <param name="Release">The release number, for display only.</param>
/// <param name="Protocol">The set of messages that it uses. Only programs with the same one work together.</param>
/// <param name="OldestFormat">The lowest block format that it can replay.</param>
/// <param name="NewestFormat">The highest block format that it can replay.</param>
public sealed record ProgramVersion(string Release, int Protocol, int OldestFormat, int NewestFormat)
{
    /// <summary>This program.</summary>
    public static ProgramVersion Current { get; } = new("0.12.0", Protocol: 8, OldestFormat: 1, NewestFormat: 5);

    /// <summary>What to upgrade if another program cannot work with this one; null if it can.</summary>
    public string? FindMismatch(ProgramVersion other) => other.Protocol == Protocol ? null
        : other.Protocol < Protocol ? Describe(other, this)
        : Describe(this, other);

    /// <summary>Whether it can replay blocks of this format.</summary>
    public bool Reads(int format) => format >= OldestFormat && format <= NewestFormat;

    private static string Describe(ProgramVersion older, ProgramVersion newer) =>
        $"version {older.Release} is too old for {newer.Release}. Upgrade that program, or reload its page";
}
