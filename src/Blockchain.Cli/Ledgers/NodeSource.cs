using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Commands.Json;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Files;
using Blockchain.Open.Applications.Chains;
using Block = Blockchain.Open.Core.Chain.Block;

namespace Blockchain.Cli.Ledgers;

/// <summary>A chain of the open network. It has rules of its own, and no bank.</summary>
internal sealed class NodeSource(string title, ChainSource chain, ExportFile? file = null) : LedgerSource(title)
{
    private readonly List<Hash> _hashes = [];

    /// <inheritdoc/>
    public override string Kind => chain.IsFile ? "chain" : "node";

    /// <inheritdoc/>
    public override IReadOnlyList<Hash> Hashes => _hashes;

    /// <inheritdoc/>
    public override long? LineOf(long index) => file?.LineOf(index);

    /// <inheritdoc/>
    public override IAsyncEnumerable<RawBlock> ReadAsync(Action<AuditFault> fault, CancellationToken cancellation) =>
        throw new CliException(
            ExitCode.Usage,
            $"{Title} belongs to the open network, which has no receipts. 'blockchain wallet history' verifies its "
                + "transfers.");

    /// <inheritdoc/>
    public override Task<Checkpoint?> ReadCheckpointAsync(long? block, CancellationToken cancellation) =>
        Task.FromResult<Checkpoint?>(null);

    /// <inheritdoc/>
    public override Task ExportAsync(Stream output, CancellationToken cancellation) =>
        chain.WriteAsync(output, cancellation);

    /// <inheritdoc/>
    public override async Task<AuditReport> AuditAsync(ParallelAudit audit, CancellationToken cancellation)
    {
        AuditFault? fault = null;
        long payments = 0;
        try
        {
            await foreach (Block block in chain.ReadAsync(cancellation))
            {
                // As the network prints them.
                _hashes.Add(new Hash(block.Hash.Value.Reversed()));
                payments += block.Transactions.Count(static transaction => transaction.Kind == "payment");
            }
        }
        catch (IntegrityException broken)
        {
            fault = new AuditFault(broken.Index, AuditFaultKind.WrongPlace, broken.Message);
        }

        if (chain.Audit.State is { } state)
        {
            Note = chain.Note;
            Finding = $"{VerificationText.Plural(_hashes.Count, "block")} of network '{chain.Audit.Network}', tip "
                + $"{state.Tip.Short}, {VerificationText.Plural(payments, "payment")}, {state.Supply} coins in all";
        }

        Hash head = _hashes.Count > 0 ? _hashes[^1] : default;
        return new AuditReport(_hashes.Count, head, payments, 0, Money.Zero, 0, null, fault);
    }
}
