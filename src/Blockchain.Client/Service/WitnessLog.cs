using System.Globalization;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Files;
using Microsoft.Extensions.Logging;

namespace Blockchain.Client.Service;

/// <summary>Another account's answer about this client's chain.</summary>
/// <param name="Block">The last block that it covers.</param>
public sealed record Witnessed(string By, long Block, DateTimeOffset At);

/// <summary>Dates the answers of other clients, and keeps the last confirmation over restarts: a bank that withholds
/// them shows only in its age. The file is a hint, so it is neither flushed nor backed up.</summary>
public sealed partial class WitnessLog(string folder, LedgerState ledger, TimeProvider time, ILogger logger)
{
    private const string FileName = "confirmed";

    private Testimony? _confirmation;
    private Testimony? _dispute;

    public Witnessed? Confirmed { get; private set; } = Load(Path.Combine(folder, FileName), ledger);

    public Witnessed? Disputed { get; private set; }

    /// <summary>On the loop only.</summary>
    public void Observe(ClientProcess process)
    {
        if (process.Confirmation is { } confirmation && !ReferenceEquals(confirmation, _confirmation))
        {
            (_confirmation, Confirmed) = (confirmation, Date(confirmation));
            Save(Confirmed, confirmation.Hash);
        }

        if (ReferenceEquals(process.Dispute, _dispute))
        {
            return;
        }

        (_dispute, Disputed) = (process.Dispute, process.Dispute is { } dispute ? Date(dispute) : null);
        if (_dispute is not null)
        {
            LogDispute(logger, _dispute.Witness, _dispute.Index, _dispute.Hash);
        }
    }

    private static Witnessed? Load(string path, LedgerState ledger)
    {
        try
        {
            return File.Exists(path) && File.ReadAllText(path).Split(' ') is [var by, var block, var hash, var at]
                && ledger.FindNamed(by) is { } witness
                && long.TryParse(block, NumberStyles.None, CultureInfo.InvariantCulture, out long index)
                && index < ledger.Count && ledger.HashAt(index).ToString() == hash
                && DateTimeOffset.TryParseExact(at, "O", CultureInfo.InvariantCulture, default, out DateTimeOffset when)
                    ? new Witnessed(witness.Name, index, when)
                    : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private Witnessed Date(Testimony answer) => new(ledger.Find(answer.Witness)!.Name, answer.Index, time.GetUtcNow());

    private void Save(Witnessed last, Hash hash)
    {
        try
        {
            FolderOwner.WriteText(Path.Combine(folder, FileName), string.Create(
                CultureInfo.InvariantCulture, $"{last.By} {last.Block} {hash} {last.At:O}"));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The next start then shows an older confirmation, or none.
        }
    }

    [LoggerMessage(2028, LogLevel.Warning, "client {Peer} has another block {Index}, with the hash {OtherHash}",
        EventName = "ChainDisputed")]
    private static partial void LogDispute(ILogger logger, int peer, long index, Hash otherHash);
}
