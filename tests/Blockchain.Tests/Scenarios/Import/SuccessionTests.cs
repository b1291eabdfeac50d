using Blockchain.Client;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Import;

[Slow]
public sealed class SuccessionTests
{
    [Fact]
    public async Task A_changed_list_is_exposed_before_and_after_an_interruption()
    {
        await using Site old = await StartOldAsync(), next = await Site.StartAsync();
        await next.ImportAsync("name,balance\nclub,500\nmaria,-20\nthief,27.50\n");
        byte[] chain = File.ReadAllBytes(old.PathOf("clients/maria/chain.log"));
        using AccountClaim first = new(next.InvitationOf("maria"), old.Data);
        using AccountClaim second = new(next.InvitationOf("maria"), old.Data);

        SuccessionNotice notice = (await first.InspectAsync(default))!.Succession!;
        first.RetireEarlier();
        (await second.InspectAsync(default))!.Succession.Should().BeEquivalentTo(notice with { MovesTo = null });
        await second.AcceptAsync(default);
        first.RetireEarlier();

        (notice.ClosingBalance, notice.OpeningBalance, notice.Agrees).Should().Be(("-12.50", "-20.00", false));
        string.Concat(notice.Remarks).Should().ContainAll("7.50 lower", "bob, thief.", "may just be behind");
        string.Concat(notice.Lost).Should().ContainAll("300.00 for club", "any 2 of club, bob", "limit of 100.00");
        File.ReadAllBytes(ClientFolder.ChainPath(notice.MovesTo!)).Should().Equal(chain);
        await Site.QuitAsync(await Club.JoinAsync("maria", old.Data));
    }

    [Fact]
    public async Task Accounts_numbers_and_payments_that_the_list_does_not_explain_are_pointed_out()
    {
        await using Site old = await StartOldAsync(), next = await Site.StartAsync();
        await Site.QuitAsync(await next.MemberAsync("early"));
        await next.ImportAsync();
        await next.AdminAsync("deposit", "maria", "2.50");
        using AccountClaim claim = new(next.InvitationOf("maria"), old.Data);

        SuccessionNotice notice = (await claim.InspectAsync(default))!.Succession!;

        string.Concat(notice.Remarks).Should().ContainAll("balance: early.", "which ends on", "changed to -10.00");
        notice.Lost.Should().ContainMatch("Account numbers*");
    }

    [Theory]
    [InlineData("1 of club", "Guardians whose accounts are closed: gone. The others carry over.")]
    [InlineData("", "Your choice of guardians, which was any 1 of club, gone.")]
    [InlineData("1 of bob", "Your choice of guardians, which was any 1 of club, gone.")]
    public async Task Dropping_a_closed_guardian_is_not_reported_as_losing_all(string guardians, string expected)
    {
        await using Site old = await Site.StartAsync(), next = await Site.StartAsync();
        await old.ImportAsync("name,balance,guardians\nclub,0,\ngone,0,\nmaria,0,1 of club gone\n");
        await old.AdminAsync("close", "gone");
        await Club.ClaimAsync(old.InvitationOf("maria"), old.Data);
        await Site.QuitAsync(await Club.JoinAsync("maria", old.Data));
        await next.ImportAsync($"name,balance,guardians\nclub,0,\nbob,0,\nmaria,0,{guardians}\n");
        using AccountClaim claim = new(next.InvitationOf("maria"), old.Data);

        SuccessionNotice notice = (await claim.InspectAsync(default))!.Succession!;

        notice.Lost.Where(line => line.Contains("uardians")).Should().Equal(expected);
    }

    [Fact]
    public async Task A_running_client_or_a_spent_invitation_leaves_the_old_account_in_place()
    {
        await using Site old = await StartOldAsync(), next = await Site.StartAsync();
        await next.ImportAsync();
        PersonalInvitation invitation = next.InvitationOf("maria");
        using AccountClaim claim = new(invitation, old.Data);
        await using ClientHost running = await Club.JoinAsync("maria", old.Data);

        await claim.Awaiting(each => each.InspectAsync(default)).Should().ThrowAsync<StoreFaultException>();
        claim.Invoking(each => each.RetireEarlier())
            .Should().Throw<StoreFaultException>().WithMessage("maria is still running*");
        await Club.ClaimAsync(invitation, next.Data);
        await claim.Awaiting(each => each.InspectAsync(default))
            .Should().ThrowAsync<CliException>().WithMessage("*already been claimed*");

        claim.IsFolderTaken.Should().BeTrue();
    }

    [Theory]
    [InlineData("chain.log")]
    [InlineData("key.pem")]
    public async Task A_damaged_old_account_is_kept_and_does_not_prevent_the_claim(string file)
    {
        await using Site old = await StartOldAsync(), next = await Site.StartAsync();
        await next.ImportAsync();
        string damage = new('x', 500);
        File.WriteAllText(old.PathOf($"clients/maria/{file}"), damage);
        using AccountClaim claim = new(next.InvitationOf("maria"), old.Data);

        SuccessionNotice notice = (await claim.InspectAsync(default))!.Succession!;
        claim.RetireEarlier();
        await claim.AcceptAsync(default);

        (notice.ClosingBalance, notice.Agrees).Should().Be((null, false));
        File.ReadAllText(Path.Combine(notice.MovesTo!, file)).Should().Be(damage);
    }

    private static async Task<Site> StartOldAsync()
    {
        Site site = await Site.StartAsync();
        await site.ImportAsync();
        await Club.ClaimAsync(site.InvitationOf("maria"), site.Data);
        await Site.QuitAsync(await Club.JoinAsync("maria", site.Data));
        return site;
    }
}
