using Blockchain.Client.Hosting;
using Blockchain.Client.Prompt;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;
using Blockchain.Tests.Client;
using Blockchain.Tests.Client.Terminal;
using Blockchain.Tests.Scenarios.Input;
using Blockchain.Tests.Scenarios.Mandates;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Guidance;

/// <summary>Follows what a client advises about repeating a payment.</summary>
[Slow]
public sealed class PaymentAdviceTests
{
    [Theory]
    [InlineData("bob,1,0017,june", "Use that memo, or a new key", "bob,1,b,june", "")]
    [InlineData("bob,2,0017,may", "Another key would pay this one as well", "bob,2,b,may", "")]
    [InlineData("bob,1.00,17,may", "Use the original, or allow similar", "bob,1.00,17,may", "--allow-similar")]
    [InlineData("bob,1,00\u200d17,may", "Use the original key, or a clearly different", "bob,1,b,may", "")]
    public async Task The_original_row_pays_nothing_and_the_way_to_pay_again_pays_once(
        string refused, string advice, string again, string options)
    {
        const string Header = "to,amount,key,memo\n", Original = Header + "bob,1,0017,may\n";
        using InMemoryPayer alice = new();
        await alice.PayAsync(Original);
        (await alice.PayAsync($"{Header}{refused}\n")).Output.Should().Contain(advice);

        (await alice.PayAsync(Original)).Exit.Should().Be(0);
        alice.Recorded.Should().Equal("2|1.00|0017|may");

        (int exit, string output) = await alice.PayAsync($"{Header}{again}\n", options);
        exit.Should().Be(0, output);
        alice.Recorded.Should().HaveCount(2);
    }

    [Fact]
    public async Task The_original_prefix_pays_nothing_and_allowing_a_similar_one_pays_again()
    {
        const string Sheet = "to,amount\nbob,1\n";
        using InMemoryPayer alice = new();
        await alice.PayAsync(Sheet, "--key may");
        (await alice.PayAsync(Sheet, "--key May")).Output.Should().Contain("Use the original file and prefix");

        (await alice.PayAsync(Sheet, "--key may")).Exit.Should().Be(0);
        alice.Recorded.Should().ContainSingle();

        await alice.PayAsync(Sheet, "--key May --allow-similar");
        alice.Recorded.Should().Equal("2|1.00|may:bob:1|", "2|1.00|May:bob:1|");
    }

    [Theory]
    [InlineData("t ben 3", "do not enter it again", "balance")]
    [InlineData("t ben 3 --key k", "repeat it only with the same --key", "t ben 3 --key k")]
    public async Task A_stored_transfer_is_repeated_only_if_it_had_a_key(string pay, string advice, string next)
    {
        await using Club club = await Club.StartAsync("ann", "ben");
        await StopBankAsync(club);
        (await TimeOutAsync(club["ann"], pay)).Should().Contain(advice);

        await StartBankAsync(club);
        await club.RunAsync("ann", next);

        await ExpectAsync(club, "ann 7.00, ben 13.00");
    }

