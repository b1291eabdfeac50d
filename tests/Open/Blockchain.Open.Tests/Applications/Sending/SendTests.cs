using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core;
using Blockchain.Open.Tests.Node;
using Blockchain.Tests.Terminal;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Time.Testing;

namespace Blockchain.Open.Tests.Applications.Sending;

/// <summary>What a payment or record does after a lost reply, a repeat or a failure of its store.</summary>
public sealed class SendTests : IAsyncLifetime
{
    private WalletWorld _world = null!;

    private IsolatedNode A => _world.A;

    private IsolatedNode B => _world.B;

    public async ValueTask InitializeAsync() => _world = await WalletWorld.StartAsync(outputs: 2);

    public async ValueTask DisposeAsync() => await _world.DisposeAsync();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task One_lost_request_or_reply_is_retried(bool reply)
    {
        (await _world.SendAsync(Connection.Losing(A, reply, count: 1), 7)).Code.Should().Be(0);

        (await A.MempoolAsync()).Should().ContainSingle();
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(true, true)]
    public async Task The_advice_after_an_unknown_outcome_finishes_it_once(bool arrives, bool isRecord)
    {
        Connection lossy = Connection.Losing(A, replies: arrives);
        CommandRun run = await (isRecord ? _world.RecordAsync(lossy, "lamp", null) : _world.SendAsync(lossy, 7));
        (run.Code, run.Outcome, run.Txid).Should().Be((3, WriteOutcome.Unknown, run.Advised));

        (await _world.ResendAsync(A, run.Advised)).Sent.Should().Be(run.Advised);

        (await A.MempoolAsync()).Select(each => $"{each.Id}").Should().Equal(run.Advised);
    }

    [Fact]
    public async Task An_interrupted_submission_names_its_transaction()
    {
        using CancellationTokenSource stop = new();
        _world.Interrupt = stop.Token;
        Connection stalled = new(A) { OnHop = hop => hop is (_, true, true) ? stop.CancelAsync() : Task.CompletedTask };

        CommandRun run = await _world.SendAsync(stalled, 7);

        (run.Code, run.Outcome).Should().Be((130, WriteOutcome.Unknown));
        run.AdvisedInWarnings.Should().Equal($"{stalled.Accepted.Single().Id}");
    }

    [Fact]
    public async Task A_long_missing_payment_is_not_resent_once_it_was_entered_again()
    {
        CommandRun first = await _world.SendAsync(B, 7);
        await _world.HistoryAsync(A);
        _world.Time = new FakeTimeProvider(DateTimeOffset.UtcNow.AddDays(30));

        CommandRun repeat = await _world.SendAsync(A, 7);
        CommandRun resend = await _world.ResendAsync(A, first.Sent);

        repeat.Warnings.Should().Contain($"this repeats payment {first.Sent}").And.NotContain("resend");
        resend.Error.Should().Match($"*entered twice*{repeat.Sent} is pending*");
        (await A.MempoolAsync()).Should().ContainSingle();
    }

    [Fact]
    public async Task Sending_all_to_oneself_drops_a_missing_payment()
    {
        string? missing = (await _world.SendAsync(B, 7)).Sent;
        await _world.SendAsync(A, 8, "rent");

        await _world.SendAsync(A, WalletWorld.Order(coins: null) with { To = "alice" });
        await A.MineAsync();

        (await _world.HistoryAsync(A)).Warnings.Should().Match($"*{missing} of 7* was dropped*");
    }

    [Fact]
    public async Task Only_the_first_repeat_of_a_long_missing_payment_warns()
    {
        await _world.SendAsync(B, 7);
        await _world.HistoryAsync(A);
        _world.Time = new FakeTimeProvider(DateTimeOffset.UtcNow.AddDays(30));

        (await _world.SendAsync(A, 7, "february")).Warnings.Should().Contain("both may count");
        await A.MineAsync();
        (await _world.SendAsync(A, 7, "march")).Warnings.Should().BeEmpty();
    }

    [Fact]
    public async Task A_request_that_arrives_twice_keeps_its_key()
    {
        CommandRun first = await _world.SendAsync(new Connection(A) { Duplicates = true }, 7, "rent");

        (await _world.SendAsync(A, 7, "rent")).Sent.Should().NotBeNull().And.Be(first.Sent);
    }

    [Fact]
    public async Task An_unkeyed_request_that_arrives_twice_is_named_and_listed()
    {
        CommandRun sent = await _world.SendAsync(new Connection(A) { Duplicates = true }, 7);

        string id = $"{(await A.MempoolAsync()).Single().Id}";
        (sent.Code, sent.Outcome).Should().Be((1, WriteOutcome.Unknown));
        sent.Error.Should().Contain($"{id} pays once");
        (await _world.HistoryAsync(A)).Warnings.Should().Match($"*{id}*is pending*");
    }

    [Fact]
    public async Task An_error_of_a_proxy_does_not_free_a_key()
    {
        Connection proxied = new(A)
        {
            OnHop = hop => hop is (_, true, true)
                ? throw new ApiException(408, "about:blank", "Request Timeout", null)
                : Task.CompletedTask,
        };
        CommandRun first = await _world.SendAsync(proxied, 7, "rent");

        (await _world.SendAsync(A, 7, "rent")).Sent.Should().Be(first.Advised);
    }

