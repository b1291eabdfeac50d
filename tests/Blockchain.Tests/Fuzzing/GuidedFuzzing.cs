using System.Security.Cryptography;

namespace Blockchain.Tests.Fuzzing;

/// <summary>Offers one of the <see cref="LedgerTargets"/> to <c>scripts/fuzz</c>. Inputs have the format of the corpus
/// files.</summary>
public sealed class GuidedFuzzing : IDisposable
{
    private readonly LedgerTargets _targets = new();
    private readonly FuzzTarget _target;

    public GuidedFuzzing(string name)
    {
        _target = _targets.All.Single(target => target.Name == name);
        FuzzRun.WarmUp(_target);
    }

    /// <summary>Writes each target's valid inputs and corpus to a subfolder with the target's name.</summary>
    public static void WriteSeeds(string folder)
    {
        using LedgerTargets targets = new();
        foreach (FuzzTarget target in targets.All)
        {
            string seeds = Directory.CreateDirectory(Path.Combine(folder, target.Name)).FullName;
            IEnumerable<byte[]> corpus = Directory.GetFiles(Repository.PathOf(FuzzRun.FolderOf(target.Name)))
                .Select(File.ReadAllBytes);
            foreach (byte[] seed in target.Samples.Select(sample => FuzzRun.ToFile(target, sample)).Concat(corpus))
            {
                File.WriteAllBytes(Path.Combine(seeds, NameOf(seed)), seed);
            }
        }
    }

    /// <exception cref="InvalidOperationException">The input reveals a defect.</exception>
    public void Run(Stream stream)
    {
        using MemoryStream file = new();
        stream.CopyTo(file);
        byte[] input = FuzzRun.FromFile(_target, file.ToArray());
        _target.Repair?.Invoke(input);
        FuzzRun.Judge(_target, input, $"afl {NameOf(input)}");
    }

    public void Dispose() => _targets.Dispose();

    private static string NameOf(byte[] input) => Convert.ToHexStringLower(SHA256.HashData(input), 0, 6);
}
