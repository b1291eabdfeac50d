namespace Blockchain.Tests.Format;

/// <summary>A fact that needs /dev/fd.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class UnixFactAttribute : FactAttribute
{
    public UnixFactAttribute() => Skip = OperatingSystem.IsWindows() ? "Windows has no /dev/fd." : null;
}
