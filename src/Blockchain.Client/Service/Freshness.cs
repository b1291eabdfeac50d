using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Service;

/// <summary>The evidence that a client's chain is current, or the reason why it is not.</summary>
/// <param name="IsCurrent">Whether the bank has named its last block recently, and the chain has that block.</param>
/// <param name="DownloadFault">Why the missing blocks repeatedly fail to arrive; null unless they do.</param>
/// <param name="HasInvalidBlocks">Whether the bank keeps sending blocks that fail verification.</param>
public sealed record FreshnessReport(bool IsCurrent, string? DownloadFault = null, bool HasInvalidBlocks = false);

/// <summary>Collects that evidence. Only the client's loop uses it.</summary>
internal sealed class Freshness(TimeProvider time)
{
    private const int ReportedAfter = 3;

    // The bank answers every heartbeat with its last block, and an idle follower sends one every 5 s.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(8);

    // The wall clock, because the monotonic one stops while a phone sleeps.
    private DateTimeOffset _heardAt;
    private long _settled;
    private int _failures;
    private int _invalidPages;
    private string? _fault;

    public void Observe(ClientInput input)
    {
        if (input is ClientInput.FromBank { Message: FromBank.Durable })
        {
            _heardAt = time.GetUtcNow();
        }
        else if (input is ClientInput.BankDisconnected)
        {
            _heardAt = default;
        }
    }

    /// <summary>Notes a download from the bank, after the process has handled it.</summary>
    /// <param name="answer">The blocks, or the failure.</param>
    /// <param name="fault">Why it failed.</param>
    public void OnDownload(ClientProcess process, ClientInput answer, Exception? fault)
    {
        if (process.Chain.SettledCount != _settled)
        {
            (_settled, _failures, _invalidPages) = (process.Chain.SettledCount, 0, 0);
        }

        if (answer is ClientInput.Fetched { Blocks.Count: > 0 } page)
        {
            // Later pages can still show these blocks to be wrong, so accepting them does not reset the count.
            _invalidPages += process.Chain.ContiguousCount <= page.From ? 1 : 0;
            _failures = 0;
        }
        else if (fault is ApiException { Type: ProblemTypes.InvalidAnswer })
        {
            (_invalidPages, _failures) = (_invalidPages + 1, 0);
        }
        else
        {
            (_fault, _failures) = (fault?.Message ?? "the bank sent none of them", _failures + 1);
        }
    }

    public FreshnessReport Read(ClientProcess process)
    {
        if (!process.IsBehind)
        {
            TimeSpan age = time.GetUtcNow() - _heardAt;
            return new FreshnessReport(age >= TimeSpan.Zero && age < MaxAge);
        }

        return process.Chain.SettledCount == _settled
            ? new FreshnessReport(false, _failures >= ReportedAfter ? _fault : null, _invalidPages >= ReportedAfter)
            : new FreshnessReport(false);
    }
}
