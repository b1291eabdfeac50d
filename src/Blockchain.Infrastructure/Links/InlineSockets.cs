using System.Net.Sockets;
using System.Runtime.CompilerServices;

namespace Blockchain.Infrastructure.Links;

/// <summary>On Unix, one thread waits for all sockets and hands each completion to the pool. A connection that never
/// blocks saves that wakeup by reading on the socket thread itself.</summary>
public static class InlineSockets
{
    /// <summary>The value for <see cref="LinkConnection.SetInline"/>.</summary>
    public static Action<bool>? SwitchOf(Socket? socket) =>
        socket is null || OperatingSystem.IsWindows() ? null : isOn => SetInline(socket, isOn);

    // The runtime's public switch is for the whole process. It would also put every route and Npgsql, which block, on
    // that thread.
    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "set_PreferInlineCompletions")]
    private static extern void SetInline(Socket socket, bool isOn);
}
