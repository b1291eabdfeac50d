using System.Runtime.CompilerServices;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting.Remote;
using Blockchain.Client.Links;
using Blockchain.Client.Receipts;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Cli.Ledgers;

/// <summary>The data folder of a client, also while the client runs.</summary>
public sealed class ClientFolderSource(string title, string folder) : LedgerSource(title)
{
    /// <inheritdoc/>
    public override string Kind => "client";

    internal string Folder => folder;

    internal bool IsRunning => RunningAddress.Find(folder) is not null;

    /// <inheritdoc/>
    public override async IAsyncEnumerable<RawBlock> ReadAsync(
        Action<AuditFault> fault, [EnumeratorCancellation] CancellationToken cancellation)
    {
        DownloadMark? download = DownloadMark.Read(folder);
        using ChainReader reader = ChainReader.Open(ClientFolder.ChainPath(folder));
        foreach (RawBlock record in reader.Records())
        {
            cancellation.ThrowIfCancellationRequested();
            yield return record;
        }

        Note = download?.Describe(reader.Count);
        if (reader.End == ChainEnd.Damaged)
        {
            fault(new AuditFault(reader.Count, AuditFaultKind.Unreadable, reader.Explanation!));
        }

        await Task.CompletedTask;
    }

    /// <inheritdoc/>
    public override async Task<AuditReport> AuditAsync(ParallelAudit audit, CancellationToken cancellation)
    {
        DownloadMark? download = DownloadMark.Read(folder);
        AuditReport report =
            await Task.Run(() => ChainAudit.Run(audit, folder, long.MaxValue, out _, cancellation), cancellation);
        Note = download?.Describe(report.Count);
        return report;
    }

    /// <inheritdoc/>
    public override Task<Checkpoint?> ReadCheckpointAsync(long? block, CancellationToken cancellation) =>
        Task.FromResult(CheckpointFile.Read(ClientFolder.MarkPath(folder))?.Checkpoint);

    /// <summary>Asks the client's bank: a client that ran one script has left before the next checkpoint.</summary>
    internal override async Task<Checkpoint?> RequestCheckpointAsync(long block, CancellationToken cancellation)
    {
        if (IdentityIn(folder) is not { Ledger: { } ledger, BankKey: { } bankKey } identity)
        {
            return null;
        }

        using KeyPair? key = KnownBanks.KeyOf(folder);
        foreach (Uri address in new BankAddresses(new Uri(identity.Bank)).All)
        {
            if (await TryBrieflyAsync(timeout => AskAsync(address, timeout), cancellation) is { } signed
                && signed.IsSignedBy(bankKey, ledger, new EcdsaP256()))
            {
                return signed;
            }
        }

        return null;

        async Task<Checkpoint?> AskAsync(Uri address, CancellationToken timeout)
        {
            using IBankApi bank = Rest.Bank(address, key);
            return WireConvert.ToCheckpoint(await bank.GetCheckpointAtAsync(block, timeout)).Checkpoint;
        }
    }

    internal override Task<bool> HasForkAsync(CancellationToken cancellation) =>
        Task.FromResult(new ForkMark(folder).IsSet);

    internal override bool IsForeign(PublicKey? bankKey) =>
        IdentityIn(folder) is not { } identity || (bankKey is not null && identity.BankKey != bankKey);

    /// <summary>The identity in a client's folder; null if it cannot be read.</summary>
    internal static ClientIdentity? IdentityIn(string folder)
    {
        try
        {
            return ClientIdentity.Read(Path.Combine(folder, BackupContents.ClientIdentityFile));
        }
        catch (StoreFaultException)
        {
            // The chain can be exported without it.
            return null;
        }
    }
}
