using System.Net;
using System.Net.Sockets;

namespace Blockchain.IntegrationTests.Support;

/// <summary>TCP ports for tests that must know one before a process starts. Where the process can say which port it
/// took, port 0 is better.</summary>
public static class Ports
{
    /// <summary>The collection of tests that compete for port 8000.</summary>
    public const string DefaultBankPort = "default bank port";

    // Below the range from which systems take ports for outgoing connections, so that no client of another test
    // gets the port between the look and the use.
    // The two test projects can run side by side, so each gets its own range.
    private static readonly int First =
        File.Exists(Path.Combine(AppContext.BaseDirectory, "Blockchain.Tests.dll")) ? 21_000 : 26_000;

    private static readonly int Last = First + 5_000;
    private static int _next = First + (Environment.ProcessId * 37 % (Last - First));

    /// <summary>A port of 127.0.0.1 that nobody listens on and that this test run has not handed out yet.</summary>
    public static int Free()
    {
        for (int i = First; i < Last; i++)
        {
            int port = First + (Interlocked.Increment(ref _next) % (Last - First));
            if (IsFree(port))
            {
                return port;
            }
        }

        throw new InvalidOperationException("No free port was found.");
    }

    /// <summary>Waits for the port of a server that this process has stopped. A process that another test is starting
    /// keeps the listener open until its exec. After five seconds, the port is assumed to have a new owner.</summary>
    public static async Task UntilReleasedAsync(int port)
    {
        for (int attempt = 0; attempt < 500 && !IsFree(port); attempt++)
        {
            await Task.Delay(10);
        }
    }

    // It only binds: a listener that a new process has inherited would block the port after the probe.
    private static bool IsFree(int port)
    {
        using Socket socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
