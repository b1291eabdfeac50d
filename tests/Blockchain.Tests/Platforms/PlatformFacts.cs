namespace Blockchain.Tests.Platforms;

/// <summary>A test that needs something that Windows lacks.</summary>
internal sealed class UnixFactAttribute : FactAttribute
{
    public UnixFactAttribute(string needs) => Skip = OperatingSystem.IsWindows() ? $"Windows has no {needs}" : null;
}

/// <summary>The same for a theory.</summary>
internal sealed class UnixTheoryAttribute : TheoryAttribute
{
    public UnixTheoryAttribute(string needs) => Skip = new UnixFactAttribute(needs).Skip;
}

/// <summary>A test that needs something that only Linux has.</summary>
internal sealed class LinuxFactAttribute : FactAttribute
{
    public LinuxFactAttribute(string needs) => Skip = OperatingSystem.IsLinux() ? null : $"only Linux has {needs}";
}
