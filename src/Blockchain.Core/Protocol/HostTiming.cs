namespace Blockchain.Core.Protocol;

/// <summary>The timers of the real hosts, which the speed simulators share.</summary>
public static class HostTiming
{
    public const int BankTickMs = 50;

    /// <summary>The most that one tick advances the bank's clock, so that a pause does not expire leases.</summary>
    public const int MaxBankTickStepMs = 250;

    public const int ClientTickMs = 100;
    public const int IdleClientTickMs = 1_000;
    public const int DefaultLeaseMs = 3_000;
    public const int FirstRedialMs = 100;
    public const int ConnectTimeoutMs = 3_000;
    public const int JoinTimeoutMs = 12_000;
}
