using Blockchain.Cli.Ledgers;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Audit;
using static Blockchain.Core.Ledger.Outcome;
using static Blockchain.Tests.Scenarios.Bookkeeping.SampleBooks;

namespace Blockchain.Tests.Scenarios.Bookkeeping;

[Slow]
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

    private readonly SampleBooks _books = new();
    private readonly Verifiers _verifiers;

    public BookkeepingAuditTests()
    {
        _verifiers = new(_books);
        _books.Order(_books.Deposit(1, 1_00, "slip"));
        _books.Order(new OperatorOrder.Limit(3, new Money(9_00)));
        _books.Pay(_books.Refund(_books.OldTransfer, 3, 2, 5_00));
    }

    public static TheoryData<string> ForgeryNames => new(Forgeries.Keys);

    public void Dispose() => _verifiers.Dispose();

    [Theory]
    [MemberData(nameof(ForgeryNames))]
    public Task A_forgery_under_the_banks_checkpoint_fails_every_verifier(string name) =>
        _verifiers.ShouldRejectAsync(Forgeries[name](_books));

    [Fact]
    public async Task Every_operation_survives_export_and_has_a_receipt()
    {
        _books.Pay(Batch(_books, 1));
        _books.Pay(Batch(_books, 99_00));
        _books.Pay(_books.Withdrawal(2, 11_02, "out"));
        _books.Order(new OperatorOrder.Close(2));
        _books.Pay(
            _books.Plain(3, 2, 1), _books.Plain(3, 1, 9_00), _books.Refund(_books.OldTransfer, 3, 1, 1));
        string export = await _verifiers.ExportAsync();

        VerificationText.Describe([await _verifiers.VerifyAsync(export)], null)
            .Should().Contain("deposits 31.00 - withdrawals 11.02 = balances 19.98");
        Verifiers.ExpectFromPython(export, 0, "total 19.98");
        _verifiers.CheckIndependently().Should().Equal(28_98, 0, -9_00);
        await _verifiers.ShouldAcceptReceiptsAsync(format: 3);
    }

    private static Transfer[] Batch(SampleBooks books, long last) =>
        Atomic(books.Plain(1, 2, 1), books.Plain(1, 2, last));
}
