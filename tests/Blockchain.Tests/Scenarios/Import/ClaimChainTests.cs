using Blockchain.Client;
using Blockchain.Client.Files;
using Blockchain.Core.Audit;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Import;

public sealed class ClaimChainTests
{
    [Fact]
    public async Task A_claim_leaves_the_verified_chain_and_its_checkpoint_to_the_client()
    {
        await using Site site = await Site.StartAsync();
        await site.ImportAsync();

        await Club.ClaimAsync(site.InvitationOf("maria"), site.PathOf("home"));

        string folder = ClientFolder.PathOf(site.PathOf("home"), "maria");
        AuditReport report = ChainAudit.Run(folder, long.MaxValue, out _, default);
        report.Fault.Should().BeNull();
        report.Count.Should().Be(await site.Bank.Service.ReadAsync(bank => bank.Ledger.Count, default));
        CheckpointFile.Read(ClientFolder.MarkPath(folder))!.Checkpoint!.Index.Should().Be(report.Count - 1);
    }

    [Slow]
    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    public async Task A_chain_that_the_bank_has_lost_since_the_inspection_is_read_again(int newBlocks)
    {
        await using Site site = await Site.StartAsync();
        await site.ImportAsync();
        PersonalInvitation invitation = site.InvitationOf("maria");
        await site.BackupAsync();
        await site.AdminAsync("limit", "maria", "50");
        using AccountClaim first = new(invitation, site.PathOf("home"));
        await first.InspectAsync(default);
        await site.LoseBankAsync();
        site.RestoreByCopying();
        await site.StartBankAsync();
        for (int i = 1; i <= newBlocks; i++)
        {
            await site.AdminAsync("limit", "bob", $"{i}");
        }

        using AccountClaim second = new(invitation, site.PathOf("home"), site.Bank.Address, first.Chain);

        $"{(await second.InspectAsync(default))!.CreditLimit}".Should().Be("100.00");
    }
}
