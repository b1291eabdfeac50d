using System.Text.Json.Nodes;
using Blockchain.Bank.Service;
using Blockchain.Client.Service;
using Blockchain.Commands;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Microsoft.Extensions.Logging;

namespace Blockchain.Tests.Operations;

public sealed class LogTests
{
    private static readonly Evidence Fork = new(7, default, default, null, "two hashes");

    [Fact]
    public void The_documented_alerts_are_logged_with_their_id_name_and_level()
    {
        JsonNode[] events = [.. Write(asJson: true).Select(line => JsonNode.Parse(line)!)];

        IEnumerable<string> documented = File.ReadLines(Repository.PathOf("docs", "operations.md"))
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
        }

        return File.ReadAllLines(folder.File("log"));
    }
}
