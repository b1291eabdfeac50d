using System.Runtime.CompilerServices;
using Blockchain.Hosting.Commands.Json;
using Blockchain.Infrastructure.Files;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Keys;
using Blockchain.Open.Node.Store;

namespace Blockchain.Open.Applications.Chains;

/// <summary>Somewhere a chain of the open network can be read from: a running node, the folder of a stopped one, or an
/// exported file. It is read once.</summary>
public abstract class ChainSource
{
    /// <summary>What has been read, judged by every rule of a full node.</summary>
    public ChainAudit Audit { get; } = new(Ed25519.Platform, DateTimeOffset.UtcNow.ToUnixTimeMilliseconds());

    /// <summary>Whether it is a file, in which every block is a line.</summary>
    public virtual bool IsFile => false;

    /// <summary>What an audit cannot vouch for, in words; null for nothing. Known at the end.</summary>
    public virtual string? Note => null;

    /// <summary>The node at an address.</summary>
    public static ChainSource At(Uri address) => new RunningChain(address);

    /// <summary>The node in a folder; null when it is not that of a node.</summary>
    public static ChainSource? In(string folder) => StoppedNode.IsOne(folder) ? new StoppedChain(folder) : null;

    /// <summary>The chain in a file; null when <see cref="WriteAsync"/> does not write such files.</summary>
    /// <param name="head">How the file begins.</param>
    public static ChainSource? From(string file, ReadOnlySpan<byte> head) =>
        head.StartsWith(ChainLine.BlockMark) ? From(new ExportFile(file)) : null;

    /// <summary>The chain in an export, in any layout.</summary>
    public static ChainSource From(ExportFile file) => new ChainFile(file);

    /// <summary>Reads the chain from its first block on. Each block was checked before it is given.</summary>
    /// <exception cref="IntegrityException">Something is wrong; says at which height.</exception>
    public async IAsyncEnumerable<Block> ReadAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        int height = 0;
        await foreach (Block block in ReadBlocksAsync(cancellation))
        {
            if (Audit.Add(block) is { } fault)
            {
                throw new IntegrityException(height, fault);
            }

            yield return block;
            height++;
        }
    }

    /// <summary>Writes the chain as lines of JSON: one block a line, and at the end how many there are.</summary>
    /// <param name="output">Where they go; it had better be buffered.</param>
    /// <exception cref="IntegrityException">A block is wrong; those before it are written.</exception>
    public async Task WriteAsync(Stream output, CancellationToken cancellation)
    {
        int height = 0;
        BlockHash tip = BlockHash.Zero;
        await foreach (Block block in ReadAsync(cancellation))
        {
            output.Write(ChainLine.Of(block, height++));
            output.WriteByte((byte)'\n');
            tip = block.Hash;
        }

        output.Write(ChainLine.OfEnd(height, tip));
        output.WriteByte((byte)'\n');
    }

    /// <summary>Reads the blocks as they are there.</summary>
    private protected abstract IAsyncEnumerable<Block> ReadBlocksAsync(CancellationToken cancellation);
}
