using System.Collections;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Blockchain.Lab.Programs;

/// <summary>On Linux, keeps the calling thread and the programs that it starts on one core until it is disposed. They
/// only take turns, and handing over on one core costs far less than waking another.</summary>
internal sealed class CoreClaim : IDisposable
{
    private const int MaskBytes = 128;
    private const int NormalPolicy = 0;
    private const int BatchPolicy = 3;

    // Read before the first claim, because a thread inherits the core and the policy of the one that started it.
    private static readonly int[] Allowed = OperatingSystem.IsLinux() ? CurrentCores() : [];
    private static readonly bool IsPolicyNormal = OperatingSystem.IsLinux() && sched_getscheduler(0) == NormalPolicy;

    private readonly Socket? _claim;
    private readonly bool _isBatch;

    /// <summary>Takes a core that no other grading has. If there is none, the thread may run on any.</summary>
    /// <param name="scope">Claims with the same scope exclude each other, also between processes and users.</param>
    public CoreClaim(string scope = "blockchain-lab")
    {
        if (Allowed is [])
        {
            return;
        }

        // The kernel's own choice comes first: it avoids cores that are busy with other work, or in other containers.
        int current = sched_getcpu();
        foreach (int core in Allowed.OrderBy(core => core != current))
        {
            if ((_claim = TryClaim($"{scope}-core-{core}")) is not null)
            {
                Core = core;
                break;
            }
        }

        RunOn(Core is { } own ? [own] : Allowed);

        // Under this policy, a write does not interrupt the writer in favor of the reader.
        _isBatch = IsPolicyNormal && sched_setscheduler(0, BatchPolicy, [0]) == 0;
    }

    /// <summary>The core that it has taken, if any.</summary>
    public int? Core { get; }

    /// <summary>The cores on which the calling thread may run; none if the system does not say.</summary>
    public static int[] CurrentCores()
    {
        byte[] mask = new byte[MaskBytes];
        BitArray cores = new(sched_getaffinity(0, MaskBytes, mask) == 0 ? mask : []);
        return [.. Enumerable.Range(0, cores.Length).Where(cores.Get)];
    }

    /// <summary>Frees the core. Call it on the thread that took it.</summary>
    public void Dispose()
    {
        if (_isBatch)
        {
            _ = sched_setscheduler(0, NormalPolicy, [0]);
        }

        if (_claim is not null)
        {
            RunOn(Allowed);
            _claim.Dispose();
        }
    }

    // The name of an abstract socket needs no file, and is free again when its process dies. Nothing listens on it.
    private static Socket? TryClaim(string name)
    {
        Socket? socket = null;
        try
        {
            socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            socket.Bind(new UnixDomainSocketEndPoint($"\0{name}"));
            return socket;
        }
        catch (SocketException)
        {
            socket?.Dispose();
            return null;
        }
    }

    // If the system refuses, grading is only slower.
    private static void RunOn(int[] cores)
    {
        byte[] mask = new byte[MaskBytes];
        Array.ForEach(cores, core => mask[core / 8] |= (byte)(1 << (core % 8)));
        _ = sched_setaffinity(0, MaskBytes, mask);
    }

    [DllImport("libc")]
    private static extern int sched_getcpu();

    [DllImport("libc")]
    private static extern int sched_getaffinity(int thread, nint size, [Out] byte[] mask);

    [DllImport("libc")]
    private static extern int sched_setaffinity(int thread, nint size, byte[] mask);

    [DllImport("libc")]
    private static extern int sched_getscheduler(int thread);

    [DllImport("libc")]
    private static extern int sched_setscheduler(int thread, int policy, int[] priority);
}
