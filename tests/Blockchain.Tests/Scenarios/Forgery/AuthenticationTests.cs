using System.Text.Json.Nodes;
using Blockchain.Bank.Store;
using Blockchain.Cli;
using Blockchain.Cli.Ledgers;
using Blockchain.Cli.Operations;
using Blockchain.Cli.Verbs;
using Blockchain.Client.Receipts;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Audit;
using Blockchain.Tests.Format;
using Blockchain.Tests.Releases;
using Blockchain.Tests.Scenarios.Bookkeeping;
using static Blockchain.Tests.Releases.ReleasedLedgerTests;

namespace Blockchain.Tests.Scenarios.Forgery;

/// <summary>A ledger of 11 blocks and 30.00 from 1970, to which someone has added an account in 2020.</summary>
public sealed class AuthenticationTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly SampleLedger _real = SampleLedger.Create();
    private readonly LedgerFile _forged;
    private readonly string _key;

    public AuthenticationTests()
    {
        Block open = new Block.Open(
            2, new BlockKey(new Token(9, 0), 0), Author.StartMs, 4, "extra", new Money(1_000_000_00),
            SampleLedger.Public(SampleLedger.NewKey()));
        _forged = new LedgerFile([.. _real.Blocks, open], _real.CheckpointAt(10));
        _key = BankKeyHash.Of(SampleLedger.Public(_real.BankKey));
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Blocks_after_the_checkpoint_of_an_export_are_listed_and_not_counted(bool withKey)
    {
        SourceResult result = await VerifyAsync(Export(_forged), withKey ? _key : null);

        string[] lines = VerificationText.Describe([result], null).Split(Environment.NewLine);
        lines[0].Should().Match("*: good: 11 blocks, * 30.00 in all, *; block 11 is unconfirmed and not counted");
        lines[1].Should().Match("  unconfirmed: block 11  OPEN * extra, 1000000.00");
        lines[2].Should().StartWith("  last block dated 1970-");
        JsonNode json = JsonNode.Parse(VerificationText.ToJson([result], null))!["sources"]![0]!;
        $"{json["total"]} {json["authenticated"]} {json["unconfirmed"]} {json["unconfirmedBlocks"]![0]!["index"]}"
            .Should().Be("30.00 true 1 11");
    }

    [Fact]
    public async Task Unconfirmed_blocks_neither_open_an_account_nor_make_a_period_final()
    {
        string export = Export(_forged);

        JsonNode report = await ReportAsync(export, "--to", "1970", $"--bank-key={_key}");

        $"{report["closingBalance"]} {report["final"]}".Should().Be("30.00 false");
        $"{report["note"]}".Should().Match("not final: * 1970-*; block 11 is unconfirmed and not counted");
        (await CommandLine.RunAsync(["statement", "extra", export, $"--bank-key={_key}"])).Should().Be(1);
    }

    [Theory]
    [InlineData(7, false)]
    [InlineData(10, true)]
    public async Task Another_source_confirms_unconfirmed_blocks_only_with_its_checkpoint(int signed, bool confirms)
    {
        SourceResult[] results =
        [
            await VerifyAsync(Export(new LedgerFile(_real.Blocks, _real.CheckpointAt(7))), null),
            await VerifyAsync(Bank(new LedgerFile(_real.Blocks, _real.CheckpointAt(signed))), null),
        ];

        VerificationText.Describe(results, null).Contains("confirms the remaining blocks").Should().Be(confirms);
    }

    [Fact]
    public async Task A_copy_without_a_checkpoint_is_unsigned_and_is_refused_with_the_banks_key()
    {
        string export = Export(WithView() with { Checkpoint = null });

        VerificationText.Describe([await VerifyAsync(export, null)], null).Should().Match("*13 blocks*, unsigned *");
        (await CommandLine.RunAsync(["report", export, "--output", _folder.File("report")])).Should().Be(1);
        File.ReadAllText(_folder.File("report")).Should().Contain("unsigned");
        foreach (string[] command in (string[][])[["verify"], ["report"], ["statement", "client-1"]])
        {
            (await CommandLine.RunAsync([.. command, export, "--bank-key", _key])).Should().Be(4, command[0]);
        }
    }

    [Fact]
    public async Task A_folder_with_its_own_key_counts_whole_unless_the_banks_key_is_given()
    {
        string bank = Bank(WithView());
        (await VerifyAsync(bank, null)).Report!.Count.Should().Be(11);
        File.WriteAllText(new LedgerFolder(bank).Key, _real.BankKey.ExportPkcs8PrivateKeyPem());

        foreach (string folder in (string[])[WithView().WriteClientFolder(_folder.File("client")), bank])
        {
            (await VerifyAsync(folder, null)).Report!.Count.Should().Be(13);
            (await VerifyAsync(folder, _key)).Report!.Count.Should().Be(11);
            $"{(await ReportAsync(folder))["closingBalance"]}".Should().Be("1000030.00");
            $"{(await ReportAsync(folder, "--bank-key", _key))["closingBalance"]}".Should().Be("30.00");
        }
    }

    [Fact]
    public async Task The_start_of_a_request_in_a_clients_folder_does_not_make_a_period_final()
    {
        SampleBooks books = new();
        Checkpoint signed = books.Checkpoint;
        books.Bank.UnixMs = Author.StartMs;
        books.Pay(books.Plain(1, 2, 1), books.Plain(1, 2, 1));
        string folder = new LedgerFile(books.Blocks[..^1], signed).WriteClientFolder(_folder.File("client"));

        JsonNode report = await ReportAsync(folder, "--to", "1970", "--bank-key", BankKeyHash.Of(books.State.BankKey));

        ((bool)report["final"]!).Should().BeFalse();
    }

    [Theory]
    [InlineData(7, 8)]
    [InlineData(8, 8)]
    [InlineData(9, 8)]
    [InlineData(10, 11)]
    public async Task A_request_counts_only_if_the_checkpoint_covers_all_of_it(int checkpoint, int counted)
    {
        string export = Export(new LedgerFile(_real.Blocks, _real.CheckpointAt(checkpoint)));

        (await VerifyAsync(export, _key)).Report!.Count.Should().Be(counted);
    }

    [Fact]
    public async Task An_unconfirmed_transfer_hides_nothing_from_diff()
    {
        Block[] start = [.. _real.Blocks];
        Block.Payment paid = _real.Request(new Token(20, 1), (2, 1_00, Outcome.Success))[0];
        string real = new LedgerFile(_real.Blocks, _real.CheckpointAt(11)).WriteExport(_folder.File("real"));
        string forged = Export(_forged with { Blocks = [.. start, _forged.Blocks[^1], paid] });

        LedgerDifference difference = await LedgerDiff.RunAsync(Source(forged), Source(real), null, default);

        difference.Sources.Select(side => (side.Only.Length, side.Unconfirmed.Length, side.Note)).Should()
            .Equal((0, 2, "blocks 11 to 12 are unconfirmed and not counted"), (1, 0, null));
    }

    [Fact]
    public async Task Diff_believes_a_members_folder_only_as_far_as_the_bank_has_signed_it()
    {
        string real = Export(_forged with { Blocks = _real.Blocks });
        foreach (Checkpoint? checkpoint in (Checkpoint?[])[_forged.Checkpoint, null])
        {
            string folder = (WithView() with { Checkpoint = checkpoint }).WriteClientFolder(_folder.File("client"));

            LedgerSide side = (await LedgerDiff.RunAsync(Source(folder), Source(real), null, default)).Sources[0];

            side.Only.Select(entry => (entry.Block.Name, entry.Unconfirmed)).Should().Equal(("extra", true));
            string.Join('|', DiffVerb.Describe(side)).Should().Match("only in*|  nothing|unconfirmed in*extra*");
            (await CommandLine.RunAsync(["diff", folder, real, "--bank-key", _key])).Should()
                .Be(checkpoint is null ? 4 : 0);
        }
    }

    [Fact]
    public async Task Diff_lists_an_honest_clients_latest_transfer_under_only_unless_the_bank_key_is_given()
    {
        string before = new LedgerFile([.. _real.Blocks], _real.CheckpointAt(10)).WriteExport(_folder.File("real"));
        _real.Request(new Token(20, 1), (2, 1_00, Outcome.Success));
        string folder = new LedgerFile(_real.Blocks, _real.CheckpointAt(10)).WriteClientFolder(_folder.File("client"));

        LedgerSide plain = (await LedgerDiff.RunAsync(Source(folder), Source(before), null, default)).Sources[0];
        LedgerSide strict = (await LedgerDiff.RunAsync(Source(folder), Source(before), _key, default)).Sources[0];

        (plain.Only.Length, plain.Unconfirmed.Length).Should().Be((1, 0));
        (strict.Only.Length, strict.Unconfirmed.Length).Should().Be((0, 1));
        LedgerSide shared = LedgerDiff.Except(plain, other: plain);
        (shared.Only.Length, shared.Unconfirmed.Length).Should().Be((0, 1), "it stays visible if both sides have it");
    }

    [Fact]
    public async Task A_backup_that_ends_inside_a_view_change_is_refused() =>
        (await BackupSource.AuditBankAsync(new LedgerFolder(Bank(_forged)), new(), default)).Fault.Should()
            .BeEquivalentTo(new { Index = 11, Explanation = "the last view change is incomplete" });

    [Fact]
    public async Task An_export_does_not_seem_longer_than_the_bank_for_its_unconfirmed_blocks()
    {
        SourceResult[] results =
            [await VerifyAsync(Export(_forged), null), await VerifyAsync(Bank(new(_real.Blocks, null)), null)];

        VerificationText.Describe(results, Verification.FindParting(results)).Should()
            .Contain("Both are equal: 11 blocks.");
    }

    [Fact]
    public async Task No_receipt_is_written_under_a_checkpoint_that_does_not_fit()
    {
        Checkpoint invented = _real.CheckpointAt(10) with { Signature = _real.CheckpointAt(9).Signature };
        string export = Export(new LedgerFile(_real.Blocks, invented));

        await FluentActions.Awaiting(
                () => Receipt.MakeAsync(Source(export), _real.Blocks[5].Movement!.Value.Transfer.Id, default))
            .Should().ThrowAsync<IntegrityException>();
    }

    [Fact]
    public async Task Only_a_ledger_shows_who_signed_a_receipt()
    {
        SampleBooks books = SampleBooks.InFormat4();
        OperatorOrder.Deposit deposit = books.Deposit(3, 10_00);
        books.Order(deposit);
        (Transfer Transfer, string Signer)[] cases =
        [
            (books.Plain(3, 1, 1), "the payer"),
            (books.Set(3, new Setting.Allow(1, new Money(1))), "client 3"),
            (books.Collection(3, 1, 1), "the collector (client 1)"),
            (books.Correction(deposit.Id, 3, 3, 1_00), "client 3"),
            (books.Correction(deposit.Id, 3, 2, 1_00), "client 2"),
            (books.Set(3, new Setting.Guardians(1, [2])), "client 3"),
            (books.Set(2, new Setting.ApproveCorrection(3, deposit.Id, new Money(8_00))), "client 2"),
            (books.Correction(deposit.Id, 3, 2, 1_00), "a guardian (client 2)"),
        ];
        foreach ((Transfer transfer, string signer) in cases)
        {
            books.Pay(transfer);
            ExportTests.BlockSource source = new(books.Blocks, books.Checkpoint);
            File.WriteAllBytes(_folder.File("r"), (await Receipt.MakeAsync(source, transfer.Id, default)).ToBytes());

            SourceResult[] results = await Verification.AuditAllAsync(
                [Source(_folder.File("r")), Source(Export(new(books.Blocks, books.Checkpoint)))], null, default);

            results[0].Finding.Should().EndWith("signed by the bank");
            results[0].Checks.Single().Explanation.Should().EndWith($"signed by {signer} and by the bank");
        }
    }

    [Fact]
    public async Task Exporting_a_truncated_file_does_not_drop_the_checkpoint_that_exposes_it()
    {
        string truncated = Export(new LedgerFile([.. _real.Blocks.Take(3)], _real.CheckpointAt(10)));

        (await CommandLine.RunAsync(["export", truncated, "--output", _folder.File("again")])).Should().Be(4);
    }

    [Fact]
    public void The_banks_key_can_be_given_as_a_personal_invitation()
    {
        using KeyPair bank = KeyPair.Create();
        string invitation = PersonalInvitation.Derive(new Uri("https://127.0.0.1:8000"), bank, default, "ann").Reveal();

        BankKeyHash.Parse(invitation).Should().Be(BankKeyHash.Of(bank.PublicKey));
    }

    [Theory]
    [InlineData(0x00)]
    [InlineData(0xff)]
    public void The_banks_key_can_be_given_as_an_invitation(byte secret)
    {
        Uri invitation = new Uri("https://127.0.0.1").To(
            SampleLedger.Public(_real.BankKey), Enumerable.Repeat(secret, Pin.RightBytes).ToArray());

        BankKeyHash.Parse(invitation.ToString()).Should().Be(_key).And.Be(BankKeyHash.Parse(_key));
    }

    [Theory]
    [MemberData(nameof(Release.Versions), MemberType = typeof(Release))]
    public async Task A_released_export_counts_whole_and_only_a_signed_one_passes_with_the_banks_key(string version)
    {
        Release release = new(version);

        SourceResult result = await VerifyAsync(release.PathOf("export.jsonl"), null);
        SourceResult pinned = await VerifyAsync(release.PathOf("export.jsonl"), result.BankKey);

        result.Report!.Count.Should().Be((long)release.Expected("export.jsonl")["blocks"]!);
        (pinned.Report!.Holds, pinned.Report.Count).Should().Be((release != Release.First, result.Report.Count));
    }

    [Theory]
    [InlineData(true, 10)]
    [InlineData(false, 7)]
    public async Task The_export_of_a_killed_bank_is_signed_to_its_end_if_its_key_is_there(bool hasKey, int signed)
    {
        string bank = Bank(new LedgerFile(_real.Blocks, _real.CheckpointAt(7)));
        if (hasKey)
        {
            File.WriteAllText(new LedgerFolder(bank).Key, _real.BankKey.ExportPkcs8PrivateKeyPem());
        }

        (await CommandLine.RunAsync(["export", bank, "--output", _folder.File("out")])).Should().Be(0);

        (await VerifyAsync(_folder.File("out"), _key)).Report!.Count.Should().Be(signed + 1);
    }

    [Fact]
    public async Task A_receipt_from_a_killed_banks_folder_is_signed_with_the_key_beside_it()
    {
        string bank = Bank(new LedgerFile(_real.Blocks, _real.CheckpointAt(7)));
        File.WriteAllText(new LedgerFolder(bank).Key, _real.BankKey.ExportPkcs8PrivateKeyPem());

        Receipt receipt = await Receipt.MakeAsync(Source(bank), ((Block.Payment)_real.Blocks[8]).Transfer.Id, default);

        (receipt.Index, receipt.Checkpoint.Index).Should().Be((8, 10));
    }

    [Fact]
    public async Task Export_does_not_sign_an_invalid_ledger()
    {
        Block.Payment stolen = _real.Signed(2, new Token(9, 1), (2, 1_00, Outcome.Success))[0];
        Block unsigned = new Block.Payment(2, stolen.Key, stolen.Transfer, stolen.Outcome, new(1, default));
        string bank = Bank(_forged with { Blocks = [.. _real.Blocks, unsigned] });
        File.WriteAllText(new LedgerFolder(bank).Key, _real.BankKey.ExportPkcs8PrivateKeyPem());

        await CommandLine.RunAsync(["export", bank, "--output", _folder.File("out")]);

        ((int)JsonNode.Parse(File.ReadLines(_folder.File("out")).Last())!["checkpoint"]!["index"]!).Should().Be(10);
    }

    private static Task<SourceResult> VerifyAsync(string path, string? key) =>
        Verification.AuditAsync(Source(path), key, default);

    private LedgerFile WithView()
    {
        BlockKey place = new(new Token(9, 0), 1);
        Block view = new Block.View(3, place, Author.StartMs, [], SampleLedger.Public(_real.BankKey));
        return _forged with { Blocks = [.. _forged.Blocks, view] };
    }

    private string Export(LedgerFile file) => file.WriteExport(_folder.File("export"));

    private string Bank(LedgerFile file)
    {
        LedgerFolder folder = new(Directory.CreateDirectory(_folder.File("bank")).FullName);
        using SqliteLedgerStore store = SqliteLedgerStore.Open(folder);
        Hash[] hashes = LedgerFile.HashesOf(file.Blocks);
        store.Append(new LedgerBatch(0, file.Blocks, hashes, file.Checkpoint));
        store.Close();
        return folder.Path;
    }

    private async Task<JsonNode> ReportAsync(string source, params string[] options)
    {
        string path = _folder.File("report");
        (await CommandLine.RunAsync(["report", source, "--format", "json", "--output", path, .. options]))
            .Should().Be(0);
        return JsonNode.Parse(File.ReadAllText(path))!;
    }
}