    [Fact]
    public async Task A_stored_list_that_is_repeated_after_a_restart_is_paid_once()
    {
        await using Club club = await Club.StartAsync("ann", "ben");
        string pay = $"pay {Write(club, "to,amount\nben,1\nben,2\n")} --key may";
        await StopBankAsync(club);
        (await TimeOutAsync(club["ann"], pay)).Should().Contain("Repeat the command then");

        await club["ann"].DisposeAsync();
        await club.Site.StartBankAsync();
        await club.JoinAsync("ann");
        await club.RunAsync("ann", pay);

        await ExpectAsync(club, "ann 7.00, ben 13.00");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_batch_that_is_repeated_after_its_pending_row_has_ended_pays_each_row_once(bool cancels)
    {
        await using Club club = await Club.StartAsync("ann", "ben");
        string pay = $"pay {Write(club, "to,amount,key\nben,1,a\nben,2,b\n")} --atomic";
        await StopBankAsync(club);
        await club["ann"].Session.SubmitAsync(2, new Money(1_00), "", "a");
        (await TimeOutAsync(club["ann"], pay)).Should().Contain("Repeat it once that transfer has settled");

        await (cancels ? club["ann"].ScriptAsync("cancel a") : Task.CompletedTask);
        await StartBankAsync(club);
        await club.RunAsync("ann", pay);

        await ExpectAsync(club, "ann 7.00, ben 13.00");
    }

    [Fact]
    public async Task A_pending_atomic_list_is_paid_once_when_it_is_repeated()
    {
        await using Club club = await Club.StartAsync("ann", "ben");
        string pay = $"pay {Write(club, "to,amount,key\nben,1,a\nben,2,b\n")} --atomic";
        await StopBankAsync(club);
        (await TimeOutAsync(club["ann"], pay)).Should().Contain("nothing is paid twice");

        await StartBankAsync(club);
        await club.RunAsync("ann", pay);

        await ExpectAsync(club, "ann 7.00, ben 13.00");
    }

    [Fact]
    public async Task Repeating_a_pending_approval_corrects_the_deposit_once()
    {
        await using Club club = await Club.StartAsync("ann", "ben");
        await club.RunAsync("ben", "guardians 1 ann");
        await club.Site.AdminAsync("deposit", "ben", "100", "--key", "typo");
        Transfer deposit = await club.Site.Bank.Service.ReadAsync(bank => bank.Ledger.KeyedDeposits.Single(), default);
        string approve = $"approve correction {deposit.Id} 40";
        await StopBankAsync(club);
        (await TimeOutAsync(club["ann"], approve)).Should().Contain("Repeat this command, which is safe");

        await StartBankAsync(club);
        await club.RunAsync("ann", approve);
        await club.RunAsync("ann", approve, exit: 1);

        await ExpectAsync(club, "ann 10.00, ben 70.00");
    }

    [Fact]
    public async Task The_row_of_a_suspended_payer_is_owed_and_collected_once()
    {
        await using Club club = await Club.StartAsync("ann", "ben");
        string collect = $"collect {Write(club, "from,amount,key\nben,3,may\n")}";
        await club.RunAsync("ben", "allow ann 50");
        await club.Site.AdminAsync("suspend", "ben");
        await SmallNetwork.UntilAsync(club["ann"], process => !process.Ledger.IsMember(2));
        (await club.RunAsync("ann", collect, exit: 1)).Should()
            .Contain("ben still owes 3.00: the account is suspended");

        await club.Site.AdminAsync("resume", "ben");
        await club.RunAsync("ann", $"collect --owed; {collect}; collect --owed --strict");

        await ExpectAsync(club, "ann 13.00, ben 7.00");
    }

    [Theory]
    [InlineData("owed forgive may; collect ben 2 --key rest", "ann 16.00, ben 7.00, cem 7.00")]
    [InlineData("collect --owed may", "ann 17.00, ben 6.00, cem 7.00")]
    public async Task A_strict_retry_and_either_remedy_for_a_held_row_leave_nothing_owed(string remedy, string balances)
    {
        await using Club club = await Club.StartAsync("ann", "ben", "cem");
        string collect = $"collect {Write(club, "from,amount,key\nben,3,may\ncem,3,other\n")}";
        await club.RunAsync("ben", "allow ann 1");
        await club.RunAsync("ann", collect, exit: 1);
        await club.RunAsync("ben", "t ann 1; allow ann 50");
        await club.RunAsync("cem", "allow ann 50");
        (await club.RunAsync("ann", "owed")).Should().ContainAll("'collect --owed' tries", OwedText.HoldAdvice);

        await club.RunAsync("ann", "collect --owed", exit: 1);
        await club.RunAsync("ann", remedy);

        (await club.RunAsync("ann", $"{collect}; owed")).Should().Contain(OwedText.Nothing);
        await ExpectAsync(club, balances);
    }

    private static string Write(Club club, string csv)
    {
        File.WriteAllText(club.Site.PathOf("list.csv"), csv);
        return $"'{club.Site.PathOf("list.csv")}'";
    }

    private static async Task StopBankAsync(Club club)
    {
        await club["ann"].Session.SyncAsync();
        await SmallNetwork.UntilAsync(club["ann"], ann => ann.Phase == ClientPhase.Member);
        await club.Site.StopBankAsync();
        await SmallNetwork.UntilAsync(club["ann"], _ => !club["ann"].Session.BankReachable);
    }

    private static async Task StartBankAsync(Club club)
    {
        await club.Site.StartBankAsync();
        await SmallNetwork.UntilAsync(club["ann"], ann => club["ann"].Session.BankReachable && ann.Pending.Count == 0);
    }

    private static async Task<string> TimeOutAsync(ClientHost client, string command)
    {
        using StringReader input = new(command);
        using StringWriter output = new();
        RequestedBankTests.ExpiredTime time = new();
        ScriptSession script = new(client.Session, input, output, output, new(false, false), time);
        await script.RunAsync(default).WaitAsync(SmallNetwork.Patience);
        return output.ToString();
    }

    private static async Task ExpectAsync(Club club, string balances)
    {
        await SmallNetwork.UntilAsync(club["ann"], process => process.Pending.Count == 0);
        (await club.Site.BalancesAsync()).Should().Be(balances);
    }
}
