using Blockchain.Client.AccountPage;
using Blockchain.Client.Backup;
using Blockchain.Client.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Tests.Client.AccountPage;

public sealed class DeviceLinkTests
{
    [Fact]
    public async Task A_link_names_its_account_until_the_key_is_replaced()
    {
        await using Household home = await Household.StartAsync();
        await home.VisitAsync(home.Phone);
        object link = new { text = $"https://bank.test/#/device/{home.Text}", invitation = $"{home.Site.Invitation}" };

        (await home.Phone.CallAsync("POST /page/device", link)).Should().Be(new TextAnswer("maria"));
        await home.ReplaceKeyAsync(home.Phone);

        $"{(await home.Phone.SendAsync("POST /page/device", link)).Body}".Should().Contain("no such account");
    }

    [Fact]
    public async Task A_key_under_another_members_name_is_not_offered_and_displaces_no_key()
    {
        await using Household home = await Household.StartAsync();
        string key = (await home.VisitAsync(home.Phone)).Running!.PublicKey!;
        string omar = ClientFolder.PathOf(home.Site.Data, "omar");
        using KeyPair keys = ClientFolder.ReadKeysOf(omar);
        string text = RecoveryText.Of(ClientFolder.FindIdentity(omar)! with { Name = "maria" }, keys).Reveal();
        object forged = new { text, invitation = $"{home.Site.Invitation}" };

        ApiResponse offered = await home.Phone.SendAsync("POST /page/device", forged);
        ApiResponse restored = await home.Phone.SendAsync("POST /page/restore-text", forged);

        $"{offered.Body}".Should().Contain("no such account");
        $"{restored.Body}".Should().Contain("for another account than maria");
        (await home.Phone.RestAsync()).Running!.PublicKey.Should().Be(key);
    }
}
