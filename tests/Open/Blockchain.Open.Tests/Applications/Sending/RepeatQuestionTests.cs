using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Terminal;

namespace Blockchain.Open.Tests.Applications.Sending;

/// <summary>A payment or record that may repeat an earlier one, and what each answer does.</summary>
public sealed class RepeatQuestionTests : IAsyncLifetime
{
    private WalletWorld _world = null!;

    private IsolatedNode A => _world.A;

    public async ValueTask InitializeAsync() => _world = await WalletWorld.StartAsync(outputs: 4);

    public async ValueTask DisposeAsync() => await _world.DisposeAsync();

    [Theory]
    [InlineData("lost request", null)]
    [InlineData("lost reply", null)]
    [InlineData("lost reply", "added")]
    [InlineData("no block", null)]
    [InlineData("other node", null)]
    public async Task A_retry_is_refused_and_resending_pays_once(string failure, string? key)
    {
        string? id = await FailAsync(failure);
        await A.MineAsync();
        await _world.BalanceAsync(true, A);

        CommandRun retry = await _world.SendAsync(A, 7, key);

        (retry.Code, retry.Outcome, retry.Advised).Should().Be((1, WriteOutcome.NotApplied, id));
        (await _world.ResendAsync(A, retry.Advised)).Code.Should().Be(0);
        (await CountAsync()).Should().Be(1);
        (await _world.SendAsync(A, 7)).Code.Should().Be(0, "the first result is now reported");
    }

    [Theory]
    [InlineData("lost request")]
    [InlineData("lost reply")]
    [InlineData("no block")]
    [InlineData("other node")]
    public async Task Another_payment_is_allowed_and_both_are_paid(string failure)
    {
        string? id = await FailAsync(failure);

        (await _world.AllowingAsync(() => _world.SendAsync(A, 7))).Code.Should().Be(0);

        (await _world.ResendAsync(A, id)).Code.Should().Be(0);
        (await CountAsync()).Should().Be(2);
    }

    [Fact]
    public async Task A_wait_that_ends_with_the_payment_missing_reports_no_result()
    {
        _world.Time = new HastyTime();
        CommandRun lost = await _world.SendAsync(
            new(_world.B) { SubmitsTo = A }, WalletWorld.Order(7, depth: 1) with { Patience = TimeSpan.FromHours(1) });
        (lost.Code, lost.Outcome).Should().Be((1, WriteOutcome.Unknown));
        await A.MineAsync();

        (await _world.SendAsync(A, 7)).IsQuestion.Should().BeTrue();
    }

    [Fact]
    public async Task The_question_ends_with_an_answer_and_not_with_time()
    {
        await FailAsync("lost reply");
        await A.MineAsync();
        await _world.SendAsync(A, 7);
        _world.Time = new HastyTime { Ahead = TimeSpan.FromDays(30) };

        (await _world.SendAsync(A, 7)).IsQuestion.Should().BeTrue();
        (await _world.SendAsync(A, 8)).Code.Should().Be(0);
        await _world.AllowingAsync(() => _world.SendAsync(A, 7));
        (await _world.SendAsync(A, 7)).Should().Match<CommandRun>(run => run.Code == 0 && run.Warnings == "");
    }

    [Theory]
    [InlineData(true, "", 2)]
    [InlineData(false, "", 1)]
    [InlineData(true, "--strict", 1)]
    public async Task A_person_is_asked_while_the_wallet_is_not_locked(bool answer, string option, int paid)
    {
        string? id = await FailAsync("lost reply");
        _world.Questions = new([option], (warning, _) =>
        {
            warning.Should().Match($"*{id}*never reported*is pending*");
            FolderLock.IsHeld(_world.Store.Replace("sent.db", $"{WalletWorld.Owner.Address}")).Should().BeFalse();
            return Task.FromResult(answer);
        });

        (await _world.SendAsync(A, 7)).Code.Should().Be(2 - paid);

        (await CountAsync()).Should().Be(paid);
    }

    [Fact]
    public async Task The_retry_of_a_record_is_refused_too()
    {
        await _world.RecordAsync(A, "lamp", null);

        (await _world.RecordAsync(A, "lamp", null)).IsQuestion.Should().BeTrue();

        (await CountAsync()).Should().Be(1);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_key_that_an_older_backup_lacks_does_not_pay_again(bool isMined)
    {
        await _world.SendAsync(A, 1, "april");
        await A.MineAsync();
        string backup = _world.CopyData();
        string? forgotten = (await _world.SendAsync(A, 7, "may")).Sent;
        await A.MineAsync(isEmpty: !isMined);
        _world.Data = backup;

        (await _world.SendAsync(A, WalletWorld.Order(2, "other") with { To = "alice" })).Code.Should().Be(0);
        await (isMined ? A.MineAsync() : Task.CompletedTask);
        CommandRun repeat = await _world.SendAsync(A, 7, "may");

        (repeat.Code, repeat.Outcome).Should().Be((1, WriteOutcome.NotApplied));
        repeat.Error.Should().Match($"*may have paid already*{forgotten}*add --allow-similar.*");
        (await CountAsync()).Should().Be(3);
        await A.MineAsync();
        (await _world.AllowingAsync(() => _world.SendAsync(A, 7, "june"))).Code.Should().Be(0);
        await A.MineAsync();
        (await _world.SendAsync(A, 7, "july")).Code.Should().Be(0);
    }

    [Fact]
    public async Task A_new_key_does_not_pay_unchecked()
    {
        Connection failing = new(A) { ProxyStatus = hop => hop.Path.Contains("/addresses/") ? 502 : null };

        (await _world.SendAsync(failing, 7, "may")).Code.Should().NotBe(0);

        (await CountAsync()).Should().Be(0);
    }

    private async Task<string?> FailAsync(string failure) => (failure switch
    {
        "no block" => await _world.SendAsync(A, WalletWorld.Order(7, depth: 1)),
        "other node" => await _world.SendAsync(_world.B, 7),
        _ => await _world.SendAsync(Connection.Losing(A, replies: failure == "lost reply"), 7),
    }).Txid;

    private async Task<int> CountAsync() => (await A.ConfirmedAsync()).Length + (await A.MempoolAsync()).Length;
}
