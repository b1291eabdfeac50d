using Blockchain.Client.Hosting;
using Blockchain.Client.Prompt;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Text;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Releases;

/// <summary>A ledger has the newest format from its first block, or from the bank's first write to it.</summary>
public sealed class LedgerUpgradeTests
{
    [Fact]
    public async Task A_new_ledger_begins_in_the_newest_format()
    {
        await using Site site = await Site.StartAsync();

        (await site.Bank.Service.ReadAsync(bank => bank.Ledger.FirstFormat, default)).Should().Be(Block.NewestFormat);
    }

    [Theory]
    [InlineData("member")]
    [InlineData("deposit")]
    [InlineData("upgrade")]
    public async Task An_older_ledger_is_upgraded_by_the_first_write_and_not_before(string write)
    {
        await using Site site = new();
        new Release("0.3.1").Unpack("clean.tar.gz", site.Data);
        await site.StartBankAsync();
        (await site.StatusAsync()).Format.Should().Be(2);

        await (write switch
        {
            "member" => site.MemberAsync("dave"),
            "deposit" => site.AdminAsync("deposit", "alice", "1", "--date", "2026-05-20"),
            _ => (Task)site.AdminAsync("upgrade"),
        });

        (await site.StatusAsync()).Format.Should().Be(Block.NewestFormat);
    }

    [Fact]
    public async Task A_follower_at_a_prompt_withdraws_from_an_older_ledger_whose_bank_is_idle()
    {
        await using Site site = new();
        new Release("0.3.1").Unpack("clean.tar.gz", site.Data);
        await site.StartBankAsync();
        ClientHost alice = await site.ClientAsync("alice", follows: true);
        await SmallNetwork.UntilAsync(alice, process => process.Phase == ClientPhase.Following);
        (await site.StatusAsync()).Format.Should().Be(2);

        // Unlike a script, a prompt does not first join the lock group.
        Reply reply = await new CommandRunner(alice.Session, TimeProvider.System)
            .RunAsync(CommandParser.Parse("withdraw 0.01")[0].Command!, default);

        reply.Exit.Should().Be(0, string.Join('\n', reply.Lines));
    }
}
