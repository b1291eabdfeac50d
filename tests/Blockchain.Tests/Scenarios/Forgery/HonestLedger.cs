using System.Collections.Concurrent;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Tests.Scenarios.Forgery;

/// <summary>A random ledger of about 40 blocks, with real signatures.</summary>
internal sealed class HonestLedger
{
    /// <summary>How many different ones there are: six for each format.</summary>
    public const int Variants = 24;

    private const int Operations = 24;
    private static readonly ConcurrentDictionary<int, HonestLedger> Known = [];

    private HonestLedger(int variant)
    {
        Format = (byte)(1 + (variant % 4));
        Keys = [.. Enumerable.Range(0, 9).Select(_ => KeyPair.Create())];
        Author author = new(new Random(variant), Keys);
        LedgerState state = new();

        // It starts in format 1 or 2 and is upgraded step by step, as real ledgers are.
        int first = 1 + (variant / 4 % 2);
        Blocks =
        [
            .. Enumerable.Range(0, Operations)
                .SelectMany(step => author.Write(state, (byte)Math.Min(Format, first + (step / 4)))),
        ];
        (state.Count, state.Format).Should().Be((Blocks.Length, Format), "every block follows the rules");
        Hashes = [.. state.Hashes];

        // A running bank signs for any block on request.
        Checkpoints = [.. Blocks.Select((_, index) => author.SignCheckpoint(Hashes, index, state.BankKey))];
    }

    /// <summary>The format of its last block.</summary>
    public byte Format { get; }

    /// <summary>The bank's key, then those that accounts get.</summary>
    public KeyPair[] Keys { get; }

    public Block[] Blocks { get; }

    public Hash[] Hashes { get; }

    public Checkpoint[] Checkpoints { get; }

    /// <summary>The value for <c>--bank-key</c>.</summary>
    public string BankKey => BankKeyHash.Of(Keys[0].PublicKey);

    /// <summary>How many of the first blocks form whole requests and view changes.</summary>
    public int WholePart(long count) => (int)count - (Blocks.ElementAtOrDefault((int)count)?.Key.Seq ?? 0);

    public static HonestLedger Of(int seed) => Known.GetOrAdd(seed % Variants, variant => new(variant));
}
