using System.Globalization;
using Blockchain.Hosting.Commands;
using Blockchain.Tests.Platforms;
using Microsoft.Extensions.Logging;
using Serilog;
using Serilog.Formatting.Display;

namespace Blockchain.Tests.Scenarios.Operations;

public sealed class LogRotationTests : IDisposable
{
    private const string Rotation = "way to move or truncate an open log";
    private readonly TemporaryFolder _folder = new();

    private string LogFile => _folder.File(Path.Combine("bank", "bank.log"));

    public void Dispose() => _folder.Dispose();

    [UnixFact(Rotation)]
    public void After_copytruncate_the_log_continues_at_its_start()
    {
        LogAround(() => FileSwap.Write(LogFile, []));

        File.ReadAllLines(LogFile).Should().ContainSingle().Which.Should().MatchRegex(@"^\d{4}-.* after$");
    }

    [UnixFact(Rotation)]
    public void After_create_the_log_continues_in_the_new_file()
    {
        LogAround(() =>
        {
            File.Move(LogFile, $"{LogFile}.1");
            File.WriteAllText(LogFile, string.Empty);
        });

        File.ReadAllLines($"{LogFile}.1").Should().HaveCount(2).And.OnlyContain(line => line.EndsWith(" before"));
        File.ReadAllLines(LogFile).Should().ContainSingle().Which.Should().EndWith(" after");
    }

    [UnixFact(Rotation)]
    public void A_log_moves_with_its_folder_and_does_not_recreate_it()
    {
        LogAround(() => Directory.Move(_folder.File("bank"), _folder.File("moved")));

        Directory.Exists(_folder.File("bank")).Should().BeFalse();
        File.ReadAllLines(_folder.File("moved/bank.log")).Should().HaveCount(3);
    }

    [Fact]
    public void A_full_log_rolls_over_also_after_a_restart_and_only_the_latest_files_are_kept()
    {
        WriteShortLog("a", "b", "c", "d");
        WriteShortLog("e");
        WriteShortLog("f", "g");

        Directory.GetFiles(_folder.File("bank")).Order(StringComparer.Ordinal)
            .Select(file => $"{Path.GetFileName(file)} {File.ReadAllText(file)}")
            .Should().Equal("bank_001.log cd", "bank_002.log ef", "bank_003.log g");
    }

    private void WriteShortLog(params string[] messages)
    {
        MessageTemplateTextFormatter format = new("{Message}", CultureInfo.InvariantCulture);
        using Serilog.Core.Logger log = new LoggerConfiguration()
            .WriteTo.Sink(new RollingLogSink(format, LogFile, maxBytes: 2, maxFiles: 3)).CreateLogger();
        Array.ForEach(messages, log.Warning);
    }

    private void LogAround(Action rotate)
    {
        using Logs logs = new(LogLevel.Warning, interactive: true);
        using ILoggerFactory factory = LoggerFactory.Create(logging => logs.Configure(logging, LogFile));
        Microsoft.Extensions.Logging.ILogger log = factory.CreateLogger("test");
        log.LogWarning("before");
        log.LogWarning("before");
        rotate();
        log.LogWarning("after");
    }
}
