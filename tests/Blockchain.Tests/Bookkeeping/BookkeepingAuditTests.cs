using System.Text;
using Blockchain.Cli;
using Blockchain.Cli.Ledgers;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Audit;
using Blockchain.Tests.Format;
using static Blockchain.Core.Ledger.Outcome;
using static Blockchain.Tests.Bookkeeping.SampleBooks;

namespace Blockchain.Tests.Bookkeeping;

public sealed class BookkeepingAuditTests : IDisposable
{
    private static readonly Dictionary<string, Func<SampleBooks, Block[]>> Forgeries = new()
    {
        ["forged deposit"] = books => [books.Sign(books.Deposit(1, 1), SampleLedger.NewKey())],
        ["repeated deposit"] = books => [books.Sign(books.Deposit(1, 1_00, "slip"))],
        ["closing with a balance"] = books => [books.Sign(new OperatorOrder.Close(1))],
        ["exceeded limit"] = books => books.Forge([books.Plain(3, 1, 9_01)], Success),
        ["double refund"] = books => books.Forge([books.Refund(books.OldTransfer, 3, 2, 5_00)], Success),
        ["half a batch"] = books => books.Forge(Batch(books, 99_00), Success, InsufficientFunds),
        ["second half of a batch"] = books => books.Forge(Batch(books, 1), BatchAborted, Success),
        ["batch aborted without cause"] = books => books.Forge(Batch(books, 1), BatchAborted, BatchAborted),
        ["batch without its last row"] = books => books.Forge(Batch(books, 1)[..1], Success),
        ["backdated transfer"] = books =>
        {
            books.Bank.UnixMs--;
            return books.Forge([books.Plain(1, 2, 1)], Success);
        },
        ["withdrawal by the bank"] = books => Block.Payment.OfRequest(
            books.State.Epoch, new Token(99, 1), [books.Withdrawal(1, 1)], [Success], default, books.Bank.UnixMs),
    };

    private readonly TemporaryFolder _folder = new();
    private readonly SampleBooks _books = new();

    public BookkeepingAuditTests()
    {
        _books.Order(_books.Deposit(1, 1_00, "slip"));
        _books.Order(new OperatorOrder.Limit(3, new Money(9_00)));
        _books.Pay(_books.Refund(_books.OldTransfer, 3, 2, 5_00));
    }

    public static TheoryData<string> ForgeryNames => new(Forgeries.Keys);

    private string ExportPath => _folder.File("export.jsonl");

    private ExportTests.BlockSource Source => new(_books.Blocks, _books.Checkpoint);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(ForgeryNames))]
    public async Task A_forgery_under_the_banks_checkpoint_fails_every_verifier(string name)
    {
        int honest = _books.Blocks.Count;
        _books.Blocks.AddRange(Forgeries[name](_books));
        LedgerChain client = new(new LedgerState(), new EcdsaP256());
        client.Insert(_books.Blocks, 0);
        string export = await ExportAsync();

        (await VerifyAsync(export)).Report!.Fault!.Index.Should().BeGreaterThanOrEqualTo(honest);
        (await CommandLine.RunAsync(["verify", ExportPath, "--data", _folder.Path])).Should().Be(4);
        ExpectFromPython(export, 4, "FAILED block 1");
        FluentActions.Invoking(CheckIndependently).Should().Throw<InvalidDataException>();
        client.Settle(_books.Checkpoint.Index, _books.Checkpoint.Hash, (_, _, _) => { })
            .Should().Be(SettleResult.Invalid);
        client.SettledCount.Should().Be(honest, "a client settles no part of it");
    }

    [Fact]
    public async Task Every_operation_survives_export_and_has_a_receipt()
    {
        _books.Pay(Batch(_books, 1));
        _books.Pay(Batch(_books, 99_00));
        _books.Pay(_books.Withdrawal(2, 11_02, "out"));
        _books.Order(new OperatorOrder.Close(2));
        _books.Pay(
            _books.Plain(3, 2, 1), _books.Plain(3, 1, 9_00), _books.Refund(_books.OldTransfer, 3, 1, 1));
        string export = await ExportAsync();

        VerificationText.Describe([await VerifyAsync(export)], null)
            .Should().Contain("deposits 31.00 - withdrawals 11.02 = balances 19.98");
        ExpectFromPython(export, 0, "total 19.98");
        CheckIndependently().Should().Equal(28_98, 0, -9_00);
        IEnumerable<Block> movements = _books.Blocks.Where(block => block is { Format: 3, Movement: not null });
        foreach (Block block in movements.DistinctBy(block => block.Operation))
        {
            string receipt = Encoding.UTF8.GetString(
                (await Receipt.MakeAsync(Source, block.Movement!.Value.Transfer.Id, default)).ToBytes());
            (await VerifyAsync(receipt)).Report!.Fault.Should().BeNull();
            (await VerifyAsync(receipt.Replace(":05.000Z", ":06.000Z"))).Report!.Holds.Should().BeFalse();
            ExpectFromPython(receipt, 0, $"block {_books.Blocks.IndexOf(block)}");
        }
    }

    private static Transfer[] Batch(SampleBooks books, long last) =>
        Atomic(books.Plain(1, 2, 1), books.Plain(1, 2, last));

    private static void ExpectFromPython(string input, int exit, string text)
    {
        if (Python.IsThere)
        {
            (int Exit, string Output) result = Python.Run([Repository.PathOf("tests", "models", "verify.py")], input);
            result.Output.Should().Contain(text);
            result.Exit.Should().Be(exit);
        }
    }

    private long[] CheckIndependently()
    {
        IndependentLedger ledger = new();
        _books.Blocks.ForEach(block => ledger.Add(block.Canonical.ToArray()));
        ledger.Finish();
        return [.. ledger.Balances.Values];
    }

    private async Task<string> ExportAsync()
    {
        using MemoryStream output = new();
        await LedgerExport.WriteAsync(Source, output, default);
        return Encoding.UTF8.GetString(output.ToArray());
    }

    private async Task<SourceResult> VerifyAsync(string text)
    {
        await File.WriteAllTextAsync(ExportPath, text);
        return await Verification.AuditAsync(LedgerSources.Find(ExportPath, new(_folder.Path)).Single(), default);
    }
}
