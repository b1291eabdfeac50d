using System.Text;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Cli.Ledgers;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;

namespace Blockchain.Cli.Verbs;

/// <summary>What <c>statement</c> or <c>report</c> reads, and how it writes the result.</summary>
/// <param name="Output">A file; null for standard output.</param>
internal sealed record StatementJob(
    LedgerSource Source, Period Period, StatementFormat Format, bool WithBom, string? Output) : IDisposable
{
    private Objection? _objection;

    /// <summary>The expected hash of the bank's key; null for any.</summary>
    public string? BankKey { get; init; }

    public required DataFolders Folders { get; init; }

    private string Bom => WithBom ? "\ufeff" : string.Empty;

    public async Task<VerifiedLedger> AuditAsync(CancellationToken cancellation)
    {
        VerifiedLedger ledger =
            await VerifiedLedger.AuditAsync(await Source.ResolveAsync(cancellation), BankKey, cancellation);
        _objection = ledger.Authenticate(Folders)
            ?? (await ledger.Source.IsKnownToHaveForkAsync(cancellation) ? Objection.Forked : null);
        foreach (string note in ledger.Notes)
        {
            await Console.Error.WriteLineAsync(note);
        }

        return ledger;
    }

    /// <summary>Fills the readers, and says on standard error what this copy of the ledger may lack.</summary>
    public async Task ReadAsync(VerifiedLedger ledger, PeriodReader[] readers, CancellationToken cancellation)
    {
        await ledger.ReadAsync(readers, cancellation);
        if ((Period.To is null ? readers[0].Extent : readers[0].Caveat) is { } note)
        {
            await Console.Error.WriteLineAsync(note);
        }
    }

    /// <summary>The exit code, once the documents are written. Those of a fork are needed to resolve it, and an
    /// unsigned copy may be all that is left of a ledger.</summary>
    /// <exception cref="CliException">They are no proof.</exception>
    public int Conclude() => _objection is null ? ExitCode.Done : throw _objection.About(Source);

    public void Dispose() => Source.Dispose();

    public byte[] Encode(string document) => Encoding.UTF8.GetBytes(Bom + document);

    public Task WriteAsync(string document) => Output is null
        ? Console.Out.WriteAsync(Bom + document)
        : OutputFile.WriteAsync(Output, Source.Title, file => file.WriteAsync(Encode(document)).AsTask());
}
