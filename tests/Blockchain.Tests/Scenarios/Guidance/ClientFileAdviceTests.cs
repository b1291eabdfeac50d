using Blockchain.Client;
using Blockchain.Client.Api;
using Blockchain.Client.Application;
using Blockchain.Client.Backup;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Client.Prompt;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Import;
using Blockchain.Tests.Scenarios.Operations;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Blockchain.Tests.Scenarios.Guidance;

/// <summary>A member follows a client's advice to the letter. Each test starts with alice having paid bob 3.00.
/// </summary>
[Slow]
public sealed class ClientFileAdviceTests : IAsyncLifetime
{
    private Site _site = null!;
    private ClientHost _alice = null!;

    public static TheoryData<string, string, bool> DamagedFiles
    {
        get
        {
            TheoryData<string, string, bool> cases = [];
            foreach (bool isKilled in (bool[])[false, true])
            {
                cases.Add("checkpoint", "Move only that file aside.", isKilled);
                cases.Add("incarnation", "Move only that file aside.", isKilled);
                cases.Add("chain.log", "Move this file and the checkpoint file aside", isKilled);
                cases.Add("key.pem", "Move only that file aside, and copy key.pem from", isKilled);
                cases.Add("identity.json", "Move only that file aside, and copy identity.json from", isKilled);
            }

            return cases;
        }
    }

    private string Folder => _site.PathOf("clients/alice");

    public async ValueTask InitializeAsync()
    {
        _site = await Site.StartAsync();
        _alice = await _site.MemberAsync("alice");
        await Site.QuitAsync(await _site.MemberAsync("bob"));
        await _site.BackupAsync();
        await ClientBackup.CreateAsync(_site.Data, "alice", _site.PathOf("keys"));
        await _alice.ScriptAsync("t bob 3");
        await Site.CheckpointedAsync(_alice);
    }

    public async ValueTask DisposeAsync() => await _site.DisposeAsync();

