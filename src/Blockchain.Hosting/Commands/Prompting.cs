namespace Blockchain.Hosting.Commands;

/// <summary>Tells whether somebody sits in front of this process.</summary>
public static class Prompting
{
    /// <summary>Whether both ends are a terminal that can move its cursor: keys come from a person, and a line can be
    /// edited. Without one, lines are read as they come.</summary>
    public static bool IsTerminal => HasPerson && !IsDumb;

    /// <summary>Whether a person sits at a terminal that only prints line after line.</summary>
    public static bool IsDumbTerminal => HasPerson && IsDumb;

    private static bool HasPerson => !Console.IsInputRedirected && !Console.IsOutputRedirected;

    private static bool IsDumb => Environment.GetEnvironmentVariable("TERM") == "dumb";
}
