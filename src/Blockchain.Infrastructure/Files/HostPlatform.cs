using System.Runtime.InteropServices;

namespace Blockchain.Infrastructure.Files;

/// <summary>The operating system as a value, so that tests can pass another one.</summary>
public static class HostPlatform
{
    public static OSPlatform Current
    {
        get
        {
            if (OperatingSystem.IsWindows())
            {
                return OSPlatform.Windows;
            }

            return OperatingSystem.IsMacOS() ? OSPlatform.OSX : OSPlatform.Linux;
        }
    }
}
