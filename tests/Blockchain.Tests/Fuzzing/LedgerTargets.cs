namespace Blockchain.Tests.Fuzzing;

public sealed class LedgerFuzzTests(LedgerTargets targets) : FuzzTests<LedgerTargets>(targets);

/// <summary>What comes into bank and client: from sockets, files and people.</summary>
public sealed class LedgerTargets : IFuzzTargets
{
    private readonly FileTargets _files = new();

    public LedgerTargets()
    {
        All = [.. WireTargets.All, .. JsonTargets.All, .. TextTargets.All, ListTarget.Target, .. _files.All];
    }

    public IReadOnlyList<FuzzTarget> All { get; }

    public void Dispose() => _files.Dispose();
}
