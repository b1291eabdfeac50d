using System.Runtime.Versioning;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Platforms;
using Blockchain.Tests.Scenarios.Import;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Bookkeeping;

/// <summary>What changes with a ledger's first import or deposit, with default options.</summary>
public sealed class RealBooksTests
{
    [Theory]
    [InlineData(true, null, "0.00")]
    [InlineData(false, null, "0.00")]
    [InlineData(false, 10_00, "10.00")]
    [InlineData(true, 3_00, "3.00")]
    public async Task A_new_account_gets_only_a_chosen_opening_balance(bool imports, int? chosen, string balance)
    {
        await using Site site = await Site.StartAsync(
            options => options.ChosenDeposit = chosen is { } minor ? new Money(minor) : null);
        await Site.QuitAsync(await site.MemberAsync("ann"));
        (await site.BalancesAsync()).Should().Be(chosen == 3_00 ? "ann 3.00" : "ann 10.00");

        await (imports ? site.ImportAsync() : (Task)site.AdminAsync("deposit", "ann", "5"));
        await Site.QuitAsync(await site.MemberAsync("first"));
        await site.StopBankAsync();
        await site.StartBankAsync();
        await site.MemberAsync("second");

        (await site.BalancesAsync()).Should().EndWith($"first {balance}, second {balance}");
        (await site.StatusAsync()).Deposit.Should().Be(balance);
    }

    [UnixFact("file modes")]
    [UnsupportedOSPlatform("windows")]
    public async Task Data_folders_are_private_even_if_a_copy_has_opened_one()
    {
        await using Site site = await Site.StartAsync();
        await site.StopBankAsync();
        File.SetUnixFileMode(site.Folder.Path, (UnixFileMode)0b111_101_101);

        await site.StartBankAsync();
        await site.MemberAsync("ann");

        foreach (string folder in (string[])["bank", "bank/invitations", "clients", "clients/ann"])
        {
            File.GetUnixFileMode(site.PathOf(folder)).Should().Be((UnixFileMode)0b111_000_000, folder);
        }
    }
}
