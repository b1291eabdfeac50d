using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;

namespace Blockchain.Open.Node.Store;

/// <summary>Recovers the genesis block of a 0.1.0 node, which stored only its hash. Likely names and parameters are
/// tried against that hash, so a result is never a guess.</summary>
internal static class LegacyGenesis
{
    private static readonly NetworkParameters Defaults = NetworkParameters.Open("main");
    private static readonly int[] Spacings = [10, 1, 2, 3, 4, 5, 15, 20, 30, 60, 120, 300, 600];
    private static readonly int[] Windows = [20, 0, 2, 4, 5, 10, 50, 100, 2_016];
    private static readonly int[] Maturities = [10, 1, 2, 3, 5, 20, 100];

    /// <summary>The genesis block with this hash; null if no candidate matches.</summary>
    /// <param name="startBits">The target of the first mined block; null if there is none.</param>
    public static Block? Find(byte[] hash, string folderName, CompactTarget? startBits)
    {
        CompactTarget start = startBits ?? Defaults.StartBits;
        bool isEasier = Target.FromCompact(start, out Target target) == CompactFault.None
            && target.CompareTo(Defaults.Limit) > 0;
        IEnumerable<Block> candidates =
            from name in new[] { Defaults.Name, NetworkParameters.Local, "test", folderName }.Where(Genesis.IsName)
            from spacing in Spacings
            from window in Windows
            from maturity in Maturities
            select Genesis.Of(Defaults with
            {
                Name = name,
                SpacingSeconds = spacing,
                RetargetWindow = window == 0 ? Defaults.RetargetWindow : window,
                Retargets = window != 0,
                StartBits = start,
                LimitBits = isEasier ? start : Defaults.LimitBits,
                CoinbaseMaturity = maturity,
            });
        return candidates.FirstOrDefault(block => NodeTables.Bytes(block.Hash.Value).AsSpan().SequenceEqual(hash));
    }
}
