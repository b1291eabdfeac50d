using System.Text.Json.Nodes;
using Blockchain.Bank.Service;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Hosting.Commands;
using Microsoft.Extensions.Logging;

namespace Blockchain.Tests.Scenarios.Operations;

public sealed class LogTests
{
    private static readonly Evidence Fork = new(7, default, default, null, "two hashes");

    [Fact]
    public void The_documented_alerts_are_logged_with_their_id_name_and_level()
    {
        JsonNode[] events = [.. Write(asJson: true).Select(line => JsonNode.Parse(line)!)];

        IEnumerable<string> documented = File.ReadLines(Repository.PathOf("docs", "reference", "admin.md"))
            .Select(line => line.Split('|', StringSplitOptions.TrimEntries))
            .Where(cells => cells.Length == 6 && int.TryParse(cells[1], out _))
            .Select(cells => string.Join(' ', cells[1..4]));
        events.Select(e => $"{e["Properties"]!["EventId"]!["Id"]} {e["Properties"]!["EventId"]!["Name"]} {e["Level"]}")
            .Should().BeEquivalentTo(documented);
        ((long)events[0]["Properties"]!["Index"]!).Should().Be(7);
    }

    [Fact]
    public void A_text_line_ends_with_the_id_and_name() =>
        Write(asJson: false)[0].Should().Match("* FTL @5 ALARM at block 7: * [2014 ForkDetected]");

    [Fact]
    public void A_bank_that_has_lost_the_ledger_does_not_overwrite_the_lines_of_its_successor()
    {
        using TemporaryFolder folder = new();
        using (ILoggerFactory first = Open(), second = Open())
        {
            (BankLog old, BankLog next) = (new(first.CreateLogger("test")), new(second.CreateLogger("test")));
            old.InvitationUnreadable("an unpaired \ud800");
            next.BlocksRewritten(3, 4);
            old.LedgerLost("another bank has taken the ledger over");
            next.SettingsRestored("'admin suspend bob'");
        }

        Directory.GetFiles(folder.Path).SelectMany(File.ReadAllLines)
            .Should().HaveCount(4).And.ContainMatch("*[1041 *").And.ContainMatch("*[1040 *");

        ILoggerFactory Open() => LoggerFactory.Create(logging =>
            new Logs(LogLevel.Warning, interactive: true).Configure(logging, folder.File("a.log")));
    }

    [Fact]
    public async Task Batched_lines_keep_their_format_and_order_and_none_is_lost()
    {
        using TemporaryFolder folder = new();
        using (Logs logs = new(LogLevel.Information, interactive: true))
        {
            using ILoggerFactory factory = LoggerFactory.Create(logging => logs.Configure(logging, folder.File("log")));
            ILogger logger = factory.CreateLogger("test");
            for (int clock = 0; clock < 2_000; clock++)
            {
                ClientEvent happened = clock == 900 ? new ClientEvent.BankUnreachable() : new ClientEvent.Evicted(3);
                ClientLog.Write(logger, happened, clock, Wording.Numbers);
            }

            using CancellationTokenSource timeout = new(TimeSpan.FromSeconds(30));
            while (Read().Length < 2_000)
            {
                await Task.Delay(20, timeout.Token);
            }

            ClientLog.Write(logger, new ClientEvent.Evicted(3), 2_000, Wording.Numbers);
        }

        Read().Select(line => line.Split(' ')[3]).Should().Equal(Enumerable.Range(0, 2_001).Select(at => $"@{at}"));
        Read()[0].Should().MatchRegex(@"^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{3} INF @0 view 3 .* \[2010 ViewLeft\]$");

        string[] Read()
        {
            using StreamReader file = new(
                new FileStream(folder.File("log"), FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
            return file.ReadToEnd().Split(Environment.NewLine, StringSplitOptions.RemoveEmptyEntries);
        }
    }

    private static string[] Write(bool asJson)
    {
        using TemporaryFolder folder = new();
        using (Logs logs = new(LogLevel.Warning, interactive: true) { AsJson = asJson })
        {
            using ILoggerFactory factory = LoggerFactory.Create(logging => logs.Configure(logging, folder.File("log")));
            ILogger logger = factory.CreateLogger("test");
            List<ClientEvent> client =
            [
                new ClientEvent.Alarm(Fork), new ClientEvent.JoinRefused(JoinRefusal.Suspended),
                new ClientEvent.PeerFault(2, ""), new ClientEvent.Refused(default, Refusal.Stale),
                new ClientEvent.BankUnreachable(), new ClientEvent.Evicted(3),
            ];
            client.ForEach(happened => ClientLog.Write(logger, happened, 5, Wording.Numbers));
            List<BankEvent> bank =
            [
                new BankEvent.Alarm(1, Fork), new BankEvent.Refused(1, default, Refusal.BadSignature),
                new BankEvent.Refused(1, default, Refusal.Epoch), new BankEvent.Restored(1, 2, 3),
                new BankEvent.Awaiting([1]), new BankEvent.Unheard([1]), new BankEvent.Stalled(1, 2),
                new BankEvent.ClockWarning("ahead"),
            ];
            BankLog log = new(logger);
            bank.ForEach(happened => log.Write(happened, Wording.Numbers));
            log.RecoveryFetchFailed("alice", "timeout");
            log.AdminDenied("127.0.0.1");
            log.WriteFailure("too many connections", TimeProvider.System);
            log.WriteFailure("too many connections", TimeProvider.System);
            log.BackupFailed("the disk is full");
            log.InvitationUnreadable("access is denied");
            log.LedgerLost("another bank has taken the ledger over");
            log.BlocksRewritten(3, 4);
            log.SettingsRestored("'admin suspend bob'");
            log.EntriesLost(1, "block 3");
            log.RealBooksBegun(default);
        }

        return File.ReadAllLines(folder.File("log"));
    }
}
