using Blockchain.Benchmarks.Tabs;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Benchmarks.Joining;

/// <summary>The CPU seconds that it takes to verify signatures, with one key per account, and to do nothing else.
/// </summary>
internal static class SignatureCost
{
    // What the payer of a single transfer signs.
    private const int SignedBytes = 102;

    // Fewer signatures take too little time to measure.
    private const int MinSample = 30_000;

    private const string StartWorker = """
        async ([accounts, length]) => {
            const source = async (accounts, length) => {
                const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };
                const samples = await Promise.all(Array.from({ length: accounts }, async () => {
                    const keys = await crypto.subtle.generateKey(algorithm, false, ["sign", "verify"]);
                    const bytes = crypto.getRandomValues(new Uint8Array(length));
                    return [keys.publicKey, await crypto.subtle.sign(algorithm, keys.privateKey, bytes), bytes];
                }));
                onmessage = async ({ data: [count, batch] }) => {
                    let valid = 0;
                    for (let done = 0; done < count; done += batch) {
                        const checks = Array.from({ length: Math.min(batch, count - done) },
                            (_, i) => crypto.subtle.verify(algorithm, ...samples[i % accounts]));
                        valid += (await Promise.all(checks)).filter(Boolean).length;
                    }
                    postMessage(valid);
                };
                postMessage(0);
            };
            globalThis.worker = new Worker(URL.createObjectURL(new Blob([`(${source})(${accounts}, ${length})`])));
            globalThis.answer = () => new Promise(resolve => worker.onmessage = ({ data }) => resolve(data));
            await answer();
        }
        """;

    /// <summary>With the platform's library, which the native program calls too.</summary>
    public static double MeasureNative(int count)
    {
        EcdsaP256 scheme = new();
        var samples = Enumerable.Range(0, RealisticLedger.DefaultAccounts).Select(account =>
        {
            using KeyPair keys = KeyPair.Create();
            Hash digest = Hash.Of(BitConverter.GetBytes(account));
            return (Key: keys.PublicKey, Digest: digest, Signature: keys.Sign(digest));
        }).Where(sample => scheme.IsValid(sample.Key)).ToArray();
        TimeSpan before = Environment.CpuUsage.TotalTime;
        for (int i = 0; i < count; i++)
        {
            (PublicKey key, Hash digest, Signature signature) = samples[i % samples.Length];
            Invariant.Holds(scheme.Verify(key, digest, signature), "the sample signatures are valid");
        }

        return (Environment.CpuUsage.TotalTime - before).TotalSeconds;
    }

    /// <summary>In a worker, with as many at once as a page of the ledger has.</summary>
    public static async Task<double> MeasureWebCryptoAsync(TabBrowser tab, string data, int count)
    {
        // A file is a secure context.
        string page = Path.Combine(data, "blank.html");
        await File.WriteAllTextAsync(page, "<!doctype html>");
        await tab.Page.GotoAsync(new Uri(page).AbsoluteUri);
        await tab.Page.EvaluateAsync(StartWorker, new[] { RealisticLedger.DefaultAccounts, SignedBytes });

        // A browser that has just started is busy in its other renderers.
        BrowserUsage before = await TabVisits.WaitUntilIdleAsync(tab);
        int sample = Math.Max(count, MinSample);
        int valid = await tab.Page.EvaluateAsync<int>(
            "work => { worker.postMessage(work); return answer(); }", new[] { sample, Limits.FetchBlocks / 3 });
        Invariant.Holds(valid == sample, "the sample signatures are valid");
        return (await tab.ReadUsageAsync()).RendererSecondsSince(before) * count / sample;
    }
}
