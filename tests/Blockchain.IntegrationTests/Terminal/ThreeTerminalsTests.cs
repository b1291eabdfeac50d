using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Terminal;

/// <summary>Follows the README and docs/three-terminals.md. Each <c>console</c> block names its terminal.</summary>
public sealed class ThreeTerminalsTests
{
    [TerminalFact]
    [Trait("Tier", "Quick")]
    public async Task The_tutorial_runs_as_written()
    {
        string page = await File.ReadAllTextAsync(Repository.PathOf("docs", "three-terminals.md"));
        for (int run = LongRun.Amount(usual: 1, full: 20, "BLOCKCHAIN_TUTORIAL_RUNS"); run > 0; run--)
        {
            await using Desk desk = new();
            await desk.FollowAsync(page);

            string alice = string.Join('\n', desk.Terminals["alice"].Screen.Rows);
            Match hashes = Regex.Match(alice, @"block 14 rehashed: (\w+) -> (\w+)");
            hashes.Groups[1].Value.Should().NotBe(hashes.Groups[2].Value);
            alice.Should().MatchRegex($"(?m)^ +14 .* {hashes.Groups[2].Value}$");
            alice.Should().MatchRegex($"insert block 14 .* hash {hashes.Groups[1].Value}");
            Regex.Count(alice, @"REQUEST \S+ from bob").Should().Be(4, "retransmissions are not shown");
            foreach (PseudoTerminal terminal in desk.Terminals.Values.Reverse())
            {
                await terminal.TypeAsync("q\r");
                (await terminal.WaitForExitAsync()).Should().Be(0);
            }
        }
    }

    [TerminalFact]
    public async Task The_example_of_the_readme_runs_as_written()
    {
        await using Desk desk = new();
        await StartAsync(desk);

        await desk.FollowAsync(await File.ReadAllTextAsync(Repository.PathOf("README.md")));

        desk.Terminals["alice"].Screen.Rows.SkipWhile(row => !row.EndsWith("t bob 5", StringComparison.Ordinal))
            .Count(row => row is [>= '0' and <= '9', ..]).Should().Be(5, "the example leaves nothing out");
    }

    [TerminalFact]
    public async Task Without_a_trace_the_loser_of_a_race_hears_that_it_was_overtaken()
    {
        await using Desk desk = new();
        await StartAsync(desk, "--delay bob=60s --hold 100ms");

        await desk.FollowAsync("""
            ```console bob
            bob @5> t alice 1
            12:00:00  request (6,2): bob pays alice 1.00   first in bob's queue
            ```
            ```console alice
            alice @5> t bob 2
            12:00:00  request (6,1): alice pays bob 2.00   first in alice's queue
            ```
            ```console bob
            12:00:00  alice's request (6,1) arrives, and goes before (6,2) in bob's queue
            ```
            """);
        await desk.Terminals["alice"].Screen.UntilRowAsync("waiting for");
        await desk.FollowAsync("alice", "alice @6> delay off");
        await desk.FollowAsync("alice", "12:00:00  alice enters the critical section, and waits 0.1s (--hold)");
        await desk.FollowAsync("bob", "12:00:00  release (6,2): bob leaves the critical section");

        desk.Terminals["alice"].Screen.Rows.Should().NotContainMatch("*goes before*")
            .And.ContainSingle(row => row.Contains("delaying messages"));
    }

    [TerminalFact]
    public async Task Print_leaves_out_a_canceled_request_and_queue_marks_it()
    {
        await using Desk desk = new();
        await StartAsync(desk, "--delay 60s");

        await desk.FollowAsync("alice", "alice @5> t bob 1");
        await desk.FollowAsync("alice", "12:00:00  request (6,1): alice pays bob 1.00   first in alice's queue");
        await desk.FollowAsync("alice", "alice @6> p; cancel; p; queue");
        await desk.Terminals["alice"].Screen.UntilRowAsync("  own");

        desk.Terminals["alice"].Screen.Rows.Should().ContainSingle(row => row.Contains("  pending"));
        desk.Terminals["alice"].Screen.Rows.Should().ContainMatch("*1.00 -> bob (canceled)*own");
    }

    [TerminalFact]
    public async Task Why_names_the_hold()
    {
        await using Desk desk = new();
        await StartAsync(desk, "--hold 60s");

        await desk.FollowAsync("alice", "alice @5> t bob 1");
        await desk.Terminals["alice"].Screen.UntilRowAsync("and waits 60s");
        await desk.FollowAsync("alice", "alice @8> why");

        await desk.FollowAsync("alice", "  (6,1)  in the critical section, holding the lock for 60s (--hold)");
    }

