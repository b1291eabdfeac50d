using Blockchain.Infrastructure.Files;

namespace Blockchain.WebUi.Feed;

/// <summary>Writes the steps that the page is told into a file, which <c>ui --open</c> shows again.</summary>
internal sealed class StepRecorder : IAsyncDisposable
{
    private readonly StepLog _log;
    private readonly StreamWriter _file;
    private readonly CancellationTokenSource _stop = new();

    /// <summary>Begins.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public StepRecorder(StepLog log, string path)
    {
        _log = log;
        _file = new StreamWriter(FolderOwner.Open(path, FileMode.Create, FileAccess.Write, FileShare.Read));
        _file.NewLine = "\n";
        _file.WriteLine(log.Header);
        Completion = RecordAsync();
    }

    /// <summary>Ends with an <see cref="IOException"/> when the file can no longer be written.</summary>
    public Task Completion { get; }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Completion.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _file.DisposeAsync();
        _stop.Dispose();
    }

    private async Task RecordAsync()
    {
        long seen = 0;
        bool isLast;
        do
        {
            // What came in until it was told to stop is written, too.
            isLast = _stop.IsCancellationRequested;
            StepPage page = _log.After(seen);
            foreach (string line in page.Lines)
            {
                await _file.WriteLineAsync(line);
            }

            await _file.FlushAsync();
            seen = page.First + page.Lines.Count - 1;
            await page.More.WaitAsync(_stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        while (!isLast);
    }
}
