using System.Net;
using System.Net.Sockets;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Commands.Processes;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;

namespace Blockchain.Benchmarks.Peers;

/// <summary>Three etcd nodes on loopback, with the default settings, which flush every commit on a quorum.</summary>
internal sealed class EtcdCluster : IAsyncDisposable
{
    private const int Nodes = 3;
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(40);

    private readonly List<(ChildProcess Process, GrpcChannel Channel)> _nodes = [];

    /// <summary>Null if etcd is not on the PATH.</summary>
    public static string? Program { get; } = Environment.GetEnvironmentVariable("PATH")?.Split(Path.PathSeparator)
        .Select(folder => Path.Combine(folder, "etcd")).FirstOrDefault(File.Exists);

    /// <summary>The options of a call that starts now.</summary>
    public static CallOptions Call => new(deadline: DateTime.UtcNow + Timeout);

    public IReadOnlyList<int> ProcessIds => [.. _nodes.Select(node => node.Process.Id)];

    /// <summary>Callers are spread evenly over the nodes. The first gets the leader, which is fastest.</summary>
    public GrpcChannel ChannelOf(int caller) => _nodes[caller % Nodes].Channel;

    /// <returns>The version of etcd.</returns>
    public async Task<string> StartAsync(string program, string folder, CancellationToken cancel)
    {
        string[] urls = FreeUrls(2 * Nodes);
        string members = string.Join(',', urls[..Nodes].Select((url, node) => $"n{node}={url}"));
        for (int node = 0; node < Nodes; node++)
        {
            (string peer, string client) = (urls[node], urls[Nodes + node]);
            string[] arguments =
            [
                "--name", $"n{node}", "--data-dir", Path.Combine(folder, $"n{node}"), "--initial-cluster", members,
                "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
                "--listen-client-urls", client, "--advertise-client-urls", client,
            ];
            GrpcChannelOptions direct = new()
            {
                HttpHandler = new SocketsHttpHandler { UseProxy = false },
                DisposeHttpClient = true,
            };
            _nodes.Add((ChildProcess.StartFile("etcd", program, arguments), GrpcChannel.ForAddress(client, direct)));
        }

        await WaitForQuorumAsync(cancel);
        int leader = _nodes.FindIndex(node => StatusOf(node.Channel) is var own && own.Leader == own.Header.MemberId);
        Invariant.Holds(leader >= 0, "a cluster that serves reads has a leader");
        (_nodes[0], _nodes[leader]) = (_nodes[leader], _nodes[0]);
        return StatusOf(ChannelOf(0)).Version;
    }

    public async ValueTask DisposeAsync()
    {
        foreach ((ChildProcess process, GrpcChannel channel) in _nodes)
        {
            channel.Dispose();
            await process.KillAsync();
            await process.DisposeAsync();
        }
    }

    private static StatusResponse StatusOf(GrpcChannel node) =>
        new Maintenance.MaintenanceClient(node).Status(new(), Call);

    private static string[] FreeUrls(int count)
    {
        List<TcpListener> listeners =
            [.. Enumerable.Range(0, count).Select(_ => new TcpListener(IPAddress.Loopback, 0))];
        listeners.ForEach(listener => listener.Start());
        string[] urls = [.. listeners.Select(listener => $"http://{listener.LocalEndpoint}")];
        listeners.ForEach(listener => listener.Dispose());
        return urls;
    }

    private async Task WaitForQuorumAsync(CancellationToken cancel)
    {
        RangeRequest read = new() { Key = ByteString.CopyFromUtf8("ready") };
        CallOptions call = Call.WithWaitForReady().WithCancellationToken(cancel);
        foreach ((ChildProcess process, GrpcChannel channel) in _nodes)
        {
            Task reading = new KV.KVClient(channel).RangeAsync(read, call).ResponseAsync;
            while (await Task.WhenAny(reading, Task.Delay(100, CancellationToken.None)) != reading)
            {
                await process.EnsureRunningAsync();
            }

            cancel.ThrowIfCancellationRequested();
            await reading;
        }
    }
}
