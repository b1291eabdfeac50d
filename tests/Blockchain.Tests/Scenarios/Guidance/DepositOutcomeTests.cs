using System.Text.RegularExpressions;
using Blockchain.Bank.Admin;
using Blockchain.Bank.Prompt;
using Blockchain.Bank.Service;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Bank;

namespace Blockchain.Tests.Scenarios.Guidance;

/// <summary>The operator follows the advice of a deposit that got no confirmation.</summary>
public sealed class DepositOutcomeTests : IAsyncLifetime
{
    private readonly SlowStore _disk = new(new MemoryLedgerStore());
    private readonly TemporaryFolder _folder = new();
    private BankWorld _bank = null!;

    public static TheoryData<Exception, int> Failures => new()
    {
        { new IOException("cut"), ExitCode.Unreachable },
        { new NotSupportedException("nobody has thought of this"), ExitCode.Unreachable },
        { new HttpRequestException(HttpRequestError.ResponseEnded), ExitCode.Unreachable },
        { new ApiException(503, "unavailable", "", "an older bank says: try again later"), ExitCode.Unreachable },
        { Rest.InvalidAnswer("/admin/deposit"), ExitCode.Failed },
    };

    public async ValueTask InitializeAsync()
    {
        _bank = new BankWorld(_disk);
        await _bank.JoinAsync("alice");

        // The second command waits until the view is on disk.
        await TypeAsync("evict alice; upgrade");
    }

    public async ValueTask DisposeAsync()
    {
        _disk.Release();
        await _bank.DisposeAsync();
        _disk.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task A_dry_run_waits_for_an_interrupted_deposit_and_names_it()
    {
        (await TypeAsync("deposit alice 100 --dry-run")).Should().Contain("alice has no deposit of 100.00");
        string said = await InterruptAsync("deposit alice 100");
        said.Should().Match("*outcome is unknown*Repeat the command with --key call:*");
        (await InterruptAsync("deposit alice 100 --dry-run")).Should()
            .Contain("This attempt changed nothing, but an earlier one may have.");

        Task<string> check = TypeAsync("deposit alice 100 --dry-run");
        await BalanceAsync();
        check.IsCompleted.Should().BeFalse("the deposit is not durable yet");
        _disk.Release();

        (await check).Should().Contain("alice last received 100.00 without a key in block");
        (await TypeAsync($"deposit alice 100 {Regex.Match(said, "--key [^,]+")}")).Should().Contain("deposited before");
        (await BalanceAsync()).Should().Be("110.00");
    }

    [Theory]
    [InlineData("deposit alice 100 --key slip")]
    [InlineData("deposit LIST")]
    public async Task A_keyed_deposit_is_repeated_and_booked_once(string command)
    {
        File.WriteAllText(_folder.File("list.csv"), "to,amount,key\nalice,100,slip\n");
        command = command.Replace("LIST", $"'{_folder.File("list.csv")}'");
        (await InterruptAsync(command)).Should().Match("*outcome is unknown*Repeat the same command*");

        Task<string> repeat = TypeAsync(command);
        _disk.Release();

        (await repeat).Should().MatchRegex("(?i)deposited.before");
        (await BalanceAsync()).Should().Be("110.00");
    }

    [Fact]
    public async Task The_API_says_to_try_again_only_of_an_order_that_the_bank_never_took()
    {
        _disk.Fail(new StoreFaultException("the disk has failed"));
        Func<Task> deposit = () => new BankAdmin(_bank.Service).DepositAsync(new("alice", "100"), default);

        await deposit.Should().ThrowAsync<BankBusyException>().WithMessage("the outcome is unknown*");
        await deposit.Should().ThrowAsync<BankBusyException>().WithMessage("*try again later");
    }

    [Theory]
    [MemberData(nameof(Failures), DisableDiscoveryEnumeration = true)]
    public async Task Any_failure_after_sending_is_an_unknown_outcome(Exception failure, int exit)
    {
        CliException error = await Assert.ThrowsAsync<CliException>(
            () => BookingCall.SendAsync(
                new(), () => Task.FromException<int>(failure), BookingCall.RepeatKeyed, default));

        error.Message.Should().Contain("The outcome is unknown").And.NotContain("try again");
        error.ExitCode.Should().Be(exit);
    }

    private async Task<string> InterruptAsync(string command)
    {
        _disk.Hold();
        using CancellationTokenSource ctrlC = new();
        Task<string> said = TypeAsync(command, ctrlC.Token);
        while (!said.IsCompleted && await BalanceAsync() != "110.00")
        {
            await Task.Delay(10);
        }

        await ctrlC.CancelAsync();
        return await said;
    }

    private Task<string> BalanceAsync() => _bank.Service.ReadAsync(bank => $"{bank.Ledger.Find(1)!.Balance}", default);

    private async Task<string> TypeAsync(string line, CancellationToken cancel = default)
    {
        using StringWriter output = new();
        await new BankPrompt(_bank.Service, _disk, output).ExecuteAsync(line, cancel)
            .WaitAsync(BankWorld.Patience, CancellationToken.None);
        return output.ToString();
    }
}
