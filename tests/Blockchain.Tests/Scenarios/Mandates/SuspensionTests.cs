using Blockchain.Client.Hosting;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Client;
using Blockchain.Tests.Core.Network;
using Blockchain.Tests.Scenarios.Bookkeeping;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Mandates;

/// <summary>Client 1 has allowed client 2 to collect, and is then suspended.</summary>
public sealed class SuspensionTests
{
    private readonly TestNetwork _network = new();
    private uint _ids;

    public SuspensionTests()
    {
        _network.RunFor(500);
        Set(1, new Setting.Allow(2, new Money(9_00)));
    }

    private LedgerState Ledger => _network.Bank.Ledger;

    private string Balances => string.Join(' ', Ledger.Accounts.Select(account => account.Balance));

    [Fact]
    public void A_collection_that_is_under_way_becomes_a_claim_and_the_rest_of_its_request_is_paid()
    {
        _network.Feed(2, new ClientInput.SubmitAll([Transfer(to: 3), Collection() with { PaymentKey = "dues" }]));
        Suspend("client-1");

        _network.RunFor(3_000);

        Balances.Should().Be("10.00 9.00 11.00");
        _network.Clients[1].Happened<ClientEvent.Settled>().Select(each => each.Block.Outcome)
            .Should().Equal(Outcome.Success, Outcome.PayerSuspended);
        _network[3].Ledger.Collections.FindFailure(2, "dues").Should().NotBeNull();
    }

    [Theory]
    [InlineData(Block.MandateFormat, Refusal.Recovering)]
    [InlineData(Block.ClaimFormat, null)]
    public void A_collection_waits_for_the_format_that_can_record_its_abort(byte format, Refusal? refusal)
    {
        SampleBooks books = SampleBooks.InFormat(format);
        BankContext context = new(new BankState(books.State, books.State.BankKey, Money.Zero, 3_000, _ => null!)
        {
            Policy = BankPolicy.Default with { Suspended = [books.State.Find(2)!.Name] },
        });
        Roster roster = new(context);
        Reconciliation bank = new(
            context, new TestSignatures(), roster, new CommitLog(context, roster), new JoinQueue(context));
        SuspensionRules rules = new(books.State, bank.Gate);

        rules.Check(books.Sign(books.Collection(2, 1, 1_00, "dues"))).Should().Be(refusal);
        rules.Check(books.Sign(books.Collection(3, 1, 1_00, "dues"))).Should().BeNull();
    }

    [Fact]
    public void A_late_copy_of_its_request_is_not_applied_after_the_payer_is_resumed()
    {
        _network.Feed(2, Collection());
        Suspend("client-1");
        _network.RunUntil<ToBank.Apply>(2, Limits.Bank);
        TestNetwork.Envelope copy = _network.Find<ToBank.Apply>(2, Limits.Bank);
        _network.Deliver(copy);
        _network.Run();

        Suspend();
        _network.Deliver(copy);

        _network[2].Pending.Should().BeEmpty();
        Balances.Should().Be("10.00 10.00 10.00");
    }

    [Fact]
    public void A_suspended_member_cannot_pay_while_the_view_that_removes_it_waits_for_the_disk()
    {
        _network.HoldBankDisk = true;
        _network.Feed(Limits.Bank, new BankInput.Evict(3));
        Suspend("client-1");
        Ledger.IsMember(1).Should().BeTrue();
        Transfer[] transfers = [new(new TransferId(++_ids), 1, 2, new Money(1_00), "", 0)];
        SignedRequest request = new(Ledger.Epoch, new Token(Ledger.LastKey.Token.Clock + 1, 1), transfers, default);

        _network.Feed(Limits.Bank, new BankInput.Received(1, new ToBank.Apply(request), SignatureHolds: true));

        Balances.Should().Be("10.00 10.00 10.00");
    }

    [Fact]
    public void Guardians_recover_a_suspended_account_but_a_suspended_guardian_does_not_count()
    {
        Setting.ApproveKey approval = new(1, TestSignatures.KeyOf("laptop"));
        PublicKey stolen = Ledger.Find(1)!.PublicKey;
        Set(1, new Setting.Guardians(2, [2, 3]));
        Set(2, approval);
        Suspend("client-1", "client-2");
        _network.RunFor(500);

        Set(3, approval);
        Ledger.Find(1)!.Mandate.IsApproved(approval).Should().BeTrue();
        Ledger.Find(1)!.PublicKey.Should().Be(stolen);

        Suspend("client-1");
        _network.RunFor(500);
        Ledger.Find(1)!.PublicKey.Should().Be(approval.Key);
    }

