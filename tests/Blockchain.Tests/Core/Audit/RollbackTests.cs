using Blockchain.Cli;
using Blockchain.Cli.Ledgers;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Scenarios.Import;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Core.Audit;

public sealed class RollbackTests
{
    [Slow]
    [Fact]
    public async Task A_bank_that_is_shorter_than_a_signed_copy_is_asked_again()
    {
        await using Site site = await Site.StartAsync();
        string address = $"{site.Invitation}";
        using UrlSource bank = new("bank", site.Invitation!);
        await site.ImportAsync("name\nann\n");
        await site.BackupAsync();
        SourceResult early = await Verification.AuditAsync(bank, default);
        string txid = ((BookingDto)(await site.AdminAsync("deposit", "ann", "5")).Json).Txid!;
        SourceResult kept = await Verification.AuditAsync(bank, default);
        await RunAsync("export", address, "--output", site.PathOf("kept"));
        await RunAsync("receipt", txid, address, "--output", site.PathOf("receipt"));
        (await AskAgainAsync()).Should().BeNull("it has only grown");

        await site.LoseBankAsync();
        site.RestoreByCopying();
        await site.StartBankAsync();
        (await AskAgainAsync()).Should().Contain($"lacks blocks {early.Length} to {kept.Length - 1}");
        (await RunAsync("verify", address, site.PathOf("kept"))).Should().Be(4);
        (await RunAsync("verify", site.PathOf("kept"), address)).Should().Be(4);
        (await RunAsync("verify", site.PathOf("kept"), site.PathOf("backup"))).Should().Be(0);
        (await RunAsync("verify", site.PathOf("receipt"), address)).Should().Be(1);

        await site.AdminAsync("deposit", "ann", "6");
        (await AskAgainAsync()).Should().Contain("two histories");

        Task<int> RunAsync(params string[] words) => CommandLine.RunAsync([.. words, "--data", site.Data]);

        async Task<string?> AskAgainAsync() =>
            (await SignedHistory.CheckBankAsync(bank, early, [early, kept], default)).Report!.Fault?.Explanation;
    }
}
