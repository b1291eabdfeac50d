using Blockchain.Client.Receipts;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Hosting.Commands.Json;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Audit;

namespace Blockchain.Cli.Ledgers;

/// <summary>A file that <c>receipt</c> wrote: one payment of a ledger, which it shows without the rest.</summary>
internal sealed class ReceiptSource(string title, ExportFile file) : LedgerSource(title)
{
    /// <inheritdoc/>
    public override string Kind => "receipt";

    /// <summary>The receipt, once the audit has read it.</summary>
    public Receipt? Content { get; private set; }

    /// <inheritdoc/>
    public override IAsyncEnumerable<RawBlock> ReadAsync(Action<AuditFault> fault, CancellationToken cancellation) =>
        throw new CliException(ExitCode.Usage, $"{Title} is a receipt for one transfer, not a ledger.");

    /// <inheritdoc/>
    public override Task<Checkpoint?> ReadCheckpointAsync(long? block, CancellationToken cancellation) =>
        Task.FromResult<Checkpoint?>(null);

    /// <inheritdoc/>
    public override Task<AuditReport> AuditAsync(ParallelAudit audit, CancellationToken cancellation)
    {
        using ExportFile reading = file;
        string? fault;
        try
        {
            byte[] bytes = file.Read(ExportFile.MaxReceiptLength);
            Receipt receipt = Receipt.Read(bytes);
            fault = JsonValues.FindDifference(bytes, receipt.ToBytes()) is { } difference
                ? $"its text is not what 'receipt' writes: {difference}"
                : file.ReadEnd() ? receipt.FindFault(new EcdsaP256()) : "unexpected text after the receipt";
            (Content, BankKey) = (receipt, receipt.BankKey);
            Transfer transfer = receipt.Transfer;
            string memo = transfer.Memo.Length == 0 ? string.Empty : $" ({Wording.Plain(transfer.Memo)})";
            Finding = $"{Wording.Numbers.Of(transfer)}{memo}: {Wording.Of(receipt.Outcome)}, block "
                + $"{receipt.Index} of ledger {receipt.Ledger.Short}, signed by the bank";
        }
        catch (FormatFaultException broken) when (broken is not NewerFormatException)
        {
            fault = broken.Message;
        }

        if (fault is not null)
        {
            audit.Ledger.Fail(VerificationText.NoBlock, AuditFaultKind.Unreadable, fault);
        }

        return Task.FromResult(audit.Ledger.Finish(null));
    }
}
