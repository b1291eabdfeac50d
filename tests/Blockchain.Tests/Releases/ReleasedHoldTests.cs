using Blockchain.Client.Hosting;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Releases;

/// <summary>A client whose account page of 0.11.0 set a payment aside, because another device had paid.</summary>
public sealed class ReleasedHoldTests
{
    private static readonly Release Release = new("0.11.0");

    [Fact]
    public async Task A_held_payment_stays_held_and_only_the_unforgiven_collection_is_owed()
    {
        await using Site site = new();
        Release.Unpack("tab.tar.gz", site.Data);
        await ReleasedLedgerTests.ShouldMatchAsync(site.Folder.Path, Release.Expected("tab.tar.gz"));
        await site.StartBankAsync();
        ClientHost dora = await site.MemberAsync("dora");

        await SmallNetwork.PayAsync(dora, 1, 1_00);

        (await dora.ScriptAsync("queue")).Should().Contain("dora pays alice 3.09: HELD");
        (await dora.ScriptAsync("owed")).Should().Contain("dora-unpaid").And.NotContain("dora-forgiven");
        (await site.BalancesAsync()).Should().Be("alice 11.30, dora 8.80, omar 11.50, tara 8.40");
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData("collect --owed", 1)]
    public async Task What_was_forgiven_in_the_folder_is_recorded_in_the_chain(string command, int exit)
    {
        await using Site site = new();
        Release.Unpack("tab.tar.gz", site.Data);
        await site.StartBankAsync();
        ClientHost dora = await site.MemberAsync("dora");

        await dora.ScriptAsync(command, exit);

        await SmallNetwork.UntilAsync(dora, own => own.Ledger.FindPaid(own.Id, "dora-forgiven") is not null);
        (await dora.Session.ReadAsync(own => own.Ledger.FindPaid(own.Id, "dora-forgiven")!.Operation))
            .Should().Be("FORGIVE");
        (await site.Bank.Service.ReadAsync(bank => OwedRow.All(bank.Ledger, _ => true), default))
            .Select(row => row.Key).Should().Contain("dora-unpaid").And.NotContain("dora-forgiven");
    }
}
