using Blockchain.Bank.Contracts;
using Blockchain.Bank.Postgres;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Bookkeeping;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Import;

[Slow]
public sealed class ReinviteTests
{
    [Fact]
    public async Task A_suspended_account_can_be_reinvited_but_is_claimed_only_once_it_is_resumed()
    {
        await using Site site = await Site.StartAsync();
        await site.ImportAsync();
        await site.AdminAsync("suspend", "maria");

        await site.Awaiting(each => Club.ClaimAsync(each.InvitationOf("maria"), each.PathOf("finder")))
            .Should().ThrowAsync<Exception>().WithMessage("*suspended*");
        await site.AdminAsync("reinvite", "maria");
        await site.AdminAsync("resume", "maria");
        await Club.ClaimAsync(site.InvitationOf("maria"), site.PathOf("home"));

        (await site.ManagedAsync()).Should().Equal("club", "bob");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Only_the_latest_invitation_claims_the_account_which_is_unclaimed_until_then(bool tls)
    {
        await using Site site = await Site.StartAsync(options => options.Tls = tls);
        await site.ImportAsync();
        List<PersonalInvitation> leaked = [];
        for (int i = 0; i < 2; i++)
        {
            leaked.Add(site.InvitationOf("club"));
            await site.AdminAsync("reinvite", "CLUB");
        }

        string line = File.ReadAllText(site.InvitationFile("club"));
        File.Delete(site.InvitationFile("club"));
        (await site.ImportAsync()).Rows.Should().OnlyContain(row => row.Managed);
        File.ReadAllText(site.InvitationFile("club")).Should().Be(line);
        (await Club.ClaimAsync(site.InvitationOf("bob"), site.Data))!.IsRecoverableByTreasurer.Should().BeTrue();
        foreach (PersonalInvitation old in leaked)
        {
            await ShouldBeVoidAsync(site, old);
        }

        (await Club.ClaimAsync(site.InvitationOf("club"), site.PathOf("home")))!.Balance.Minor.Should().Be(500_00);
        (await site.ManagedAsync()).Should().Equal("maria");
        File.Exists(site.InvitationFile("club")).Should().BeFalse();
        await site.Awaiting(each => each.AdminAsync("reinvite", "club"))
            .Should().ThrowAsync<ApiException>().WithMessage("*has its own key*");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_client_with_the_old_key_stops_and_its_folder_takes_the_new_invitation(bool managesAgain)
    {
        await using Site site = await Site.StartAsync();
        await site.ImportAsync();
        await Club.ManageAsync(site.InvitationOf("bob"), site.Data);
        ClientHost old = await Club.JoinAsync("bob", site.Data);

        ReinvitationDto result = (ReinvitationDto)(await site.AdminAsync("reinvite", "bob")).Json;

        result.Warnings.Should().ContainMatch("a client has run as bob*remain in force: club is a guardian.*");
        await Site.EndOfAsync(old);
        await (managesAgain
            ? Club.ManageAsync(site.InvitationOf("bob"), site.Data)
            : Club.ClaimAsync(site.InvitationOf("bob"), site.Data));
        await using ClientHost bob = await Club.JoinAsync("bob", site.Data);
        ClientFolder.FindIdentity(ClientFolder.PathOf(site.Data, "bob"))!.NamedKey.Should().Be(bob.Running.PublicKey);
        await SmallNetwork.PayAsync(bob, 1, 5_00);
        (await bob.Session.ReadBlocksAsync(result.Block, 1))[0].Block.Should().BeOfType<Block.KeyChange>();
        (await site.ManagedAsync()).Contains("bob").Should().Be(managesAgain);
    }

    [Theory]
    [InlineData(4, 0, true, true)]
    [InlineData(4, 0, false, false)]
    [InlineData(4, 1, true, false)]
    [InlineData(1, 0, true, false)]
    public void A_key_is_temporary_only_beside_an_order_that_keeps_the_limit_of_its_account(
        int account, long limit, bool isSameView, bool isManaged)
    {
        SampleBooks books = SampleBooks.InFormat4();
        books.ChangeView([], books.Imported(new OpeningTerms(4, default, default, "", Setting.Guardians.None, null)));
        OperatorOrder order = new OperatorOrder.Limit(account, new Money(limit));
        books.Order(isSameView ? null : order);

        books.Bank.ChangeView(
            [], [books.Rotation(1, books.NewKey()), books.Rotation(4, books.NewKey())], [], books.State.BankKey,
            books.Bank.UnixMs, isSameView ? books.Sign(order) : null);

        books.State.Accounts.Select(each => each.IsManaged).Should().Equal(false, false, false, isManaged);
    }

    [Fact]
    public Task A_reinvitation_survives_a_restart_and_a_restore() => SurvivesAsync(() => null);

    /// <param name="newLedger">Makes an empty PostgreSQL ledger; returns null for SQLite.</param>
    internal static async Task SurvivesAsync(Func<string?> newLedger)
    {
        await using Site site = await Site.StartAsync(store: newLedger());
        await site.ImportAsync();
        PersonalInvitation leaked = site.InvitationOf("bob");
        await site.AdminAsync("reinvite", "bob");
        PersonalInvitation sent = site.InvitationOf("bob");
        await site.BackupAsync();

        await site.StopBankAsync();
        await site.StartBankAsync();
        await ShouldBeVoidAsync(site, leaked);

        await site.LoseBankAsync();
        site.Store = newLedger() is { } empty ? PostgresAddress.Parse(empty) : null;
        (await site.RestoreAsync()).Unclaimed.Should().Contain("bob");
        await site.StartBankAsync();
        await site.AdminAsync("release", "--yes");
        await site.ImportAsync();
        site.InvitationOf("bob").Reveal().Should().Be(sent.Reveal());
        await ShouldBeVoidAsync(site, leaked);
        (await Club.ClaimAsync(sent, site.Data)).Should().NotBeNull();
    }

    private static async Task ShouldBeVoidAsync(Site site, PersonalInvitation invitation)
    {
        await FluentActions.Awaiting(() => Club.ClaimAsync(invitation, site.PathOf("elsewhere")))
            .Should().ThrowAsync<CliException>().WithMessage("*newer invitation*");
        await FluentActions.Awaiting(() => Club.ManageAsync(invitation, site.PathOf("elsewhere")))
            .Should().ThrowAsync<CliException>().WithMessage("*newer invitation*");
    }
}
