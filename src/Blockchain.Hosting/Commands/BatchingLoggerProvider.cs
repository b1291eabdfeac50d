using System.Text;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Loop;
using Microsoft.Extensions.Logging;
using Serilog.Extensions.Logging;

namespace Blockchain.Hosting.Commands;

/// <summary>
/// The provider of a text log. A client logs two routine events for every transfer, and a Serilog event and a write for
/// each would cost as much as the transfer. Those are formatted here and handed to Serilog many lines at a time. Any
/// other event first flushes them, so the order is kept and a warning is never delayed.
/// </summary>
internal sealed class BatchingLoggerProvider : ILoggerProvider, IBufferedLog
{
    private const int MaxBatchCharacters = 32 << 10;
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMilliseconds(50);

    // Appending takes only the first, so it never waits for the disk.
    private readonly Lock _gate = new();
    private readonly Lock _writing = new();
    private readonly StringBuilder _lines = new(MaxBatchCharacters);
    private readonly Serilog.ILogger _log;
    private readonly SerilogLoggerProvider _serilog;
    private readonly Timer _timer;
    private (long Ms, string Text) _prefix;

    public BatchingLoggerProvider(Serilog.ILogger log)
    {
        _log = log;
        _serilog = new SerilogLoggerProvider(log);
        _timer = new Timer(_ => Flush());
    }

    public ILogger CreateLogger(string categoryName) => new Logger(this, _serilog.CreateLogger(categoryName));

    public void Dispose()
    {
        lock (_gate)
        {
            _timer.Dispose();
        }

        Flush();
    }

    private void Append(EventId id, string message)
    {
        bool isDue;
        lock (_gate)
        {
            DateTime now = DateTime.UtcNow;
            if (now.Ticks / TimeSpan.TicksPerMillisecond is var ms && ms != _prefix.Ms)
            {
                _prefix = (ms, LogLine.InformationPrefix(now.ToLocalTime()));
            }

            bool isTimed = _lines.Length > 0 || _timer.Change(MaxDelay, Timeout.InfiniteTimeSpan);
            _lines.Append(_prefix.Text).Append(message).Append(" [").Append(id.Id).Append(' ').Append(id.Name)
                .AppendLine("]");
            isDue = !isTimed || _lines.Length >= MaxBatchCharacters;
        }

        if (isDue && !LoopThread.IsBorrowed)
        {
            Flush();
        }
    }

    public void Flush()
    {
        lock (_writing)
        {
            string lines;
            lock (_gate)
            {
                lines = _lines.ToString();
                _lines.Clear();
            }

            if (lines.Length > 0)
            {
                _log.Write(LogLine.Batch(lines));
            }
        }
    }

    private sealed class Logger(BatchingLoggerProvider batch, ILogger inner) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => inner.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => inner.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter)
        {
            if (!IsEnabled(logLevel))
            {
                return;
            }

            if (logLevel == LogLevel.Information && exception is null && LogLine.IsClientEvent(eventId.Id))
            {
                batch.Append(eventId, formatter(state, null));
            }
            else
            {
                batch.Flush();
                inner.Log(logLevel, eventId, state, exception, formatter);
            }
        }
    }
}
