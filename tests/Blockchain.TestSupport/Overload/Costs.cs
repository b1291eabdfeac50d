namespace Blockchain.Tests.Overload;

/// <summary>Assumed processor time of a host's work, in microseconds. Only the orders of magnitude matter.</summary>
internal static class Costs
{
    public const long Startup = 500_000;
    public const long Handshake = 3_000;
    public const long HttpCall = 1_000;
    public const long Signature = 150;
    public const long Message = 50;
    public const long Tick = 20;

    /// <summary>Loading and compiling the code for a kind of input, the first time it arrives.</summary>
    public const long FirstUse = 50_000;
}
