using System.Globalization;
using System.Net.Sockets;
using Blockchain.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Serilog;
using Serilog.Core;
using Serilog.Events;
using Serilog.Extensions.Logging;
using Serilog.Filters;
using Serilog.Formatting;
using Serilog.Formatting.Display;
using Serilog.Formatting.Json;

namespace Blockchain.Hosting.Commands;

/// <summary>
/// Where logs go: to a file in the data folder, which is bounded, and warnings also to standard error, but never over a
/// prompt. What ends the process is said once, as its last line, and so is not repeated there.
/// </summary>
/// <param name="level">The least level that is logged.</param>
/// <param name="interactive">Whether a person types at this terminal.</param>
public sealed class Logs(LogLevel level, bool interactive) : IDisposable
{
    private const long MaxFileBytes = 256L << 20;
    private const int MaxFiles = 4;
    private const string Platform = "Microsoft";
    private const string ErrorLine = "{Timestamp:HH:mm:ss} {Message:lj}{NewLine}";
    private Logger? _logger;
    private BatchingLoggerProvider? _batching;

    /// <summary>The least level that is also written to standard error.</summary>
    public LogLevel Spoken { get; init; } = LogLevel.Warning;

    /// <summary>Whether the file has one JSON object per event, with all of its properties.</summary>
    public bool AsJson { get; init; }

    /// <summary>Tells the faults that end a host but not the process. The framework would log them as fatal.</summary>
    public Func<Exception, bool> Survives { get; init; } = static _ => false;

    /// <summary>Opens the log of a host, until that host is disposed of. An earlier log is closed.</summary>
    /// <param name="logging">The host's: <c>builder.Logging</c>.</param>
    public void Configure(ILoggingBuilder logging, string file)
    {
        Dispose();
        Logger logger = _logger = Create(file);
        logging.Services.AddSingleton<ILoggerProvider>(_ => new CloseWithHost(this, logger));
        if (AsJson)
        {
            logging.AddSerilog(_logger);
        }
        else
        {
            _batching = new BatchingLoggerProvider(_logger);
            logging.AddProvider(_batching).AddFilter<BatchingLoggerProvider>(null, LogLevel.Trace);
            logging.Services.AddSingleton<IBufferedLog>(_batching);

            // While this category is on, every request gets an activity and a scope, which a text log does not show.
            logging.AddFilter<BatchingLoggerProvider>($"{Platform}.AspNetCore.Hosting.Diagnostics", LogLevel.None);
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        try
        {
            _batching?.Dispose();
            _logger?.Dispose();
        }
        catch (Exception fault) when (fault is IOException or ArgumentOutOfRangeException)
        {
            // The disk is full or broken, or takes no longer file, and the last lines are lost. What ended the process
            // must not be hidden by it.
        }

        (_logger, _batching) = (null, null);
    }

    private Logger Create(string file)
    {
        LoggerConfiguration configuration = new LoggerConfiguration()
            .MinimumLevel.Is(Convert(level))
            .MinimumLevel.Override(Platform, Convert(level > LogLevel.Warning ? level : LogLevel.Warning))
            .Filter.ByExcluding(IsSurvived)
            .Filter.ByExcluding(IsPortInUse)
            .Filter.ByExcluding(IsUnhealthyProbe);
        WithoutSecrets format = new(AsJson ? new JsonFormatter(renderMessage: true) : new LogLine());

        // Windows locks the file, so that a second process takes the next one.
        if (!OperatingSystem.IsWindows())
        {
            configuration.WriteTo.Sink(new RollingLogSink(format, file, MaxFileBytes, MaxFiles));
        }
        else
        {
            configuration.WriteTo.File(
                format, file, fileSizeLimitBytes: MaxFileBytes, rollOnFileSizeLimit: true,
                retainedFileCountLimit: MaxFiles);
        }

        if (!interactive)
        {
            configuration.WriteTo.Conditional(
                IsForPeople,
                errors => errors.Console(
                    new WithoutSecrets(new MessageTemplateTextFormatter(ErrorLine, CultureInfo.InvariantCulture)),
                    standardErrorFromLevel: LogEventLevel.Verbose));
        }

        return configuration.CreateLogger();
    }

    // Serilog's own conversion has no level at which nothing is logged.
    private static LogEventLevel Convert(LogLevel from) =>
        from == LogLevel.None ? LevelAlias.Off : LevelConvert.ToSerilogLevel(from);

    // Either another port is taken, or the process ends and says so; the platform adds a stack trace.
    private static bool IsPortInUse(LogEvent entry) =>
        entry.Exception?.GetBaseException() is SocketException { SocketErrorCode: SocketError.AddressAlreadyInUse }
        && Matching.FromSource(Platform)(entry);

    // A client's prompt or script reports its protocol events itself.
    private static bool IsClientEvent(LogEvent entry) =>
        LogLine.IsClientEvent(LogLine.EventOf(entry)?.Id) || LogLine.LinesOf(entry) is not null;

    // The framework logs an error for every probe of a process that is not ready. The cause has its own event.
    private static bool IsUnhealthyProbe(LogEvent entry) => entry is { Level: LogEventLevel.Error, Exception: null }
        && entry.Properties.ContainsKey("HealthStatus");

    private bool IsSurvived(LogEvent entry) =>
        entry.Exception is { } fault && Matching.FromSource($"{Platform}.Extensions.Hosting")(entry) && Survives(fault);

    private bool IsForPeople(LogEvent entry) =>
        entry.Level >= Convert(Spoken) && entry.Exception is null && !Matching.FromSource(Platform)(entry)
        && !IsClientEvent(entry);

    private sealed class WithoutSecrets(ITextFormatter inner) : ITextFormatter
    {
        public void Format(LogEvent logEvent, TextWriter output)
        {
            using StringWriter text = new(CultureInfo.InvariantCulture);
            inner.Format(logEvent, text);
            output.Write(Secrets.Hide(text.ToString()));
        }
    }

    // Windows cannot delete or move a folder while a log in it is open. This is a provider only because a host creates
    // its providers first, and so disposes of them after everything that logs.
    private sealed class CloseWithHost(Logs logs, Logger logger) : ILoggerProvider
    {
        public Microsoft.Extensions.Logging.ILogger CreateLogger(string categoryName) => NullLogger.Instance;

        public void Dispose()
        {
            if (logs._logger == logger)
            {
                logs.Dispose();
            }
        }
    }
}
