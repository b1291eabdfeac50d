using Blockchain.Bank.Store;
using Blockchain.Cli.Ledgers;
using Blockchain.Client.Files;
using Blockchain.Core;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Client;
using Blockchain.Tests.Format;
using static Blockchain.Tests.Releases.Format1Ledger;
using static Blockchain.Tests.Releases.ReleasedLedgerTests;

namespace Blockchain.Tests.Releases;

public sealed class Format1Tests : IDisposable
{
    private readonly TemporaryFolder _data = new();

    public void Dispose() => _data.Dispose();

    [Fact]
    public async Task Accounts_with_reserved_names_fetch_a_request_that_spans_pages_and_make_transfers()
    {
        await using SmallNetwork network = new();
        Format1Ledger old = new(network.DataDirectory, Limits.RequestTransfers);
        old.WriteBank(old.Blocks.Count);
        old.WriteClient(RequestStart + 100);
        await network.StartBankAsync();

        for (int i = 0; i < Names.Length; i++)
        {
            (await SmallNetwork.PayAsync(await network.MemberAsync(Names[i]), 1 + ((i + 1) % 3), 1))
                .Index.Should().BeGreaterThan(old.Blocks.Count);
        }
    }

    [Fact]
    public async Task The_account_page_refers_to_an_account_by_number_if_its_name_reads_as_one()
    {
        await using SmallNetwork network = new();
        Format1Ledger old = new(network.DataDirectory, 1);
        old.WriteBank(old.Blocks.Count);
        await network.StartBankAsync();
        Blockchain.Client.Hosting.ClientHost member = await network.MemberAsync(Names[0]);

        (await member.Application.Accounts.PartiesAsync()).Select(party => (party.Name, party.Reference))
            .Should().Equal(("7", "1"), (Names[1], Names[1]), (Names[2], Names[2]));
    }

    [Fact]
    public async Task A_restored_bank_recovers_format_1_blocks_before_it_raises_the_format()
    {
        await using SmallNetwork network = new();
        Format1Ledger old = new(network.DataDirectory, 3);
        old.WriteBank(RequestStart);
        old.WriteClient(old.Blocks.Count);
        new ClientIdentity(Names[0], ClientIdentity.UsualBank, 1, old.State.LedgerId, old.State.BankKey)
            .Write(Path.Combine(old.Client, "identity.json"));
        Bank.HeldClock clock = new();
        await network.StartBankAsync(clock);
        Task<Blockchain.Client.Hosting.ClientHost> member = network.MemberAsync(Names[0]);
        await clock.RunOnceHeardAsync(network.Bank, 1, old.Blocks.Count);

        await SmallNetwork.PayAsync(await member, 2, 1);

        (await network.Bank.Service.ReadAsync(bank => bank.Ledger.HashAt(old.Blocks.Count - 1), default))
            .Should().Be(old.State.Head);
    }

    [Fact]
    public async Task A_bank_with_a_truncated_request_neither_starts_nor_exports()
    {
        Format1Ledger old = new(_data.Path, 3);
        old.WriteBank(RequestStart + 2);

        await Source(old.Bank.Path).Awaiting(source => source.ExportAsync(Stream.Null, default))
            .Should().ThrowAsync<IntegrityException>();
        using SqliteLedgerStore store = SqliteLedgerStore.Open(old.Bank);
        store.Invoking(it => LedgerReplay.Run(it)).Should().Throw<IntegrityException>()
            .Which.Index.Should().Be(RequestStart);
    }

    [Fact]
    public void A_client_cuts_a_truncated_request_unless_it_was_flushed()
    {
        Format1Ledger old = new(_data.Path, 3);
        old.WriteClient(RequestStart + 2);
        string path = ClientFolder.ChainPath(old.Client);
        StoredMark flushed = new(RequestStart + 2, old.State.HashAt(RequestStart + 1), null);

        AuditReport report = ChainAudit.Run(old.Client, long.MaxValue, out _, default);
        (report.Count, report.Unfinished, report.Transfers).Should().Be((RequestStart, 2, 0));
        FluentActions.Invoking(() => ChainFile.Open(path, flushed, out _)).Should().Throw<IntegrityException>();
        using ChainFile chain = ChainFile.Open(path, null, out LedgerState ledger);
        (chain.Count, ledger.Find(1)!.Balance.Minor).Should().Be((RequestStart, 10_000));
    }

