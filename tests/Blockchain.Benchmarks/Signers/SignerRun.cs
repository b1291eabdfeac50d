using System.Diagnostics;
using Blockchain.Benchmarks.Tabs;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Benchmarks.Signers;

/// <summary><c>scripts/bench --signers</c>: the cost of a signature among many keys, and the key cache's memory.
/// </summary>
internal static class SignerRun
{
    private const int FewSigners = 1_000;
    private const int ChecksPerRound = 3_000;
    private const int Threads = 64;
    private const double MaxRatio = 1.5;
    private const int MaxMegabytes = 128;

    public static readonly Setting<int> Count = new(
        "--signers", $"Compare verifying a signature among this many keys with doing so among {FewSigners}, and "
            + $"measure the key cache's memory under {Threads} threads.",
        "N", null, Texts.Number(FewSigners, 100_000));

    public static int Run(int signers, int rounds, bool asJson, CancellationToken cancel)
    {
        Sample[] many = [.. Enumerable.Range(0, signers).Select(Sign)];
        Sample[] few = many[..FewSigners];
        long before = ResidentBytes();
        Verify(many);
        Random random = new(1);
        Compared times = Compared.Of([.. Enumerable.Range(0, rounds).Select(_ => (Time(many), Time(few)))]);

        // Simultaneous use adds copies of keys, and each thread may have its own heap in the C library.
        Task.WaitAll(
            Enumerable.Range(0, Threads).Select(seed => Task.Factory.StartNew(
                () => Verify(new Random(seed).GetItems(many, signers / 10)), cancel, TaskCreationOptions.LongRunning,
                TaskScheduler.Default)),
            cancel);
        double megabytes = (ResidentBytes() - before) / 1e6;

        TabFigures figures = new();
        figures.Add("few_us", $"a signature among {FewSigners} signers, µs", times.Peer);
        figures.Add("many_us", $"among {signers}, µs", times.Rate);
        figures.Add("ratio", "ratio", times.Ratio, $"at most {MaxRatio}", times.Ratio <= MaxRatio);
        figures.Add("memory_mb", "added memory, MB", megabytes, $"at most {MaxMegabytes}", megabytes <= MaxMegabytes);
        Console.Out.WriteLine(figures.Format(asJson));
        return figures.AreMet ? ExitCode.Done : ExitCode.Failed;

        double Time(Sample[] samples)
        {
            cancel.ThrowIfCancellationRequested();
            Sample[] chosen = random.GetItems(samples, ChecksPerRound);
            long start = Stopwatch.GetTimestamp();
            Verify(chosen);
            return Stopwatch.GetElapsedTime(start).TotalMicroseconds / chosen.Length;
        }
    }

    private static Sample Sign(int signer)
    {
        using KeyPair keys = KeyPair.Create();
        Hash digest = Hash.Of(BitConverter.GetBytes(signer));
        return new Sample(keys.PublicKey, digest, keys.Sign(digest));
    }

    private static void Verify(Sample[] samples) => Invariant.Holds(
        samples.All(each => SharedKeyCache.Scheme.Verify(each.Key, each.Digest, each.Signature)),
        "the sample signatures are valid");

    private static long ResidentBytes()
    {
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        return Environment.WorkingSet;
    }

    private sealed record Sample(PublicKey Key, Hash Digest, Signature Signature);
}
