using System.Runtime.CompilerServices;
using Blockchain.Core.Ledger;

namespace Blockchain.Infrastructure.Http;

/// <summary>Downloads a bank's ledger or a client's chain page by page. The next page is in flight while the caller
/// works on one. It verifies nothing, and serves one call at a time.</summary>
/// <param name="http">Disposed with it.</param>
public sealed class LedgerDownload(HttpClient http, string route, TimeProvider time) : IDisposable
{
    // For a download that has made progress, and so has had a working address.
    private const int MinAttempts = 3;
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(500);

    private readonly CancellationTokenSource _disposed = new();
    private (long From, Task<BlockPage?> Page)? _ahead;

    public PageReader Pages { get; } = new(http, route, time);

    public static LedgerDownload FromBank(ReadAccess access) =>
        new(access.ConnectToBank(), BankRoutes.Ledger, TimeProvider.System);

    public static LedgerDownload FromClient(ReadAccess access) =>
        new(Rest.Connect(access.Address, access.Key), ClientRoutes.Chain, TimeProvider.System);

    /// <inheritdoc cref="PageReader.ReadAsync"/>
    public async Task<BlockPage> ReadPageAsync(long from, CancellationToken cancel)
    {
        (var ahead, _ahead) = (_ahead, null);

        // An empty page that was read ahead may be out of date.
        BlockPage page = ahead?.From == from && await ahead.Value.Page.WaitAsync(cancel) is { Blocks: [_, ..] } early
            ? early
            : await Pages.ReadAsync(from, _disposed.Token).WaitAsync(cancel);
        if (!page.IsLast)
        {
            long next = from + page.Blocks.Count;
            _ahead = (next, TryReadAsync(next));
        }

        return page;
    }

    /// <summary>Reads every page from an index on, and resumes when the connection is cut.</summary>
    /// <exception cref="HttpRequestException">The server is unreachable.</exception>
    /// <exception cref="ApiException">It has refused, or has not sent a page.</exception>
    public async IAsyncEnumerable<IReadOnlyList<Block>> ReadAllAsync(
        long from, [EnumeratorCancellation] CancellationToken cancel)
    {
        BlockPage page = await ReadPageAsync(from, cancel);
        yield return page.Blocks;
        while (!page.IsLast)
        {
            from += page.Blocks.Count;
            page = await ResumeAsync(from, cancel);
            yield return page.Blocks;
        }
    }

    public void Dispose()
    {
        _disposed.Cancel();
        http.Dispose();
    }

    // A reverse proxy answers for a server that it cannot reach.
    private static bool IsOutage(Exception fault) =>
        fault is (HttpRequestException and not WrongKeyException) or ApiException { Status: 502 or 503 or 504 };

    /// <summary>Gives an outage as much time as a silent server gets.</summary>
    private async Task<BlockPage> ResumeAsync(long from, CancellationToken cancel)
    {
        long started = time.GetTimestamp();
        for (int attempts = 1; ; attempts++)
        {
            try
            {
                return await ReadPageAsync(from, cancel);
            }
            catch (Exception fault) when (
                IsOutage(fault) && (attempts < MinAttempts || time.GetElapsedTime(started) < Rest.OverallTimeout))
            {
                await Task.Delay(RetryDelay, time, cancel);
            }
        }
    }

    /// <returns>Null if it fails. Whoever wants the page then asks again, and is told why.</returns>
    private async Task<BlockPage?> TryReadAsync(long from)
    {
        try
        {
            return await Pages.ReadAsync(from, _disposed.Token);
        }
        catch (Exception fault) when (
            fault is HttpRequestException or ApiException or IOException or OperationCanceledException
                or ObjectDisposedException)
        {
            return null;
        }
    }
}
