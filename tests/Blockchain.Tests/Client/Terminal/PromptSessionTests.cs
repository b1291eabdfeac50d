using Blockchain.Client.Hosting.Prompt;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;
using Blockchain.Tests.Core.Network;
using Blockchain.Tests.Terminal;

namespace Blockchain.Tests.Client.Terminal;

/// <summary>The whole prompt of one client of three in memory, as a person sees it.</summary>
public sealed class PromptSessionTests : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);
    private readonly TestNetwork _network = new();
    private readonly FakeTerminal _terminal = new(columns: 100);
    private readonly CancellationTokenSource _stop = new();
    private readonly FakeSession _session;

    public PromptSessionTests()
    {
        _session = new FakeSession(_network, 1);
    }

    private Screen Screen => _terminal.Screen;

    public void Dispose()
    {
        _stop.Cancel();
        _stop.Dispose();
        _terminal.Dispose();
    }

    [Fact]
    public async Task The_banner_says_who_and_where_one_is()
    {
        await StartAsync();
        Screen.Rows[0].Should().Match("client-1 (account 1) ? bank 127.0.0.1:8000 ? peers client-2 client-3");
    }

    [Fact]
    public async Task The_banner_gives_the_balance_without_a_clock_event()
    {
        _network.Pay(2, 1, "3");
        _network.RunFor(500);
        long clock = _network[1].Clock;

        await StartAsync();

        Screen.Rows[1].Should().Be("Your balance is 13.00.");
        _network[1].Clock.Should().Be(clock);
    }

    [Fact]
    public async Task The_balance_is_not_shown_until_the_bank_is_there()
    {
        (_session.BankReachable, _session.BankTrouble) = (false, "refused");
        await StartAsync();
        Screen.Rows.Should().NotContainMatch("*Your balance*");

        _session.BankReachable = true;

        await Screen.UntilRowAsync("Your balance is 10.00.");
    }

    [Fact]
    public async Task A_race_shows_in_print_and_queue()
    {
        _session.Holds = true;
        _network.Pay(3, 2, "1");
        _network.RunUntil<PeerMessage.Request>(3, 1);
        _network.Deliver<PeerMessage.Request>(3, 1);
        await StartAsync();

        _terminal.Type("t 2 4\r");
        await Screen.UntilRowAsync(",3) in client-1's queue");
        _terminal.Type("p; p full 1; queue\r");
        await Screen.UntilRowAsync("  own");

        string.Join('\n', Screen.Rows).Should()
            .MatchRegex(@"client-3 pays client-2 1.00 +pending\n.*client-1 pays client-2 4.00 +pending\n")
            .And.MatchRegex(@"Pending: +\(\d+,3\).*\n +Pending: +\(\d+,1\)")
            .And.MatchRegex(@"1.00 -> client-2 +-\n.*4.00 -> client-2 +0/2 +own");
    }

    [Theory]
    [InlineData("t 2 3 5", "n", "10.00")]
    [InlineData("t 2 3 5", "y", "7.00")]
    public async Task Three_numbers_that_may_start_with_the_payer_are_asked_about(
        string line, string answer, string balance)
    {
        await StartAsync();
        _terminal.Type($"{line}\r");
        await Screen.UntilRowAsync("  book it anyway? [y/N]");
        _terminal.Type($"{answer}\rb\r");

        await Screen.UntilRowAsync($"  1  client-1  {balance}");
        Screen.Rows.Should().ContainSingle(row => row.Contains("this reads as 3.00 for account 2"));
    }

    [Fact]
    public async Task The_banner_waits_for_the_link_to_a_bank_that_has_let_the_client_join()
    {
        _session.BankReachable = false;
        Task<Task<int>> starting = StartAsync();
        await _session.BankSought.WaitAsync(Patience);
        _session.BankReachable = true;
        await starting;
        Screen.Rows[0].Should().Match("client-1 (account 1) ? bank 127.0.0.1:8000 ? peers client-2 client-3");
    }

    [Fact]
    public async Task The_banner_does_not_wait_for_a_bank_that_is_not_there()
    {
        _session.BankReachable = false;
        Task<Task<int>> starting = StartAsync();
        await _session.BankSought.WaitAsync(Patience);
        _session.BankTrouble = "refused";
        await starting;
        Screen.Rows[0].Should().MatchRegex(
            @"^client-1 \(account 1\) . bank 127.0.0.1:8000 \(waiting for it\) . peers client-2 client-3$");
    }

    [Fact]
    public async Task A_transfer_returns_at_once_and_its_outcome_appears_above_the_half_typed_line()
    {
        _session.Holds = true;
        await StartAsync();
        _terminal.Type("t 2 4\r");
        await Screen.UntilRowAsync("client-1 pays client-2 4.00   first in client-1's queue");
        _terminal.Type("half");
        await Screen.UntilAsync(screen => screen.Line.EndsWith("> half|", StringComparison.Ordinal), "half");
        _session.Release();

        await Screen.UntilRowAsync("client-1 pays client-2 4.00: SUCCESS");
        await Screen.UntilRowAsync("2/2");
        await Screen.UntilAsync(screen => screen.Line.EndsWith("> half|", StringComparison.Ordinal), "half");
        Screen.Rows.Should().ContainMatch("??:??:??  client-2 replies @*   1/2")
            .And.ContainMatch("??:??:??  client-1 enters the critical section")
            .And.ContainMatch("??:??:??  release (*,1): client-1 leaves the critical section")
            .And.ContainMatch(
                "??:??:??  client-1 pays client-2 4.00: SUCCESS   block 10   balance 10.00 -> 6.00");
        Screen.Rows.Count(row => row.Contains("half", StringComparison.Ordinal)).Should().Be(1);
    }

    [Fact]
    public async Task What_is_wrong_is_said_and_the_prompt_goes_on()
    {
        await StartAsync();
        _terminal.Type("tranfer 1 2\rt 1 1\rt 2 -5\rb 2\r");
        await Screen.UntilRowAsync("  2  client-2  10.00");
        Screen.Rows.Should().Contain("  no such command: tranfer. Did you mean transfer?")
            .And.Contain("  refused: an account cannot pay itself. Choose another one.")
            .And.Contain("  the amount must be positive, not -5.");
    }

    [Theory]
    [InlineData("tran\t", "transfer |")]
    [InlineData("bal\t", "balance |")]
    [InlineData("b a\t", "b all |")]
    [InlineData("print l\t", "print last |")]
    [InlineData("t 2 1  --w\t", "t 2 1  --wait |")]
    [InlineData("b;ver\t", "b;verify |")]
    public async Task Tab_completes_commands_and_what_follows_them(string typed, string shown)
    {
        await StartAsync();
        _terminal.Type(typed);
        await Screen.UntilAsync(screen => screen.Line.EndsWith($"> {shown}", StringComparison.Ordinal), shown);
        Screen.Line.Should().EndWith($"> {shown}");
    }

    [Fact]
    public async Task Tab_lists_the_clients()
    {
        await StartAsync();
        _terminal.Type("t \t\t\t");
        await Screen.UntilRowAsync("client-1  client-2  client-3");
        Screen.Rows.Should().Contain("client-1  client-2  client-3");
    }

    [Fact]
    public async Task Ctrl_C_ends_the_waiting_and_not_the_transfer()
    {
        _session.Holds = true;
        await StartAsync();
        _terminal.Type("t 2 4 --wait\r");
        await _session.Submitted.WaitAsync(Patience);
        _terminal.Control('c');
        await Screen.UntilRowAsync("  stopped waiting");
        Screen.Rows.Should().ContainMatch("  The outcome is unknown*");
        _terminal.Type("b\r");
        await Screen.UntilRowAsync("  1  client-1  10.00");
        _session.Release();
        _network.Bank.DurableBalance(1).Should().Be(new Money(600));
    }

    [Fact]
    public async Task A_doubt_is_asked_about_and_Ctrl_C_drops_the_rest_of_its_line()
    {
        await StartAsync();
        _terminal.Type("t 2 3 + 4; t 2 1\r");
        await Screen.UntilRowAsync("  book it anyway? [y/N]");
        _terminal.Control('c');
        await Screen.UntilRowAsync("  stopped waiting");
        _session.Submitted.IsCompleted.Should().BeFalse();

        _terminal.Type("t 2 4 / 2\ry\r");
        await _session.Submitted.WaitAsync(Patience);
        _terminal.Type("b\r");
        await Screen.UntilRowAsync("  1  client-1  6.00");
    }

    [Fact]
    public async Task Ctrl_C_while_a_follower_waits_for_the_bank_pays_nothing()
    {
        _network.AddClient("follower", follows: true);
        _network.RunFor(500);
        TaskCompletionSource asked = new(TaskCreationOptions.RunContinuationsAsynchronously);
        FakeSession follower = new(_network, 4)
        {
            Sync = () =>
            {
                asked.TrySetResult();
                return Task.Delay(Timeout.Infinite, _stop.Token);
            },
        };
        await StartAsync(client: follower);

        _terminal.Type("t 2 4\r");
        await asked.Task.WaitAsync(Patience);
        _terminal.Control('c');

        await Screen.UntilRowAsync("  This attempt changed nothing, but an earlier one may have.");
        follower.Submitted.IsCompleted.Should().BeFalse();
    }

    [Fact]
    public async Task A_list_is_told_in_its_table_and_not_payment_by_payment()
    {
        using TemporaryFolder folder = new();
        string file = folder.File("list.csv");
        File.WriteAllText(file, "to,amount,key\n2,1,a\n3,1,b\n");
        await StartAsync();
        _terminal.Type($"pay '{file}'\r");
        await Screen.UntilRowAsync("2.00 in all: 2 SUCCESS");
        _terminal.Type("t 2 1\r");
        await Screen.UntilRowAsync("block 12");
        Screen.Rows.Where(row => row.Contains("SUCCESS   block", StringComparison.Ordinal)).Should().ContainSingle();
    }

    [Fact]
    public async Task Payments_to_this_client_are_announced()
    {
        await StartAsync();
        await _session.ReadAsync(_ => _network.Pay(2, 1, "3", "lunch"));
        _session.Release();
        await Screen.UntilRowAsync("client-2 pays client-1 3.00: SUCCESS   new balance 13.00   lunch");
    }

    [Fact]
    public async Task A_client_whose_name_another_has_ends_with_the_reason()
    {
        Task<int> prompt = await StartAsync();
        _session.Happen(new ClientEvent.JoinRefused(JoinRefusal.NameTaken));
        (await prompt.WaitAsync(Patience)).Should().Be(ExitCode.Failed);
        Screen.Rows.Should().ContainMatch("*another client has this name. Choose another with*");
    }

    [Fact]
    public async Task Of_many_payments_at_once_the_first_are_told_and_the_sum_of_the_others()
    {
        await StartAsync();
        Transfer[] received =
            [.. Enumerable.Range(0, 5).Select(i => new Transfer(new((ulong)i), 2, 1, new(1_00), $"no {i}", 0))];
        _session.Happen(new ClientEvent.Received(1_000, received));
        await Screen.UntilRowAsync("2 more transfers received, 2.00 in total");
        Screen.Rows.Where(row => row.Contains("client-2 pays client-1 1.00: SUCCESS   no ", StringComparison.Ordinal))
            .Should().HaveCount(3);
    }

    [Fact]
    public async Task A_payment_received_is_told_before_the_own_one_that_it_made_possible()
    {
        await StartAsync();
        await _session.ReadAsync(_ => _network.Pay(2, 1, "3", "lunch"));
        _session.Release();
        _terminal.Type("t 3 12\r");
        await Screen.UntilRowAsync("client-1 pays client-3 12.00: SUCCESS");
        Screen.Rows.TakeWhile(row => !row.Contains("12.00: SUCCESS", StringComparison.Ordinal))
            .Should().ContainMatch("*client-2 pays client-1 3.00: SUCCESS   new balance 13.00   lunch");
    }

    [Fact]
    public async Task A_statement_is_not_wrapped_between_its_columns()
    {
        await StartAsync();
        await _session.ReadAsync(_ => _network.Pay(2, 1, "3", "two coffees and a sandwich for the long walk"));
        _session.Release();
        await Screen.UntilRowAsync("client-2 pays client-1 3.00");

        _terminal.Type("statement\r");

        await Screen.UntilRowAsync("closing balance");
        Screen.Rows.Should().ContainMatch("*TRANSFER*client-2*3.00*13.00  two coffees*");
    }

    [Fact]
    public async Task A_request_that_counts_as_the_later_word_is_told_from_a_reply()
    {
        await StartAsync();
        _session.Happen(new ClientEvent.ReplyHeard(2, 17, "REPLY", 1, 2));
        _session.Happen(new ClientEvent.ReplyHeard(3, 18, "REQUEST", 2, 2));
        await Screen.UntilRowAsync("client-3 sends a request @18, which counts as its reply   2/2");
        Screen.Rows.Should().ContainMatch("??:??:??  client-2 replies @17   1/2");
    }

    [Theory]
    [InlineData(new[] { 1, 2 }, "client-3 silent for a lease", "client-3 timed out   (view 9, 2 members)")]
    [InlineData(new[] { 1 }, "ann opened an account; bob has no link", "bob disconnected   (view 9, 1 member)")]
    [InlineData(
        new[] { 1, 2, 3, 4 }, "dora joined", "dora joined   (view 9, 4 members)")]
    [InlineData(new[] { 1, 2, 3 }, "", "the membership changed   (view 9, 3 members)")]
    public async Task A_view_says_who_came_or_went_and_why(int[] members, string cause, string line)
    {
        await StartAsync();
        ViewInfo view = new(9, 20, default, 30, [.. members.Select(id => new MemberInfo(id, string.Empty))]);
        _session.Happen(new ClientEvent.Installed(view, cause));
        await Screen.UntilRowAsync("view 9");
        Screen.Rows.Should().ContainMatch($"??:??:??  {line}");
    }

    [Fact]
    public async Task A_transfer_that_is_asked_for_again_has_a_new_token()
    {
        await StartAsync();
        Transfer transfer = new(new TransferId(77), 1, 2, new Money(4_00), string.Empty, 0);
        _session.Happen(new ClientEvent.Requested(new Token(20, 1), [transfer]));
        _session.Happen(new ClientEvent.Requested(new Token(31, 1), [transfer]));
        await Screen.UntilRowAsync("request (31,1): client-1 pays client-2 4.00, retried; previously (20,1)");
        Screen.Rows.Should().ContainMatch("??:??:??  request (20,1): client-1 pays client-2 4.00   first in *");
    }

    [Fact]
    public async Task A_transfer_of_an_earlier_start_is_told_when_it_is_finished()
    {
        _session.Holds = true;
        await _session.SubmitAsync(2, new Money(4_00), "from before");
        await StartAsync();
        _session.Release();
        await Screen.UntilRowAsync("SUCCESS");
        Screen.Rows.Should().ContainMatch("??:??:??  pending transfer completed: client-1 pays client-2 4.00: SUCC*")
            .And.ContainMatch("*memo \"from before\"");
    }

    [Fact]
    public async Task The_user_hears_when_the_bank_goes_and_when_it_is_there_again()
    {
        await StartAsync();
        _session.BankReachable = false;
        await Screen.UntilRowAsync("the bank cannot be reached; still trying. Accepted transfers are kept.");
        _session.Holds = true;
        _session.BankReachable = true;
        await Screen.UntilRowAsync("connected to the bank");
        Screen.Rows.Should().ContainMatch("??:??:??  connected to the bank");
    }

    [Fact]
    public async Task Who_waits_for_an_outcome_is_told_that_the_bank_is_away()
    {
        await StartAsync(new HastyTime(periodsCount: false));
        (_session.Holds, _session.BankReachable) = (true, false);
        _terminal.Type("t 2 1 --wait\r");
        await Screen.UntilRowAsync("  waiting for the bank at 127.0.0.1:8000, 30 s in all");
    }

    [Fact]
    public async Task Who_waits_for_a_bank_that_takes_no_payments_is_told_once_why()
    {
        (_session.Holds, _session.Refusal) = (true, "writes have stopped");
        await StartAsync(new HastyTime());
        _terminal.Type("t 2 4\r");
        await Screen.UntilRowAsync("waiting for the bank, which is not accepting transfers: writes have stopped.");
        _session.Refusal = "something else";
        _session.Release();
        await Screen.UntilRowAsync("client-1 pays client-2 4.00: SUCCESS");
        Screen.Rows.Should().ContainSingle(row => row.Contains("not accepting", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("q\r")]
    [InlineData("EXIT\r")]
    [InlineData("b; quit; b\r")]
    [InlineData("\u0004")]
    public async Task Leaving_is_exit_0(string typed)
    {
        Task<int> prompt = await StartAsync();
        _terminal.Type(typed);
        (await prompt.WaitAsync(Patience)).Should().Be(0);
    }

    [Fact]
    public async Task A_contradiction_ends_the_prompt_with_exit_4()
    {
        Task<int> prompt = await StartAsync();
        _session.Happen(new ClientEvent.Alarm(new Evidence(5, default, default, null, "two hashes")));
        _session.Stop();
        (await prompt.WaitAsync(Patience)).Should().Be(4);
        Screen.Rows.Should().ContainMatch("*  ALARM at block 5: two hashes. The client has stopped. Tell the *");
    }

    [Fact]
    public async Task What_is_said_after_the_end_begins_below_a_half_typed_line()
    {
        Task<int> prompt = await StartAsync();
        _terminal.Type("half");
        await Screen.UntilAsync(screen => screen.Line.EndsWith("> half|", StringComparison.Ordinal), "half");
        _session.Stop();
        await prompt.WaitAsync(Patience);
        Screen.Line.Should().Be("|");
        Screen.Rows.Should().ContainMatch("client-1 @*> half");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_signal_ends_the_prompt_with_exit_130(bool eventsEndFirst)
    {
        Task<int> prompt = await StartAsync();
        await using CancellationTokenRegistration first = _stop.Token.Register(() =>
        {
            if (eventsEndFirst)
            {
                _session.Stop();
            }
        });
        await _stop.CancelAsync();
        (await prompt.WaitAsync(Patience)).Should().Be(130);
    }

    [Fact]
    public async Task Clear_empties_the_screen()
    {
        await StartAsync();
        _terminal.Type("clear\r");
        await Screen.UntilAsync(
            screen => screen.Rows.Length == 1 && screen.Line.EndsWith("> |", StringComparison.Ordinal),
            "an empty screen");
        Screen.Rows.Should().ContainSingle().Which.Should().MatchRegex(@"^client-1 @\d+>$");
    }

    private async Task<Task<int>> StartAsync(TimeProvider? time = null, FakeSession? client = null)
    {
        Task<int> prompt = Task.Run(
            async () =>
            {
                using PromptSession session = new(client ?? _session, _terminal, null, time ?? TimeProvider.System);
                return await session.RunAsync(_stop.Token);
            });
        await Screen.UntilAsync(screen => screen.Line.EndsWith("> |", StringComparison.Ordinal), "the prompt");
        return prompt;
    }
}
