using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Scenarios.Bookkeeping;

namespace Blockchain.Tests.Scenarios.Mandates;

public sealed class EvaluatorTests
{
    private readonly SampleBooks _books = SampleBooks.InFormat(Block.NewestFormat);
    private readonly Random _random = new(41);
    private readonly List<OperatorOrder.Deposit> _deposits = [];
    private readonly List<Transfer> _drawn = [];

    [Fact]
    public async Task A_whole_request_has_the_outcomes_of_its_transfers_one_by_one_and_both_verifiers_agree()
    {
        LedgerState state = _books.State;
        PublicKey key = _books.NewKey();
        for (int request = 0; request < 300; request++)
        {
            int signer = _random.Next(1, 4);
            if (request % 15 == 0)
            {
                _deposits.Add(_books.Deposit(signer, 4_00));
                _books.Order(_deposits[^1]);
            }

            Transfer[] rows = [.. Enumerable.Range(0, _random.Next(1, 25)).Select(_ => Draw(signer, key))];
            Outcome[] whole = Evaluator.Evaluate(rows, state, IsSuspended);
            foreach (Block.Payment block in _books.Forge(rows, whole).Cast<Block.Payment>())
            {
                state.Decide(block.Transfer, IsSuspended(block.Key.Seq))
                    .Should().Be(block.Outcome, "of {0}", block.Transfer);
                state.TryAppend(block).Should().Be(LedgerFault.None);
                _books.Blocks.Add(block);
            }

            if (state.Accounts.FirstOrDefault(account => account.Mandate.ApprovedKeys.Contains(key)) is { } lost)
            {
                _books.ChangeView([new NewKey(lost.Id, key, default)]);
                key = _books.NewKey();
            }
        }

        using Verifiers verifiers = new(_books);
        verifiers.CheckIndependently().Should().Equal(state.Accounts.Select(account => account.Balance.Minor));
        Verifiers.ExpectFromPython(await verifiers.ExportAsync(), 0, $"total {state.Total}");
        Block.Payment[] payments = [.. _books.Blocks.OfType<Block.Payment>()];
        payments.Select(block => block.Outcome).Distinct().Order().Should()
            .Equal(Enum.GetValues<Outcome>().Except([Outcome.AccountClosed, Outcome.BatchAborted]));
        payments.Should().Contain(block => block.Outcome == Outcome.Success && block.Operation == "CORRECTION"
            && block.Transfer.Signer != block.Transfer.From);
        payments.Where(block => block.Outcome == Outcome.Success).Select(block => block.Operation)
            .Should().Contain(["CLAIM_PAYMENT", "FORGIVE", "MARK_PAID"]);
        _books.Blocks.OfType<Block.KeyChange>().Should().NotBeEmpty();
    }

    private static bool IsSuspended(int row) => row % 4 == 3;

    // Few distinct values, so that the transfers of a request often depend on each other.
    private Transfer Draw(int signer, PublicKey newKey)
    {
        (int other, long amount) = (_random.Next(1, 5), 1_00 * _random.Next(5));
        string key = _random.Next(4) == 0 ? $"k{(_drawn.Count / 30) + _random.Next(2)}" : "";
        OperatorOrder.Deposit deposit = _deposits[^_random.Next(1, Math.Min(3, _deposits.Count) + 1)];
        Transfer? earlier = _drawn.FindLast(each => each.To == signer && each.RefundOf is null);
        Transfer? claim = _drawn.FindLast(each => each is { Terms: TransferTerms.Collection, PaymentKey: not "" }
            && (each.To == signer || each.From == signer) && _random.Next(2) == 0);
        _drawn.Add(_random.Next(18) switch
        {
            >= 14 when claim?.From == signer => _books.PayClaim(claim, key),
            14 when claim is not null => _books.EndClaim(claim, isPaid: _random.Next(2) == 0),
            15 when claim is not null => _books.Again(claim),
            16 when _drawn.FindLast(each => each.To == signer && each.Operation == "CLAIM_PAYMENT") is { } paid =>
                _books.Refund(paid.Id, signer, paid.From, paid.Amount.Minor),
            0 => _books.Set(signer, new Setting.Allow(other, new Money(3 * amount)), key),
            1 when _random.Next(3) == 0 => _books.Set(
                signer, new Setting.Guardians(_random.Next(3), [.. Enumerable.Range(1, 3).Except([signer])]), key),
            2 when _random.Next(3) == 0 => _books.Set(signer, new Setting.ApproveKey(other, newKey), key),
            3 or 4 or 5 =>
                _books.Set(signer, new Setting.ApproveCorrection(deposit.Account, deposit.Id, new(amount)), key),
            6 or 7 =>
                _books.Correction(deposit.Id, _random.Next(5) == 0 ? other : deposit.Account, signer, amount, key),
            8 or 9 => _books.Collection(other, signer, amount, key),
            10 or 11 when earlier is not null => _books.Refund(earlier.Id, signer, earlier.From, amount, key),
            _ => _books.Plain(signer, other, amount, key),
        });
        return _drawn[^1];
    }
}