    [Theory]
    [MemberData(nameof(DamagedFiles))]
    public async Task A_damaged_file_costs_neither_the_key_nor_a_pending_transfer(
        string name, string advice, bool isKilled)
    {
        await StopWithPendingAsync(isKilled, 100);

        (await DamageAsync(name, at: name == "chain.log" ? 200 : 0)).Should().Contain(advice);
        MoveAside(name);
        if (advice.Contains("the checkpoint"))
        {
            MoveAside("checkpoint");
        }
        else if (advice.Contains("copy"))
        {
            File.Copy(_site.PathOf($"keys/{name}"), Path.Combine(Folder, name));
        }

        await ResumeAsync();
        (await _site.BalancesAsync()).Should().Be("alice 6.00, bob 14.00");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Without_its_checkpoint_a_chain_still_serves_a_restored_bank(bool isKilled)
    {
        await StopWithPendingAsync(isKilled);
        Directory.Delete(_site.Folder.Path, recursive: true);
        await _site.RestoreAsync();

        (await DamageAsync("checkpoint", at: 20)).Should().Contain("Move only that file aside.");
        MoveAside("checkpoint");

        await _site.ClientAsync("bob");
        await ResumeAsync();
        (await _site.BalancesAsync()).Should().Be("alice 7.00, bob 13.00");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_damaged_intent_log_names_every_other_transfer_that_goes_with_it(bool isKilled)
    {
        await StopWithPendingAsync(isKilled, 100, 200, 250);
        int second = File.ReadAllBytes(ClientFolder.IntentsPath(Folder)).AsSpan().IndexOf("due-200"u8);

        (await DamageAsync("intents.log", second)).Should()
            .Match("*Move only that file*2 more: alice pays bob 1.00, key due-100; alice pays bob 2.50, key due-250.*");
        MoveAside("intents.log");

        await ResumeAsync();
        (await FollowUnknownOutcomeAsync()).Should().NotContain("2.50");
        await _alice.ScriptAsync("t bob 1 --key due-100; t bob 2.50 --key due-250");
        (await _site.BalancesAsync()).Should().Be("alice 3.50, bob 16.50");
    }

    [FileSwapTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_transfer_that_a_replaced_log_lacks_has_an_unknown_outcome(bool overHttp)
    {
        // A transfer is sent while it is being stored, so a running bank could settle it first.
        await _site.StopBankAsync();
        FileSwap.Apply(ClientFolder.IntentsPath(Folder));

        string said = overHttp
            ? await _site.HttpAsync(_alice, "POST /transfers", """{"to":"bob","amount":"1","key":"k"}""")
            : await _alice.ScriptAsync("t bob 1 --key k", ExitCode.Failed);

        said.Should().Match($"{(overHttp ? "503 " : "")}*The outcome is unknown*repeat it with that key*");
        (await Assert.ThrowsAnyAsync<Exception>(() => _alice.Completion.WaitAsync(SmallNetwork.Patience)))
            .Message.Should().Contain("replaced");
        await _alice.DisposeAsync();
        await ResumeAsync();
        await _alice.ScriptAsync("t bob 1 --key k");
        (await _site.BalancesAsync()).Should().Be("alice 6.00, bob 14.00");
    }

    [FileSwapTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_client_does_not_stop_quietly_when_its_pending_transfers_may_be_gone(bool deletes)
    {
        await _site.StopBankAsync();
        await _alice.Session.SubmitAsync(2, new Money(1_00), "", "");

        FileSwap.Apply(ClientFolder.IntentsPath(Folder), deletes);

        await _alice.Awaiting(each => each.LeaveAsync().WaitAsync(SmallNetwork.Patience))
            .Should().ThrowAsync<Exception>().WithMessage("*replaced*");
    }

    [Fact]
    public async Task An_interrupted_transfer_is_found_on_an_account_too_busy_for_the_queue_and_the_history()
    {
        await _site.StopBankAsync();
        await SubmitCentsAsync(20);
        List<string> notices = [];
        using CancellationTokenSource ctrlC = new();
        Task paying = new CommandRunner(_alice.Session, TimeProvider.System, notices.Add)
            .RunAsync(CommandParser.Parse("t bob 1.25")[0].Command!, ctrlC.Token);
        await SmallNetwork.UntilAsync(_alice, process => process.Pending.Count == 21);
        await ctrlC.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => paying.WaitAsync(SmallNetwork.Patience));
        await SubmitCentsAsync(100);
        await _alice.DisposeAsync();
        _alice = await _site.ClientAsync("alice");
        (await _alice.ScriptAsync("queue")).Should().Contain("own").And.NotContain("1.25");
        await _alice.DisposeAsync();
        await ResumeAsync();
        (await RunAsync("history")).Should().NotContain("1.25");
        (await FollowUnknownOutcomeAsync()).Should().Contain("-1.25");
        (await _site.BalancesAsync()).Should().Be("alice 4.55, bob 15.45");
        notices[^1].Should().Match("The outcome is unknown*until 'queue' shows none of your*'statement' lacks it*");
    }

    [Fact]
    public async Task A_delayed_transfer_stays_in_the_queue_until_the_statement_has_it()
    {
        await _site.MemberAsync("bob");
        await SmallNetwork.UntilAsync(_alice, process => process.View?.Members.Count() == 2);
        await _alice.ScriptAsync("delay 60s");
        await _alice.Session.SubmitAsync(2, new Money(1_25), "", "");

        (await RunAsync("queue")).Should().Contain("own");
        await RunAsync("delay off");

        (await FollowUnknownOutcomeAsync()).Should().Contain("-1.25");
        (await _site.BalancesAsync()).Should().Be("alice 5.75, bob 14.25");
    }

    [Fact]
    public async Task A_defect_after_the_handover_is_logged_and_has_an_unknown_outcome()
    {
        using PeerHandshakeLogTests.Warnings log = new();
        _alice.Running.Services.GetRequiredService<ILoggerFactory>().AddProvider(log);
        ClientApplication app = _alice.Running.Application;
        PlaceOrder transfer = (PlaceOrder)CommandParser.Parse("t bob 1 --key k")[0].Command!;

        ApiResponse answer = await app.AnswerAsync(
            Requirement.Transfer, new DefaultHttpContext().Request.ToApi(), async op =>
            {
                await new TransferCommand(op, null, null).SubmitAsync(transfer);
                throw new FormatException("a defect");
            });

        answer.Status.Should().Be(500);
        ((ProblemDto)answer.Body!).Detail.Should().Match("The outcome is unknown*with that key*a defect*");
        await _alice.ScriptAsync("t bob 1 --key k");
        (await _site.BalancesAsync()).Should().Be("alice 6.00, bob 14.00");
        log.Names.Should().Contain("OrderFailed");
    }

    [Fact]
    public async Task After_a_key_rotation_the_own_entries_are_shown_without_the_bank()
    {
        await Site.QuitAsync(_alice);
        await KeyReplacement.RunAsync(_site.Data, "alice", null, default);
        await _site.StopBankAsync();

        ClientHost offline = await _site.ClientAsync("alice");

        (await offline.ScriptAsync("history")).Should().Contain("3.00");
        (await offline.ScriptAsync("statement")).Should().Contain("7.00");
    }

    [Fact]
    public async Task An_interrupted_claim_keeps_its_only_key()
    {
        await _site.ImportAsync("name,balance\ndora,500\n", "--yes");
        var invitation = _site.InvitationOf("dora");
        await Club.ManageAsync(invitation, _site.Data);
        string key = _site.PathOf("clients/dora/key.pem");
        byte[] temporary = File.ReadAllBytes(key);
        await Club.ClaimAsync(invitation, _site.Data);

        // The state after the bank has accepted the new key, and before its reply has arrived.
        File.Move(key, _site.PathOf("clients/dora/key.next.pem"));
        File.WriteAllBytes(key, temporary);

        (await Assert.ThrowsAsync<CliException>(() => Club.ManageAsync(invitation, _site.Data))).Message
            .Should().Match("*only key of dora. Keep it, and use --name dora*");
        await (await _site.MemberAsync("dora")).ScriptAsync("t bob 100");
        (await _site.BalancesAsync()).Should().EndWith("dora 400.00");
    }

    // A killed client leaves its files as they were while it ran. Windows cannot read those, and stops it cleanly.
    private async Task StopWithPendingAsync(bool isKilled, params int[] cents)
    {
        await _site.StopBankAsync();
        foreach (int amount in cents)
        {
            await _alice.Session.SubmitAsync(2, new Money(amount), "", $"due-{amount}");
        }

        await _alice.Session.ReadBlocksAsync(0, 2);
        string[] names = isKilled && !OperatingSystem.IsWindows() ? ["checkpoint", "chain.log", "intents.log"] : [];
        var files = names.Select(name => Path.Combine(Folder, name)).ToDictionary(path => path, File.ReadAllBytes);
        await _alice.DisposeAsync();
        files.ToList().ForEach(file => File.WriteAllBytes(file.Key, file.Value));
    }

    private async Task<string> DamageAsync(string name, int at)
    {
        byte[] bytes = File.ReadAllBytes(Path.Combine(Folder, name));
        bytes[at] ^= 0x55;
        File.WriteAllBytes(Path.Combine(Folder, name), bytes);
        return (await Assert.ThrowsAnyAsync<Exception>(() => _site.ClientAsync("alice"))).Message;
    }

    private Task SubmitCentsAsync(int count) =>
        Task.WhenAll(Enumerable.Range(0, count).Select(_ => _alice.Session.SubmitAsync(2, new Money(1), "", "")));

    /// <summary>Unlike a script, this neither waits for pending transfers nor reports earlier ones.</summary>
    private async Task<string> RunAsync(string command)
    {
        List<string> notices = [];
        Reply reply = await new CommandRunner(_alice.Session, TimeProvider.System, notices.Add)
            .RunAsync(CommandParser.Parse(command)[0].Command!, default);
        return string.Join('\n', [.. notices, .. reply.Lines]);
    }

    /// <returns>The first statement without a warning, after the queue has emptied.</returns>
    private async Task<string> FollowUnknownOutcomeAsync()
    {
        using CancellationTokenSource timeout = new(SmallNetwork.Patience);
        while (true)
        {
            if (!(await RunAsync("queue")).Contains("own")
                && await RunAsync("statement") is var statement && !statement.Contains("warning"))
            {
                return statement;
            }

            await Task.Delay(10, timeout.Token);
        }
    }

    private void MoveAside(string name) => File.Move(Path.Combine(Folder, name), _site.PathOf(name));

    private async Task ResumeAsync()
    {
        await _site.StartBankAsync();
        _alice = await _site.MemberAsync("alice");
        await SmallNetwork.UntilAsync(_alice, process => process.Pending.Count == 0);
    }
}
