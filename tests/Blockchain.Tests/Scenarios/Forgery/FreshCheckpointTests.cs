using Blockchain.Cli;
using Blockchain.Cli.Ledgers;
using Blockchain.Client.Hosting;
using Blockchain.Client.Receipts;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Operations;
using static Blockchain.Tests.Releases.ReleasedLedgerTests;

namespace Blockchain.Tests.Scenarios.Forgery;

/// <summary>The bank signs twice a second, but a copy that is read right after a transfer must count it.</summary>
[Slow]
public sealed class FreshCheckpointTests
{
    [Fact]
    public async Task A_running_bank_and_the_export_of_a_running_client_are_signed_to_the_latest_transfer()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        await network.MemberAsync("alice");
        ClientHost bob = await network.MemberAsync("bob");
        string key = BankKeyHash.Of(network.Bank.Service.BankKey);
        string file = Path.Combine(network.DataDirectory, "export");
        for (int paid = 2; paid <= 4; paid += 2)
        {
            await SmallNetwork.PayAsync(bob, 1, 1);
            (await VerifyAsync($"{network.Bank.Address}", key)).Report!.Transfers.Should().Be(paid - 1);

            await SmallNetwork.PayAsync(bob, 1, 1);
            (await CommandLine.RunAsync(["export", $"{bob.Address}", "--output", file])).Should().Be(0);
            (await VerifyAsync(file, key)).Report!.Transfers.Should().Be(paid);
        }
    }

    [Fact]
    public async Task The_export_of_a_clients_folder_gets_a_checkpoint_from_the_bank_only_for_the_banks_history()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("alice"));
        (string folder, string file) = (site.PathOf("clients/alice"), site.PathOf("export"));
        Block[] blocks =
            await Source(folder).ReadAsync(RawBlocks.Refuse, default).Select(RawBlocks.Decode).ToArrayAsync();
        Block.View last = (Block.View)blocks[^1];
        Block.View other = new(last.Epoch, last.Key, last.UnixMs + 1, last.Members, last.BankKey)
        {
            Format = last.Format,
        };

        (await ExportAsync(blocks))!.Index.Should().Be(blocks.Length - 1);
        (await ExportAsync([.. blocks[..^1], other])).Should().BeNull("this copy has diverged");
        await site.StopBankAsync();
        (await ExportAsync(blocks)).Should().BeNull("the bank cannot be reached");

        async Task<Checkpoint?> ExportAsync(Block[] held)
        {
            new LedgerFile(held, null).WriteClientFolder(folder);
            (await CommandLine.RunAsync(["export", folder, "--output", file])).Should().Be(0);
            SourceResult result = await VerifyAsync(file, null);
            result.Report!.Fault.Should().BeNull();
            return result.Report.Checkpoint;
        }
    }

    [Fact]
    public async Task A_receipt_from_a_clients_folder_gets_a_missing_checkpoint_from_the_bank()
    {
        await using Site site = await Site.StartAsync();
        await site.MemberAsync("alice");
        ClientHost bob = await site.MemberAsync("bob");
        TransferId id = (await SmallNetwork.PayAsync(bob, 1, 1)).Block.Transfer.Id;
        await Site.QuitAsync(bob);
        string folder = site.PathOf("clients/bob");
        File.Delete(Path.Combine(folder, "checkpoint"));

        Receipt receipt = await Receipt.MakeAsync(Source(folder), id, default);

        receipt.Checkpoint.Index.Should().Be(receipt.Index);
    }

    private static Task<SourceResult> VerifyAsync(string source, string? key) =>
        Verification.AuditAsync(Source(source), key, default);
}
