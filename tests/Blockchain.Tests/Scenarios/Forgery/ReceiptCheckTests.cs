using System.Text.Json.Nodes;
using Blockchain.Bank.Store;
using Blockchain.Cli;
using Blockchain.Cli.Ledgers;
using Blockchain.Client.Receipts;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Audit;
using Blockchain.Tests.Format;
using Blockchain.Tests.Scenarios.Bookkeeping;
using static Blockchain.Tests.Releases.ReleasedLedgerTests;

namespace Blockchain.Tests.Scenarios.Forgery;

public sealed class ReceiptCheckTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly SampleLedger _real = SampleLedger.Create();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_receipt_alone_states_its_outcome_and_claims_only_the_banks_signature()
    {
        SourceResult[] results = [await Verification.AuditAsync(Source(Write(await ReceiptAsync(7))), default)];

        VerificationText.Describe(results, null).Should()
            .Match("*NOT PAID*ABORT*, signed by the bank*alone does not prove*").And.NotContain("payer");
        JsonNode json = JsonNode.Parse(VerificationText.ToJson(results, null))!["sources"]![0]!["receipt"]!;
        $"{json["status"]} {json["reason"]} {json["from"]} {json["to"]} {json["amount"]} {json["inLedger"]}"
            .Should().Be("ABORT INSUFFICIENT_FUNDS 3 1 11.00 false");
    }

    [Theory]
    [InlineData(11, 10, "held")]
    [InlineData(11, 9, "unconfirmed")]
    [InlineData(11, 7, "unconfirmed")]
    [InlineData(8, 7, "too-short")]
    public async Task A_copy_confirms_only_what_counts_in_it(int blocks, int checkpoint, string verdict) =>
        await ExpectAsync(
            await ReceiptAsync(9), new([.. _real.Blocks.Take(blocks)], _real.CheckpointAt(checkpoint)), verdict);

    [Theory]
    [InlineData(8, 8, "contradicted")]
    [InlineData(7, 7, "contradicted")]
    [InlineData(5, 9, "contradicted")]
    [InlineData(5, 6, "contradicted")]
    [InlineData(11, 9, "held")]
    public async Task A_restored_ledger_that_has_continued_contradicts_a_lost_payment(
        int kept, int clock, string verdict)
    {
        Block view = new Block.View(3, new(new Token(clock, 0), 0), 1_000, [], SampleLedger.Public(_real.BankKey));

        await ExpectAsync(await ReceiptAsync(8), new([.. _real.Blocks.Take(kept), view], null), verdict);
    }

    [Fact]
    public async Task An_older_copy_does_not_confirm_a_payment_that_the_bank_lacks()
    {
        string copy = new LedgerFile(_real.Blocks, null).WriteExport(_folder.File("copy"));
        LedgerFolder bank = new(_folder.File("bank"));
        using (SqliteLedgerStore store = SqliteLedgerStore.Open(bank))
        {
            Block[] kept = [.. _real.Blocks.Take(8)];
            store.Append(new LedgerBatch(0, kept, Core.Network.TestNetwork.Replay(kept).Hashes, null));
            store.Close();
        }

        string[] paths = [Write(await ReceiptAsync(9)), copy, bank.Path];
        SourceResult receipt = (await Verification.AuditAllAsync([.. paths.Select(Source)], null, default))[0];

        receipt.Checks.Select(check => check.Verdict).Should().Equal("held", "too-short");
        receipt.IsInLedger.Should().BeFalse();
    }

    [Fact]
    public async Task Another_ledger_contradicts_a_receipt_even_if_it_is_shorter() =>
        await ExpectAsync(await ReceiptAsync(8), new([SampleLedger.Create().Blocks[0]], null), "contradicted");

    [Slow]
    [Theory]
    [InlineData(8, 4)]
    [InlineData(9, 0)]
    public async Task Another_payer_key_is_exposed_by_the_first_block_of_a_request_or_by_the_ledger(int index, int exit)
    {
        using KeyPair key = KeyPair.Create();
        Receipt real = await ReceiptAsync(index);
        string forged = Write(real with
        {
            PayerKey = key.PublicKey,
            Signature = key.Sign(SignedRequest.Digest(real.Ledger, 2, real.Payment.Key.Token, real.Request)),
        });
        string ledger = new LedgerFile(_real.Blocks, null).WriteExport(_folder.File("ledger"));

        (await CommandLine.RunAsync(["verify", forged, Data()])).Should().Be(exit);
        Verifiers.ExpectFromPython(File.ReadAllText(forged), exit, "block");
        (await CommandLine.RunAsync(["verify", forged, ledger])).Should().Be(4);
    }

    [Fact]
    public async Task Every_released_receipt_is_held_by_its_ledger()
    {
        foreach (string receipt in Directory.GetFiles(
            Repository.PathOf("tests", "fixtures", "releases"), "receipt.json", SearchOption.AllDirectories))
        {
            LedgerSource[] sources = [Source(receipt), Source(receipt.Replace("receipt.json", "export.jsonl"))];

            (await Verification.AuditAllAsync(sources, null, default))[0].IsInLedger.Should().BeTrue(receipt);
        }
    }

    private Task<Receipt> ReceiptAsync(int index) => Receipt.MakeAsync(
        new ExportTests.BlockSource(_real.Blocks, _real.CheckpointAt(index)),
        _real.Blocks[index].Movement!.Value.Transfer.Id, default);

    private string Data() => new LedgerFile(_real.Blocks, null).WriteDataFolder(_folder.File("data"));

    private string Write(Receipt receipt)
    {
        File.WriteAllBytes(_folder.File("receipt"), receipt.ToBytes());
        return _folder.File("receipt");
    }

    private async Task ExpectAsync(Receipt receipt, LedgerFile ledger, string verdict)
    {
        string[] paths = [ledger.WriteExport(_folder.File("ledger")), Write(receipt)];

        SourceResult[] results = await Verification.AuditAllAsync([.. paths.Select(Source)], null, default);

        JsonNode json = JsonNode.Parse(VerificationText.ToJson(results, null))!;
        JsonNode shown = json["sources"]![1]!["receipt"]!;
        ($"{shown["ledgers"]![0]!["verdict"]}", (bool)shown["inLedger"]!, (bool)json["holds"]!).Should()
            .Be((verdict, verdict == "held", verdict != "contradicted"));
        VerificationText.Describe(results, null).Contains("receipt: good").Should().Be(verdict == "held");
        (await CommandLine.RunAsync(["verify", .. paths, Data()])).Should()
            .Be(verdict == "contradicted" ? 4 : verdict == "held" && ledger.Checkpoint is not null ? 0 : 1);
    }
}
