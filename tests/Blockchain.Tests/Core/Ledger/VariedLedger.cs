using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Tests.Core.Ledger;

/// <summary>A random, unsigned ledger in the newest format, with every kind of block and of transfer.</summary>
internal sealed class VariedLedger(int seed, int length)
{
    private const int Regulars = 3;

    private readonly Random _random = new(seed);
    private readonly LedgerState _state = new();
    private readonly List<Block> _blocks = [];
    private readonly List<Transfer> _moved = [];
    private long _nowMs = 1_700_000_000_000;

    private int Next => _state.Accounts.Count + 1;

    public Block[] Generate()
    {
        ChangeView();
        while (Next <= Regulars)
        {
            ChangeView(place => Open(place, 50));
        }

        while (_blocks.Count < length)
        {
            _nowMs += _random.Next(3_600_000);
            if (_random.Next(5) == 0)
            {
                ChangeView(Changes(Regular()));
            }
            else
            {
                Request(Regular());
            }
        }

        return [.. _blocks];
    }

    private Func<BlockKey, Block>[] Changes(int account)
    {
        Account last = _state.Accounts[^1];
        return _random.Next(6) switch
        {
            0 => [place => Open(place, 0), place => Import(place, Next - 1)],
            1 => [place => Order(place, new OperatorOrder.Limit(last.Id, last.CreditLimit)), at => Rotate(at, last.Id)],
            2 => [place => Order(place, new OperatorOrder.Limit(account, Amount()))],
            3 => [place => Open(place, 0), place => Order(place, new OperatorOrder.Close(Next - 1))],
            _ => [place => Order(place, Deposit(account))],
        };
    }

    private void ChangeView(params Func<BlockKey, Block>[] changes)
    {
        Token token = new(_state.LastKey.Token.Clock + 1, Limits.Bank);
        foreach ((int seq, Func<BlockKey, Block> change) in changes.Index())
        {
            Append(change(new BlockKey(token, seq)));
        }

        int[] members = [.. Enumerable.Range(1, Math.Min(Regulars, Next - 1))];
        BlockKey place = new(token, changes.Length);
        Append(new Block.View(_state.Epoch + 1, place, _nowMs, members, LedgerScript.KeyOf("bank"))
        {
            Format = Block.NewestFormat,
        });
    }

    private void Request(int signer)
    {
        Transfer[] transfers = [Transfer(signer), Transfer(signer)];
        if (_random.Next(6) == 0)
        {
            TransferTerms.Atomic batch = new(transfers[0].Id, transfers.Length);
            transfers = [.. transfers.Select(row => row with { From = signer, To = Other(signer), Terms = batch })];
        }

        Token token = new(_state.LastKey.Token.Clock + 1, signer);
        Array.ForEach(
            Block.Payment.OfRequest(
                _state.Epoch, token, transfers, _state.Preview(transfers), default, _nowMs, Block.NewestFormat),
            Append);
    }

    private Transfer Transfer(int signer)
    {
        int other = Other(signer);
        Transfer plain = new(NewId(), signer, other, Amount(), "Grüße", _nowMs, Key());
        Transfer setting = plain with { To = Limits.Bank, Amount = Money.Zero };
        Transfer credit = _moved.FindLast(each => each.To == signer) ?? plain;
        TransferId deposit = _moved.FindLast(each => (each.From, each.To) == (Limits.Bank, other))?.Id ?? default;
        Transfer? due = ClaimOn(signer, other), owed = ClaimOn(other, signer);
        return _random.Next(15) switch
        {
            12 or 13 when due is not null =>
                plain with { Amount = due.Amount, Terms = new TransferTerms.ClaimPayment(due.PaymentKey) },
            14 when owed is not null => setting with
            {
                PaymentKey = owed.PaymentKey,
                Terms = new Setting.EndClaim(other, owed.Amount, IsPaid: _random.Next(2) == 0),
            },
            0 => plain with { To = Limits.Bank, Terms = new TransferTerms.Withdrawal() },
            1 when credit.From == Limits.Bank =>
                plain with { To = Limits.Bank, Terms = new TransferTerms.Correction(credit.Id, signer) },
            1 => plain with { To = credit.From, Terms = new TransferTerms.Refund(credit.Id) },
            2 or 3 => plain with { From = other, To = signer, Terms = new TransferTerms.Collection() },
            4 or 5 => setting with { Terms = new Setting.Allow(other, new Money(3 * Amount().Minor)) },
            6 => setting with { Terms = new Setting.DisplayName($"name {_random.Next(9)}") },
            7 => setting with { Terms = new Setting.Guardians(1, [other]) },
            8 => setting with { Terms = new Setting.ApproveKey(other, NewKey()) },
            9 => setting with { Terms = new Setting.ApproveCorrection(other, deposit, Amount(99)) },
            _ => plain,
        };
    }

    private Transfer? ClaimOn(int payer, int collector) =>
        _state.Collections.FindHistory(payer, collector)?.Failures.FirstOrDefault()?.Transfer;

    private Block.Open Open(BlockKey place, int deposit) =>
        new(_state.Epoch, place, _nowMs, Next, $"member-{Next}", new Money(100 * deposit), NewKey())
        {
            Format = Block.NewestFormat,
        };

    private ImportBlock Import(BlockKey place, int account) => new(
        _state.Epoch, place, _nowMs, new OpeningTerms(account, Amount(), Amount(), "María", new(1, [1]), null),
        default)
    { Format = Block.NewestFormat };

    private Block.KeyChange Rotate(BlockKey place, int account) =>
        new(_state.Epoch, place, _nowMs, account, NewKey(), new Signature([.. new byte[Signature.Size - 1], 1]))
        {
            Format = Block.NewestFormat,
        };

    private OperatorBlock Order(BlockKey place, OperatorOrder order) =>
        new(_state.Epoch, place, _nowMs, order, default) { Format = Block.NewestFormat };

    private OperatorOrder.Deposit Deposit(int account) => new(account, Amount(), NewId(), "cash", Key())
    {
        ValueDate = _random.Next(2) == 0 ? new DateOnly(2024, 2, 29) : null,
    };

    // What the rules refuse is left out.
    private void Append(Block block)
    {
        if (_state.TryAppend(block) != LedgerFault.None)
        {
            return;
        }

        _blocks.Add(block);
        if (block.Movement is (var transfer, Outcome.Success))
        {
            _moved.Add(transfer);
        }
    }

    private int Regular() => 1 + _random.Next(Regulars);

    private int Other(int account) => 1 + ((account + _random.Next(Regulars - 1)) % Regulars);

    private Money Amount(int most = 2_000) => new(_random.Next(1, most));

    // Some keys repeat, and some are part of others.
    private string Key() => _random.Next(4) == 0 ? string.Empty : $"key-{_random.Next(60)}";

    private PublicKey NewKey() => LedgerScript.KeyOf($"{_random.Next()}");

    private TransferId NewId() => new(new UInt128((ulong)_random.NextInt64(), (ulong)_random.NextInt64()));
}