    private static async Task StartAsync(Desk desk, string optionsOfAlice = "")
    {
        await desk.FollowAsync("bank", "$ scripts/blockchain bank");
        await desk.Terminals["bank"].Screen.UntilRowAsync("bank>");
        await desk.FollowAsync("alice", $"$ scripts/blockchain client --name alice {optionsOfAlice}".TrimEnd());
        await desk.Terminals["alice"].Screen.UntilRowAsync("Your balance is 10.00.");
        await desk.FollowAsync("bob", "$ scripts/blockchain client --name bob");
        await desk.Terminals["bob"].Screen.UntilRowAsync("Your balance is 10.00.");
        await desk.Terminals["alice"].Screen.UntilRowAsync("bob joined");
    }

    private sealed class Desk : IAsyncDisposable
    {
        private readonly TempFolder _data = new();
        private readonly string _bank = $"127.0.0.1:{Ports.Free()}";
        private readonly Dictionary<string, int> _rowsRead = [];
        private readonly Dictionary<string, string[]> _arguments = [];
        private bool _areClocksExact = true;

        public Dictionary<string, PseudoTerminal> Terminals { get; } = [];

        public async Task FollowAsync(string page)
        {
            MatchCollection blocks = Regex.Matches(page, @"(?s)```console (\w+)\n(.*?)\n```");
            blocks.Should().NotBeEmpty();
            foreach (Match block in blocks)
            {
                foreach (string line in block.Groups[2].Value.Split('\n'))
                {
                    await FollowAsync(block.Groups[1].Value, line);
                }
            }
        }

        public async Task FollowAsync(string name, string line)
        {
            if (line.Split(' ') is ["$", "scripts/blockchain", .. var arguments])
            {
                (_rowsRead[name], _arguments[name]) = (0, arguments);
                Terminals[name] = PseudoTerminal.StartIn(
                    _data, "xterm", $"echo $$ >{name}.pid; exec {{0}}",
                    [.. arguments, name == "bank" ? "--listen" : "--bank", _bank]);
            }
            else if (line.StartsWith("$ pkill -9", StringComparison.Ordinal))
            {
                // The pattern finds only this client, wherever its other options stand.
                Regex pattern = new(line.Split('\'')[1]);
                _arguments.Keys.Where(other => pattern.IsMatch(string.Join(' ', _arguments[other])))
                    .Should().Equal(name);
                $"client --trace --name {name}".Should().MatchRegex(pattern);
                string id = await File.ReadAllTextAsync(_data.Sub($"{name}.pid"));
                using Process victim = Process.GetProcessById(int.Parse(id, CultureInfo.InvariantCulture));
                victim.Kill();
                Terminals.Remove(name, out PseudoTerminal? dead);
                await dead!.DisposeAsync();
            }
            else if (Regex.Match(line, $@"^{name}(?: @\d+)?> (.*)") is { Success: true } typed)
            {
                await Terminals[name].Screen.UntilAsync(
                    screen => screen.Line.EndsWith("> |", StringComparison.Ordinal), "the prompt");
                await Terminals[name].TypeAsync($"{typed.Groups[1].Value}\r");
                await ExpectAsync(name, line);
            }
            else
            {
                await ExpectAsync(name, line.Replace("127.0.0.1:8000", _bank));

                // After the first entry, clocks depend on the order in which messages arrive.
                _areClocksExact &= !line.Contains("enter the critical section", StringComparison.Ordinal)
                    && !line.Contains("SUCCESS", StringComparison.Ordinal);
            }
        }

        public async ValueTask DisposeAsync()
        {
            foreach (PseudoTerminal terminal in Terminals.Values)
            {
                await terminal.DisposeAsync();
            }

            _data.Dispose();
        }

        private async Task ExpectAsync(string name, string line)
        {
            int at = -1;
            await Terminals[name].Screen.UntilAsync(
                screen => (at = Array.FindIndex(screen.Rows, _rowsRead[name], row => Mask(row) == Mask(line))) >= 0,
                $"'{line}' at {name}");
            _rowsRead[name] = at + 1;
        }

        private string Mask(string line) => Regex.Replace(
            line,
            @"\d\d:\d\d:\d\d|\b[0-9a-f]{8}\b|@\d+>| +" + (_areClocksExact ? "" : @"|@\d+|\(\d+,|clock [-\d>]+"), "_");
    }
}