    [Fact]
    public async Task A_suspended_command_does_not_block_the_wallet_for_good()
    {
        await _world.SendAsync(A, 7);
        using FolderLock held = FolderLock.Take(_world.Store.Replace("sent.db", $"{WalletWorld.Owner.Address}"));
        _world.Time = new FakeTimeProvider { AutoAdvanceAmount = TimeSpan.FromMinutes(1) };

        (await _world.SendAsync(A, 8)).Error.Should().StartWith("this attempt sent nothing: another command");
    }

    [Fact]
    public async Task A_repeat_is_not_resent_if_the_first_payment_has_arrived()
    {
        await _world.SendAsync(B, 7);
        await _world.HistoryAsync(A);
        _world.Time = new HastyTime { Ahead = TimeSpan.FromDays(30) };
        CommandRun repeat = await _world.SendAsync(Connection.Losing(A, replies: false), 7);
        await A.HearMempoolAsync(B);

        (await _world.ResendAsync(A, repeat.Advised)).Code.Should().Be(1);

        (await A.MempoolAsync()).Should().ContainSingle();
    }

    [Fact]
    public async Task Two_equal_payments_that_were_both_acknowledged_get_no_warning()
    {
        await _world.SendAsync(A, 7);

        (await _world.SendAsync(A, 7)).Warnings.Should().BeEmpty();

        (await A.MempoolAsync()).Should().HaveCount(2);
    }

    [Theory]
    [InlineData(8, null)]
    [InlineData(7, "second")]
    public async Task Payments_through_partitioned_nodes_are_both_paid(int coins, string? key)
    {
        await _world.SendAsync(A, 7, "first");
        await _world.SendAsync(B, coins, key);
        (await B.MempoolAsync()).Should().ContainSingle("nothing is resubmitted unasked");

        await A.HearMempoolAsync(B);

        (await A.MempoolAsync()).Should().HaveCount(2);
    }

    [Theory]
    [InlineData(70)]
    [InlineData(null)]
    public async Task A_second_key_that_has_no_other_outputs_is_refused(int? coins)
    {
        await _world.SendAsync(A, coins, "first");

        (await _world.SendAsync(B, coins, "second")).Error.Should().StartWith("this attempt sent nothing");

        (await B.MempoolAsync()).Should().BeEmpty();
    }