    [Theory]
    [InlineData(false, "thief")]
    [InlineData(true, "laptop")]
    public void A_suspension_drops_a_queued_rotation_that_would_void_an_approval(bool isSuspended, string holder)
    {
        Setting.ApproveKey approval = new(1, TestSignatures.KeyOf("laptop"));
        (PublicKey stolen, PublicKey next) = (Ledger.Find(1)!.PublicKey, TestSignatures.KeyOf("thief"));
        Signature signature = TestSignatures.Sign(stolen, Block.KeyChange.Digest(Ledger.LedgerId, 1, next));
        Set(1, new Setting.Guardians(2, [2, 3]));
        Set(2, approval);
        _network.HoldBankDisk = true;
        _network.Feed(Limits.Bank, new BankInput.Evict(2));
        _network.Feed(Limits.Bank, new BankInput.ChangeKey(new NewKey(1, next, signature)));
        Ledger.Find(1)!.PublicKey.Should().Be(stolen, "the rotation waits for the previous view to be durable");

        Suspend(isSuspended ? ["client-1"] : []);
        _network.HoldBankDisk = false;
        _network.FlushBankDisk();
        _network.RunFor(500);
        Set(3, approval);

        Ledger.Find(1)!.PublicKey.Should().Be(TestSignatures.KeyOf(holder), $"the {holder} has the account");
    }

    [Slow]
    [Fact]
    public async Task Guardians_and_the_operator_are_told_that_a_suspended_approval_is_on_hold()
    {
        await using Club club = await Club.StartAsync("ann", "dan", "eve");
        using KeyPair next = KeyPair.Create();
        await club.RunAsync("ann", "guardians 2 dan eve");
        await club.RunAsync("dan", $"approve key ann {next.PublicKey}");

        (await club.Site.AdminAsync("suspend", "dan")).Lines.Should().ContainMatch("*for ann*counts again on*");
        await SmallNetwork.UntilAsync(club["eve"], process => process.Suspended.Count == 1);

        (await club.RunAsync("eve", $"approve key ann {next.PublicKey}"))
            .Should().Contain("1 of 2 approvals; dan is suspended");
        (await club.RunAsync("eve", "mandate ann")).Should().Contain("warning: dan is suspended");
        (await club.Site.AdminAsync("resume", "dan")).Lines.Should().ContainMatch("*for ann. That counts now*");
    }

    [Fact]
    public async Task A_collector_is_told_why_and_collects_from_the_others()
    {
        await using Club club = await Club.StartAsync("club", "ann", "ben");
        await club.RunAsync("ann", "allow club 5");
        await club.RunAsync("ben", "allow club 5");
        File.WriteAllText(club.Site.PathOf("dues.csv"), "from,amount,key\nann,1,a\nben,1,b\n");
        string list = $"collect '{club.Site.PathOf("dues.csv")}'";
        await club.Site.AdminAsync("suspend", "ann");
        await SmallNetwork.UntilAsync(club["club"], process => process.Suspended.Count == 1);

        foreach (string command in new[] { "collect ann 1", "collect ann 1 --dry-run", $"{list} --dry-run", list })
        {
            (await club.RunAsync("club", command, exit: 1)).Should().Contain("PAYER_SUSPENDED", command);
        }

        (await club.Site.BalancesAsync()).Should().Be("club 11.00, ann 10.00, ben 9.00");
        await club.Site.AdminAsync("resume", "ann");
        await SmallNetwork.UntilAsync(club["club"], process => process.Suspended.Count == 0);
        await club.RunAsync("club", "collect --owed");
        (await club.Site.BalancesAsync()).Should().Be("club 12.00, ann 9.00, ben 9.00");
    }

    [Slow]
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_script_is_told_of_a_pending_collection_whose_payer_is_suspended(bool isFromEarlierRun)
    {
        await using Club club = await Club.StartAsync("club", "ann");
        await club.RunAsync("ann", "allow club 5");
        await Site.QuitAsync(club["ann"]);
        ClientHost ann = await club.Site.MemberAsync("ann", hold: TimeSpan.FromMinutes(1));
        await ann.Service.SubmitAsync(1, new Money(1), "");
        await SmallNetwork.UntilAsync(ann, process => process.InCriticalSection);
        Task<string> script;
        if (isFromEarlierRun)
        {
            await club["club"].Service.SubmitAsync(
                new Transfer(default, 2, 1, new Money(1_00), "", 0) { Terms = new TransferTerms.Collection() });
            await club["club"].DisposeAsync();
            await club.Site.AdminAsync("suspend", "ann");
            await club.JoinAsync("club");
            script = club.RunAsync("club", "balance");
        }
        else
        {
            script = club.RunAsync("club", "collect ann 1", exit: 1);
            await SmallNetwork.UntilAsync(club["club"], process => process.Pending.Count == 1);
            await club.Site.AdminAsync("suspend", "ann");
        }

        (await script.WaitAsync(SmallNetwork.Patience)).Should().Contain("PAYER_SUSPENDED");
        await club.RunAsync("club", "t ann 2");
        (await club.Site.BalancesAsync()).Should().Be("club 8.00, ann 12.00");
    }

    private void Suspend(params string[] names) =>
        _network.Feed(Limits.Bank, new BankInput.SetPolicy(_network.Bank.Policy with { Suspended = names }));

    private void Set(int client, Setting setting)
    {
        _network.Feed(client, Transfer(to: 0) with { Amount = Money.Zero, Terms = setting });
        _network.RunFor(500);
    }

    private ClientInput.Submit Transfer(int to) => new(new TransferId(++_ids), to, new Money(1_00), "", _network.NowMs);

    private ClientInput.Submit Collection() =>
        Transfer(to: 2) with { From = 1, Terms = new TransferTerms.Collection() };
}
