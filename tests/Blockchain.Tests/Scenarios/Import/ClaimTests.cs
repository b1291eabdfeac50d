using System.Buffers.Text;
using System.Security.Cryptography;
using Blockchain.Client;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Client.Links;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Import;

[Slow]
public sealed class ClaimTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_invitation_shows_the_terms_works_once_and_then_resumes_the_account(bool tls)
    {
        await using Site site = await Site.StartAsync(options => options.Tls = tls);
        await site.AdminAsync("admission", "closed");
        await site.ImportAsync();
        (PersonalInvitation invitation, string home) = (site.InvitationOf("maria"), site.PathOf("home"));
        using AccountClaim claim = new(invitation, home);
        using AccountClaim late = new(invitation, site.PathOf("elsewhere"));

        ClaimTerms terms = (await claim.InspectAsync(default))!;
        await late.InspectAsync(default);
        (terms.Owner.DisplayName, $"{terms.Balance} {terms.CreditLimit}")
            .Should().Be(("María García", "-12.50 100.00"));
        terms.Guardians.Select(guardian => guardian.Name).Should().Equal("club", "bob");
        terms.Allowances.Select(each => $"{each.Collector.Name} {each.Remaining}").Should().Equal("club 300.00");
        terms.IsRecoverableByTreasurer.Should().BeTrue();
        Directory.Exists(home).Should().BeFalse("nothing is stored before the member agrees");

        await site.AdminAsync("limit", "maria", "50");
        (await claim.AcceptAsync(default)).CreditLimit.ToString().Should().Be("50.00");
        File.Exists(site.InvitationFile("maria")).Should().BeFalse();
        (await Club.ClaimAsync(invitation, home)).Should().BeNull();
        await late.Awaiting(other => other.AcceptAsync(default)).Should().ThrowAsync<CliException>()
            .WithMessage("*already been claimed*");
        await FluentActions.Awaiting(() => Club.ClaimAsync(invitation, site.PathOf("elsewhere")))
            .Should().ThrowAsync<CliException>().WithMessage("*already been claimed*");
        Directory.Exists(ClientFolder.PathOf(site.PathOf("elsewhere"), "maria")).Should().BeFalse();

        await using ClientHost maria = await Club.JoinAsync("maria", home);
        await SmallNetwork.PayAsync(maria, 3, 1_00);
        (await site.BalancesAsync()).Should().Be("club 500.00, maria -13.50, bob 21.00");
        (await site.ManagedAsync()).Should().Equal("club", "bob");
        await site.StopBankAsync();
        (await Club.ClaimAsync(invitation, home)).Should().BeNull("resuming needs neither the bank nor the folder");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_interrupted_claim_is_finished_with_the_key_that_it_stored(bool hasReachedBank)
    {
        await using Site site = await Site.StartAsync();
        await site.ImportAsync();
        PersonalInvitation invitation = site.InvitationOf("maria");
        using KeyPair temporary = invitation.CreateKeys();
        PublicKey own;
        using (ClientFolder folder = ClientFolder.Open(site.Data, "maria", invitation.Bank.ToString()))
        {
            own = folder.Keys.PublicKey;
        }

        if (hasReachedBank)
        {
            await KeyRotation.SendAsync(
                invitation.Bank, KeyRotation.Sign(site.Bank.Service.LedgerId, 2, temporary, own), default);
        }

        (await Club.ClaimAsync(invitation, site.Data) is null).Should().Be(hasReachedBank);

        site.Bank.Service.FindKey(2).Should().Be(own);
        ClientFolder.FindIdentity(ClientFolder.PathOf(site.Data, "maria"))!.Id.Should().Be(2);
    }

    [Theory]
    [InlineData("treasurer")]
    [InlineData("home")]
    public async Task The_treasurer_can_act_for_a_member_until_the_claim(string claimedAt)
    {
        await using Site site = await Site.StartAsync();
        await site.ImportAsync();
        (PersonalInvitation invitation, string office) = (site.InvitationOf("bob"), site.PathOf("treasurer"));

        await Club.ManageAsync(invitation, office);
        ClientHost managed = await Club.JoinAsync("bob", office);
        await Club.ManageAsync(invitation, office);
        await SmallNetwork.PayAsync(managed, 1, 5_00);
        await Site.QuitAsync(managed);
        (await site.ManagedAsync()).Should().Contain("bob");

        (await Club.ClaimAsync(invitation, site.PathOf(claimedAt)))!.Balance.ToString().Should().Be("15.00");

        await FluentActions.Awaiting(() => Club.ManageAsync(invitation, office)).Should().ThrowAsync<CliException>();
        using KeyPair temporary = invitation.CreateKeys();
        Directory.GetFiles(ClientFolder.PathOf(site.PathOf(claimedAt), "bob")).Select(File.ReadAllText)
            .Should().NotContain(text => text.Contains(temporary.ExportPem()) || text.Contains("#claim"));
        await Site.QuitAsync(await Club.JoinAsync("bob", site.PathOf(claimedAt)));
    }

    [Fact]
    public async Task After_a_claim_the_temporary_key_neither_joins_nor_replaces_the_key()
    {
        await using Site site = await Site.StartAsync();
        await site.ImportAsync();
        (PersonalInvitation invitation, string office) = (site.InvitationOf("bob"), site.PathOf("treasurer"));
        await Club.ManageAsync(invitation, office);
        await Site.QuitAsync(await Club.JoinAsync("bob", office));

        await Club.ClaimAsync(invitation, site.PathOf("home"));

        (await Site.EndOfAsync(await Club.StartAsync("bob", office)))
            .Should().Be(new ClientEvent.JoinRefused(JoinRefusal.InvalidKey));
        (await FluentActions.Awaiting(() => KeyReplacement.RunAsync(office, "bob", null, default))
            .Should().ThrowAsync<ApiException>()).Which.Type.Should().Be(ProblemTypes.BadSignature);
    }

    [Fact]
    public async Task An_invitation_touches_neither_another_bank_nor_the_folder_of_another_account()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await using Site other = await Site.StartAsync(options => options.Tls = false);
        await Site.QuitAsync(await other.MemberAsync("maria"));
        await site.ImportAsync();
        using AccountClaim misdirected = new(site.InvitationOf("maria"), site.Data, other.Bank.Address);

        await misdirected.Awaiting(claim => claim.InspectAsync(default))
            .Should().ThrowAsync<CliException>().WithMessage("*not the one that wrote this invitation*");
        await FluentActions.Awaiting(() => Club.ClaimAsync(site.InvitationOf("maria"), other.Data))
            .Should().ThrowAsync<CliException>().WithMessage("*another ledger*--data*");
    }

    // Unclaimed accounts are lost if a later release derives other keys.
    [Fact]
    public void The_derivation_of_a_temporary_key_never_changes()
    {
        using KeyPair bank = KeyPair.FromSecret(SHA256.HashData("blockchain test vector bank"u8));

        string line = PersonalInvitation.Derive(new Uri("https://127.0.0.1:1"), bank, Hash.Empty, "Ann").Reveal();

        Convert.ToHexStringLower(Base64Url.DecodeFromChars(line.Split(':')[^1])[Hash.Size..])
            .Should().Be("fd09201c2b74cd3e84b1f8c24a0804ff40e918d1ae39eddd25a1004dd1dd4ed6");
    }

    [Fact]
    public void A_temporary_key_depends_on_the_bank_the_ledger_and_the_name_and_is_no_address()
    {
        using KeyPair bank = KeyPair.Create(), otherBank = KeyPair.Create();
        Uri address = new("https://127.0.0.1:1");
        string line = PersonalInvitation.Derive(address, bank, Hash.Empty, "Ann").Reveal();

        KeyOf(PersonalInvitation.Parse(line)).Should().Be(Derive(bank, Hash.Empty, "ann"))
            .And.NotBe(Derive(otherBank, Hash.Empty, "ann")).And.NotBe(Derive(bank, default, "ann"))
            .And.NotBe(Derive(bank, Hash.Empty, "anna"));
        FluentActions.Invoking(() => Texts.Url(line)).Should().Throw<FormatException>().WithMessage("*--claim*");
        Enumerable.Range(0, line.Length).Should().AllSatisfy(length =>
            FluentActions.Invoking(() => PersonalInvitation.Parse(line[..length])).Should().Throw<FormatException>());

        PublicKey Derive(KeyPair keys, Hash ledger, string name) =>
            KeyOf(PersonalInvitation.Derive(address, keys, ledger, name));

        static PublicKey KeyOf(PersonalInvitation invitation)
        {
            using KeyPair keys = invitation.CreateKeys();
            return keys.PublicKey;
        }
    }
}