    [Fact]
    public async Task A_key_repeats_its_result_and_refuses_other_terms()
    {
        SendOrder all = WalletWorld.Order(null, "rent") with { Fee = Coins.Zero };
        CommandRun first = await _world.SendAsync(A, all);
        await A.MineAsync(payee: WalletWorld.WalletSeed);
        await A.MineAsync();

        (await _world.SendAsync(A, all)).Output.Should().Be(first.Output);
        CommandRun[] others =
        [
            await _world.SendAsync(A, all with { Amount = WalletWorld.Order(100).Amount }),
            await _world.SendAsync(A, all with { Fee = null }), await _world.SendAsync(A, all with { To = "alice" }),
            await _world.RecordAsync(A, "lamp", "rent"),
        ];

        others.Should().OnlyContain(run => run.Code == 1 && run.Error.Contains($"already names payment {first.Sent}"));
        (await A.MempoolAsync()).Should().BeEmpty();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Only_a_refused_first_submission_frees_its_key(bool losesFirst)
    {
        (string own, _world.Data) = (_world.Data, _world.CopyData());
        await _world.SendAsync(B, 9);
        _world.Data = own;
        Connection raced = Connection.Losing(A, replies: false, losesFirst ? 1 : 0);
        Func<Hop, Task> lose = raced.OnHop;
        raced.OnHop = hop => Task.WhenAll(lose(hop), hop.IsPost ? A.HearMempoolAsync(B) : Task.CompletedTask);
        (await _world.SendAsync(raced, 7, "rent")).Code.Should().Be(losesFirst ? 3 : 1);

        // The payment of the folder's copy makes every new key a question.
        (await _world.AllowingAsync(() => _world.SendAsync(A, 8, "rent"))).Code.Should().Be(losesFirst ? 1 : 0);
    }

    [Fact]
    public async Task The_wallet_is_locked_only_from_choosing_outputs_until_the_reply()
    {
        await _world.SendAsync(A, 7);
        string folder = Path.Combine(Path.GetDirectoryName(_world.Store)!, $"{WalletWorld.Owner.Address}");
        _world.Wallets.Add(
            "sealed", KeyFile.Seal(WalletWorld.Owner.PublicKey.Value, Sample.Seed(WalletWorld.WalletSeed), "phrase"));
        List<string> steps = [];
        Connection watched = new(A) { OnHop = hop => Task.FromResult(Note(hop.IsPost ? "post" : hop.Path)) };

        await _world.RunAsync((output, context) => new WalletCommands(_world.Wallets, "sealed", output, false)
            .SendAsync(watched.Open(), WalletWorld.Order(8, "k", 1), new(null, _ => Note("phrase")), context, default));

        string.Join(' ', steps).Should().MatchRegex(@"phrase:False .*utxo\S*:True post:True post:True( \S+:False)+$");

        string Note(string step)
        {
            steps.Add($"{step}:{FolderLock.IsHeld(folder)}");
            return step;
        }
    }

    [Theory]
    [InlineData("deleted")]
    [InlineData("emptied")]
    [InlineData("overwritten")]
    [InlineData("key changed")]
    [InlineData("unwritable")]
    public async Task An_unusable_store_stops_only_a_keyed_command(string damage)
    {
        await _world.SendAsync(A, 7, "rent");
        byte[] bytes = File.ReadAllBytes(_world.Store);
        bytes[bytes.AsSpan().LastIndexOf("rent"u8)] = (byte)'t';
        File.WriteAllBytes(_world.Store, damage switch { "emptied" => [], "key changed" => bytes, _ => bytes[9..] });
        if (damage == "deleted")
        {
            File.Delete(_world.Store);
        }

        if (damage == "unwritable")
        {
            Directory.Delete(Path.Combine(_world.Data, "sent"), recursive: true);
            File.WriteAllText(Path.Combine(_world.Data, "sent"), string.Empty);
        }

        (await _world.SendAsync(A, 7, "rent")).Error.Should().StartWith("this attempt sent nothing");
        (await _world.RecordAsync(A, "lamp", "new")).Error.Should().StartWith("this attempt sent nothing");
        (await _world.SendAsync(A, 8)).Code.Should().Be(0);
        (await _world.BalanceAsync(true, A)).Code.Should().Be(0);
        (await A.MempoolAsync()).Should().HaveCount(2);
    }

    [Theory]
    [InlineData("UPDATE sent SET bytes = x'00'")]
    [InlineData("UPDATE sent SET state = 1 << 40")]
    [InlineData("UPDATE sent SET since = 1 << 60")]
    [InlineData("ALTER TABLE sent DROP COLUMN fee")]
    public async Task A_damaged_row_stops_only_a_keyed_command(string damage)
    {
        await _world.SendAsync(A, 7, "rent");
        using (SqliteConnection database = new($"Data Source={_world.Store};Pooling=false"))
        {
            await database.OpenAsync();
            using SqliteCommand command = new(damage, database);
            await command.ExecuteNonQueryAsync();
        }

        (await _world.SendAsync(A, 7, "rent")).Error.Should().StartWith("this attempt sent nothing");
        (await _world.SendAsync(A, 8)).Code.Should().Be(0);
    }

    [Theory]
    [InlineData(9, true)]
    [InlineData(10, false)]
    public async Task Waiting_for_blocks_is_advised_only_if_it_helps(int coins, bool helps)
    {
        await _world.SendAsync(A, 90);

        (await _world.SendAsync(A, coins)).Error.Contains("Wait for more blocks").Should().Be(helps);

        await A.MineAsync();
        (await _world.SendAsync(A, coins)).Code.Should().Be(helps ? 0 : 1);
    }

    [Fact]
    public async Task New_keys_work_once_the_folder_of_a_lost_store_is_moved_aside()
    {
        await _world.SendAsync(A, 7, "rent");
        string folder = Path.GetDirectoryName(_world.Store)!;
        File.Delete(_world.Store);
        (await _world.HistoryAsync(A)).Warnings.Should().Match("*not being tracked*deleted or moved*");

        Directory.Move(folder, $"{folder}.old");

        (await _world.SendAsync(A, 7, "rent")).IsQuestion.Should().BeTrue();
        (await _world.AllowingAsync(() => _world.SendAsync(A, 8, "food"))).Code.Should().Be(0);
    }

    [Fact]
    public async Task A_payment_is_listed_in_each_state_and_a_lost_one_for_three_days()
    {
        string? id = (await _world.SendAsync(A, 7)).Sent;
        (await _world.SendAsync(B, coins: null)).Warnings.Should().Contain("only one can be confirmed");
        FakeTimeProvider time = new(DateTimeOffset.UtcNow);
        _world.Time = time;
        await ExpectAsync(A, "pending");
        await ExpectAsync(B, "missing");
        await B.MineAsync();
        time.Advance(TimeSpan.FromDays(30));
        await ExpectAsync(B, "dropped");
        time.Advance(TimeSpan.FromDays(2));
        await ExpectAsync(B, "dropped");
        time.Advance(TimeSpan.FromDays(2));
        Connection counted = new(B);
        (await _world.HistoryAsync(counted)).Warnings.Should().BeEmpty();
        counted.Requests.Should().NotContain(hop => hop.Path.Contains(id!));

        await A.OvertakeAsync(B);

        (await _world.HistoryAsync(B)).Output.Should().Contain(id);

        async Task ExpectAsync(IsolatedNode node, string state)
        {
            (await _world.BalanceAsync(true, node)).Output.Should().MatchRegex($"^.*{id}[^}}]*:\"{state}\".*\n$");
            CommandRun history = await _world.HistoryAsync(node);
            history.Warnings.Should().MatchRegex($"{id} of 7.00 to .* {state}");
            history.Output.Should().NotContain(id);
        }
    }
}
