using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Releases;

public sealed class NegotiationTests
{
    [Fact]
    public void The_declared_release_is_that_of_the_build() => ProgramVersion.Current.Release.Should()
        .Be(typeof(ProgramVersion).Assembly.GetName().Version!.ToString(3));

    [Fact]
    public void Parameters_of_later_releases_are_ignored() =>
        VersionHeader.Read("1.2.0; protocol=7; formats=1-5; more=yes").Should()
            .Be(new ProgramVersion("1.2.0", 7, 1, 5));

    [Fact]
    public async Task A_restarted_bank_learns_the_version_of_its_members_again()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        await network.MemberAsync("alice");
        Blockchain.Client.Hosting.ClientHost bob = await network.MemberAsync("bob");
        await network.StopBankAsync();
        await network.StartBankAsync();

        await SmallNetwork.PayAsync(bob, 1, 1);

        (await network.Bank.Service.ReadAsync(bank => bank.VersionOf(2), default)).Should().Be(ProgramVersion.Current);
    }

    [Fact]
    public async Task A_client_with_another_protocol_is_told_what_to_upgrade()
    {
        await using SmallNetwork network = new();
        Release.First.Unpack("clean.tar.gz", network.DataDirectory);
        await network.StartBankAsync();
        using IBankApi bank = Rest.Bank(network.Bank.Address);
        using KeyPair keys = KeyPair.Create();
        JoinBody body = JoinBody.Signed(
            network.Bank.Service.LedgerId, new JoinRequest("dave", keys.PublicKey, 1, 1, "", null), keys.Sign);

        ApiException old = await RefusalAsync(body with { Version = null, VersionSignature = null });

        (old.Status, old.Type).Should().Be((409, ProblemTypes.Of(JoinRefusal.UpgradeRequired)));
        old.Detail.Should().StartWith($"this client's version 0.3 is too old for {ProgramVersion.Current.Release}.");
        (await RefusalAsync(body with { Version = "0.10.0; protocol=6; formats=1-4" })).Detail
            .Should().Match("*version 0.10.0 is too old * reload its page*");
        (await RefusalAsync(body with { Version = "9; protocol=9; formats=1-9" })).Detail
            .Should().StartWith($"the bank's version {ProgramVersion.Current.Release} is too old for 9.");
        (await RefusalAsync(body with { Version = "9; protocol=8; formats=1-9" })).Status.Should().Be(403);
        (await RefusalAsync(body with { VersionSignature = null })).Status.Should().Be(403);
        (await RefusalAsync(body with { Version = "new" })).Status.Should().Be(400);

        Task<ApiException> RefusalAsync(JoinBody sent) =>
            Assert.ThrowsAsync<ApiException>(() => bank.JoinAsync(sent, default));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_member_stays_in_the_view_only_if_it_can_replay_the_ledger(bool isCurrent)
    {
        using TemporaryFolder data = new();
        Format1Ledger old = new(data.Path, 1);
        BankProcess bank = new(
            new BankState(old.State, old.State.BankKey, default, 3_000, index => old.Blocks[(int)index]),
            new EcdsaP256());

        bank.Step(new BankInput.Tick(0, 0));
        bank.Step(new BankInput.Connected(1)
        {
            Version = ProgramVersion.Current with { OldestFormat = isCurrent ? 1 : 2 },
        });
        bank.Step(new BankInput.Received(1, new ToBank.Hello(1, "", old.Blocks.Count, null)));
        bank.Step(new BankInput.Tick(FailureDetector.ReconnectMs, 0));

        (bank.Ledger.Epoch, bank.Ledger.IsMember(1)).Should().Be((3, isCurrent));
    }
}
