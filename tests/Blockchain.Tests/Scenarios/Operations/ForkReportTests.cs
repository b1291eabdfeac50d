using Blockchain.Bank.Contracts;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Scenarios.Operations;

[Slow]
public sealed class ForkReportTests
{
    [Fact]
    public async Task A_lost_account_reports_a_long_branch_without_an_invitation()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("bob"));
        await site.BackupAsync();
        ClientHost carol = await site.MemberAsync("carol");
        await carol.Service.SubmitAsync(1, new Money(1), new string('x', 70), count: 5_100);
        await SmallNetwork.UntilAsync(carol, process => process.Pending.Count == 0);
        await Site.CheckpointedAsync(carol);
        await Site.QuitAsync(carol);
        await site.LoseBankAsync();
        await AlarmTests.ContinueFromBackupAsync(site, "dave", payee: 1);

        using ClientFolder folder = ClientFolder.Open(site.Data, "carol", WithoutInvitation(site).ToString());
        await ForkReporter.SendAsync(folder, folder.Mark?.Checkpoint, null, default);

        ForkSidesDto sides = (await AlarmTests.ResolveAsync(site)).Sides!;
        (sides.OnlyClient.Length, sides.Omitted).Should().Be((5_000, 101));
        sides.OnlyClient[1].Text.Should().Contain("carol pays bob");
        sides.OnlyBank[1].Text.Should().Contain("dave pays bob");
    }

    [Fact]
    public async Task Only_blocks_that_lead_to_the_banks_checkpoint_count()
    {
        await using Site site = await RestoreTests.LoseATransferAsync();
        await AlarmTests.ContinueFromBackupAsync(site, "bob", payee: 2);
        using ClientFolder alice = ClientFolder.Open(site.Data, "alice", null);
        using IForkApi bank = Rest.Connect<IForkApi>(WithoutInvitation(site), ForkJson.Default);
        IReadOnlyList<Block> blocks = alice.Chain.Read(1, (int)alice.Mark!.Checkpoint!.Index);
        ForkPage page = Query(alice, 1) with { Blocks = BlockStream.Write(blocks) };
        (ForkPage Page, int Status)[] invalid =
        [
            (page with { Checkpoint = page.Checkpoint with { Index = 1 } }, 403),
            (page with { Blocks = BlockStream.Write([.. blocks.Reverse()]) }, 400),
            (page with { Blocks = page.Blocks[..^1] }, 400), (page with { Uncovered = [1] }, 400),
            (page with { From = 0 }, 400), (page with { Previous = "" }, 400), (page with { Name = "a\nb" }, 400),
        ];

        foreach ((ForkPage each, int status) in invalid)
        {
            (await Assert.ThrowsAsync<ApiException>(() => bank.ReportAsync(each, default))).Status.Should().Be(status);
        }

        site.Bank.Service.Policy.Fork.Should().BeNull();
        await bank.ReportAsync(page with { Uncovered = BlockStream.Write([.. blocks.OfType<Block.Open>()]) }, default);
        ForkSidesDto sides = (await AlarmTests.ResolveAsync(site)).Sides!;
        (sides.OnlyClient.Length, sides.Unconfirmed.Length).Should().Be((1, 2));
    }

    [Fact]
    public async Task A_leaked_key_that_signs_a_reported_hash_for_another_index_does_not_crash_the_bank()
    {
        await using Site site = await RestoreTests.LoseATransferAsync();
        await AlarmTests.ContinueFromBackupAsync(site, "bob", payee: 2);
        using ClientFolder alice = ClientFolder.Open(site.Data, "alice", null);
        using IForkApi bank = Rest.Connect<IForkApi>(WithoutInvitation(site), ForkJson.Default);
        Checkpoint real = alice.Mark!.Checkpoint!;
        ForkPage page = Query(alice, 1) with { Blocks = BlockStream.Write(alice.Chain.Read(1, (int)real.Index)) };
        await bank.ReportAsync(page, default);
        CheckpointDto moved = WireConvert.ToDto(site.Bank.Service.Sign(real.Index + 7, real.Hash));

        ForkPageAnswer answer = await bank.ReportAsync(page with { Checkpoint = moved }, default);

        answer.Next.Should().Be(moved.Index);
        (await AlarmTests.ResolveAsync(site)).Sides!.OnlyClient.Should().ContainSingle();
    }

    [Fact]
    public async Task A_client_that_is_ahead_or_behind_is_asked_for_no_blocks()
    {
        await using Site site = await RestoreTests.LoseATransferAsync();
        long length = (await site.RestoreAsync()).Blocks!.Value;
        await site.StartBankAsync();
        using ClientFolder alice = ClientFolder.Open(site.Data, "alice", null);
        using IForkApi bank = Rest.Connect<IForkApi>(WithoutInvitation(site), ForkJson.Default);
        CheckpointDto early = WireConvert.ToDto(site.Bank.Service.Sign(1, alice.Ledger.HashAt(1)))!;

        (await bank.ReportAsync(Query(alice, 2) with { Checkpoint = early }, default)).Next.Should().BeNull();
        (await bank.ReportAsync(Query(alice, alice.Chain.Count), default)).Length.Should().Be(length);
        (await bank.ReportAsync(Query(alice, length), default)).Next.Should().BeNull();
    }

    private static ForkPage Query(ClientFolder client, long from) => new(
        "alice", WireConvert.ToDto(client.Mark!.Checkpoint)!, from, client.Ledger.HashAt(from - 1).ToString(), [], []);

    private static Uri WithoutInvitation(Site site) =>
        Pin.To(new Uri(site.Invitation!.GetLeftPart(UriPartial.Path)), site.Bank.Service.BankKey);
}