    [Fact]
    public void A_client_settles_neither_part_of_a_request_nor_an_addition_to_it()
    {
        Format1Ledger old = new(_data.Path, 3);
        Block.Payment last = (Block.Payment)old.Blocks[^1];
        Block added = new Block.Payment(
            2, last.Key with { Seq = 3 }, last.Transfer with { Id = new TransferId(99) }, Outcome.Success, null)
        { Format = 1 };
        LedgerChain chain = new(new LedgerState(), new EcdsaP256());
        chain.Insert([.. old.Blocks, added], 0);

        Settle(RequestStart + 1).Should().Be(SettleResult.Invalid);
        Settle(RequestStart + 3).Should().Be(SettleResult.Invalid);
        Settle(RequestStart + 2).Should().Be(SettleResult.Settled);
        Settle(RequestStart + 3).Should().Be(SettleResult.Invalid);

        SettleResult Settle(int index) => chain.Settle(
            index, chain.Provisional.Single(block => block.Index == index).Hash, static (_, _, _) => { });
    }

    [Fact]
    public void The_format_rises_only_at_a_block_of_the_bank_and_never_decreases()
    {
        LedgerState state = new Format1Ledger(_data.Path, 1).State;
        Transfer transfer = new(new TransferId(99), 1, 2, new Money(1), "", 0);

        state.TryAppend(Block.Payment.OfRequest(2, new Token(10, 1), [transfer], [Outcome.Success], default)[0])
            .Should().Be(LedgerFault.WrongFormat);
        state.TryAppend(NextView(state, 2)).Should().Be(LedgerFault.None);
        state.TryAppend(NextView(state, 1)).Should().Be(LedgerFault.WrongFormat);
    }

    [Fact]
    public async Task An_old_export_is_good_only_if_it_ends_with_a_whole_request()
    {
        string[] lines = File.ReadAllLines(Release.First.PathOf("export.jsonl"));
        string file = _data.File("export.jsonl");
        List<int> truncated = [];
        for (int count = 1; count < lines.Length; count++)
        {
            bool isWhole = !lines[count].Contains("TRANSFER") || lines[count].Contains("\"seq\":0,");
            File.WriteAllLines(file, lines[..count]);

            SourceResult result = await Verification.AuditAsync(Source(file), default);

            result.Report!.Holds.Should().Be(isWhole, $"it has {count} lines");
            result.Note.Should().Contain("the bank has not signed the file");
            truncated.AddRange(isWhole ? [] : [count]);
        }

        truncated.Should().HaveCount(5);
        if (Python.IsThere)
        {
            Python.Run([Repository.PathOf("tests", "models", "verify.py")], string.Join('\n', lines[..truncated[0]]))
                .Exit.Should().Be(4);
        }
    }

    [Fact]
    public void A_crash_during_the_first_commit_leaves_the_old_ledger_or_the_upgraded_one()
    {
        Release.First.Unpack("killed.tar.gz", _data.Path);
        LedgerFolder folder = new(_data.File("bank"));
        using (SqliteLedgerStore store = SqliteLedgerStore.Open(folder))
        {
            LedgerState state = LedgerReplay.Run(store);
            Block view = NextView(state, 2);
            store.Append(new LedgerBatch(store.Count, [view], [view.HashAfter(state.Head)], null));
        }

        (byte[] database, byte[] log) = (File.ReadAllBytes(folder.Database), File.ReadAllBytes(folder.Log));
        HashSet<(long Blocks, long Format)> seen = [];
        for (int length = log.Length; length >= 0; length -= 1_000)
        {
            File.WriteAllBytes(folder.Database, database);
            File.WriteAllBytes(folder.Log, log[..length]);
            using SqliteLedgerStore store = SqliteLedgerStore.Open(folder);
            seen.Add((LedgerReplay.Run(store).Count, (long)store.Query("SELECT value FROM meta WHERE name='format'")!));
        }

        seen.Should().BeEquivalentTo([(14L, 1L), (15L, 3L)]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_mark_of_a_killed_bank_reveals_lost_commits(bool isLogLost)
    {
        Release.First.Unpack("killed.tar.gz", _data.Path);
        LedgerFolder folder = new(_data.File("bank"));
        byte[] log = File.ReadAllBytes(folder.Log);
        File.WriteAllBytes(folder.Log, log[..50_000]);

        folder.Invoking(it => SqliteLedgerStore.Open(it)).Should().Throw<IntegrityException>()
            .WithMessage("*ledger.mark records 14 durable blocks*Put back ledger.db-wal*--restored*");

        if (!isLogLost)
        {
            File.WriteAllBytes(folder.Log, log);
        }

        using SqliteLedgerStore store = SqliteLedgerStore.Open(folder, mayBegin: false, isBackup: isLogLost);
        (LedgerReplay.Run(store).Count < 14, store.MayBeBackup).Should().Be((isLogLost, isLogLost));
    }

    private static Block.View NextView(LedgerState state, byte format) =>
        new(state.Epoch + 1, new BlockKey(new Token(state.LastKey.Token.Clock + 1, 0), 0), 0, [], state.BankKey)
        { Format = format };
}
