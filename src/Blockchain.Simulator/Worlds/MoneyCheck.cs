using Blockchain.Core.Ledger;

namespace Blockchain.Simulator.Worlds;

/// <summary>The rules about money, for <see cref="ReplayCheck"/>. It shares no code with <see cref="LedgerState"/>.
/// Each method that takes part of a ledger returns the rule that it breaks, or null.</summary>
internal sealed class MoneyCheck
{
    public const long MaxAmount = 1_000_000_000_000_000;
    private readonly List<long> _balances = [];
    private readonly Dictionary<int, long> _limits = [];
    private readonly HashSet<int> _closed = [];
    private readonly HashSet<string> _depositKeys = [];
    private readonly Dictionary<(int Signer, string Key), Transfer> _paid = [];
    private readonly Dictionary<(TransferId Id, int From, int To), long> _refundable = [];
    private readonly List<Block.Payment> _batch = [];
    private readonly ClaimCheck _claims = new();

    public MoneyCheck() => Mandates = new MandateCheck(Exists, _closed.Contains);

    public MandateCheck Mandates { get; }

    public IReadOnlyList<long> Balances => _balances;

    /// <summary>Deposits minus withdrawals, corrections and imported debts.</summary>
    public long NetDeposits { get; private set; }

    public bool IsInsideBatch => _batch.Count > 0;

    public bool KeepsLimit(OperatorOrder order) =>
        order is OperatorOrder.Limit limit && limit.Amount.Minor == _limits.GetValueOrDefault(order.Account);

    public void Open(Money deposit)
    {
        _balances.Add(deposit.Minor);
        NetDeposits += deposit.Minor;
    }

    public string? Import(OpeningTerms terms)
    {
        _balances[terms.Account - 1] -= terms.Debt.Minor;
        NetDeposits -= terms.Debt.Minor;
        _limits[terms.Account] = terms.CreditLimit.Minor;
        return Mandates.Import(terms);
    }

    public string? Apply(OperatorOrder order)
    {
        switch (order)
        {
            case var _ when !Exists(order.Account) || _closed.Contains(order.Account):
                return "orders are for open accounts";
            case OperatorOrder.Deposit deposit:
                _balances[order.Account - 1] += deposit.Amount.Minor;
                NetDeposits += deposit.Amount.Minor;
                Mandates.Deposit(deposit);
                return deposit.Key.Length == 0 || _depositKeys.Add(deposit.Key) ? null : "a keyed deposit counts once";
            case OperatorOrder.Limit limit:
                _limits[order.Account] = limit.Amount.Minor;
                return null;
            default:
                _closed.Add(order.Account);
                return _balances[order.Account - 1] == 0 ? null : "an account is closed at zero";
        }
    }

    public string? Apply(Block.Payment payment)
    {
        _batch.Add(payment);
        TransferTerms.Atomic? atomic = _batch[0].Transfer.Terms as TransferTerms.Atomic;
        if (atomic is not null && (payment.Transfer.Terms != atomic || _batch[0].Owner?.Transfers != atomic.Size))
        {
            return "an atomic batch is one whole request";
        }

        return _batch.Count < atomic?.Size ? null : Settle();
    }

    // A single transfer is treated as a batch of one.
    private string? Settle()
    {
        List<Transfer> paid = [];
        List<Outcome> trial = [];
        foreach (Block.Payment row in _batch)
        {
            Outcome outcome = Decide(row, paid);
            bool isBarred = row is { Outcome: Outcome.PayerSuspended, Transfer.Terms: TransferTerms.Collection };
            trial.Add(isBarred && outcome == Outcome.Success ? Outcome.PayerSuspended : outcome);
            if (trial[^1] == Outcome.Success)
            {
                paid.Add(row.Transfer);
            }
        }

        Outcome ofGoodRows = paid.Count == _batch.Count ? Outcome.Success : Outcome.BatchAborted;
        foreach ((Block.Payment row, Outcome alone) in _batch.Zip(trial))
        {
            if (row.Outcome != (alone == Outcome.Success ? ofGoodRows : alone))
            {
                return alone is Outcome.AlreadyPaid or Outcome.PaymentKeyUsed
                    ? "paid once: a payment key pays once at most"
                    : "replay: the outcome is what the balances give";
            }
        }

        if (ofGoodRows == Outcome.Success)
        {
            paid.ForEach(Move);
        }

        _batch.ForEach(_claims.Apply);
        _batch.Clear();
        return null;
    }

    private Outcome Decide(Block.Payment block, List<Transfer> earlierRows)
    {
        Transfer transfer = block.Transfer;
        (int from, int to, long amount) = (transfer.From, transfer.To, transfer.Amount.Minor);
        (int signer, string key) = (MandateCheck.SignerOf(transfer), transfer.PaymentKey);
        if (key.Length > 0 && _paid.TryGetValue((signer, key), out Transfer? old))
        {
            bool isSame = (old.From, old.To, old.Amount.Minor, old.Memo) == (from, to, amount, transfer.Memo);
            return isSame && Purpose(old) == Purpose(transfer) ? Outcome.AlreadyPaid : Outcome.PaymentKeyUsed;
        }

        if (block.Format >= Block.ClaimFormat && _claims.Decide(transfer) is { } barred)
        {
            return barred;
        }

        if (transfer.Terms is Setting setting)
        {
            return amount != 0 ? Outcome.InvalidAmount
                : to != 0 ? Outcome.UnknownAccount
                : _closed.Contains(from) ? Outcome.AccountClosed
                : Mandates.Decide(from, setting);
        }

        bool leavesLedger = transfer.Terms is TransferTerms.Withdrawal or TransferTerms.Correction;
        long left = transfer.Terms is TransferTerms.Refund(var id)
            ? _refundable.GetValueOrDefault((id, to, from), -1)
            : amount;
        long credit = _limits.GetValueOrDefault(from) - earlierRows.Sum(row => row.Amount.Minor);
        return key.Length > 0 && earlierRows.Exists(row => row.PaymentKey == key) ? Outcome.PaymentKeyUsed
            : amount is <= 0 or > MaxAmount ? Outcome.InvalidAmount
            : to == from ? Outcome.SelfTransfer
            : !Exists(from) || (leavesLedger ? to != 0 : !Exists(to)) ? Outcome.UnknownAccount
            : _closed.Contains(from) || _closed.Contains(to) || _closed.Contains(signer) ? Outcome.AccountClosed
            : left < 0 ? Outcome.NotRefundable
            : left < amount ? Outcome.RefundExceeded
            : Mandates.Authorize(transfer) is not Outcome.Success and var refusal ? refusal
            : _balances[from - 1] + credit < amount ? Outcome.InsufficientFunds
            : Outcome.Success;
    }

    private static TransferTerms? Purpose(Transfer transfer) =>
        transfer.Terms is TransferTerms.Atomic or TransferTerms.Withdrawal ? null : transfer.Terms;

    private void Move(Transfer transfer)
    {
        long amount = transfer.Amount.Minor;
        _paid[(MandateCheck.SignerOf(transfer), transfer.PaymentKey)] = transfer;
        Mandates.Apply(transfer);
        _balances[transfer.From - 1] -= amount;
        if (transfer.To == 0)
        {
            NetDeposits -= amount;
            return;
        }

        _balances[transfer.To - 1] += amount;
        if (transfer.RefundOf is { } original)
        {
            _refundable[(original, transfer.To, transfer.From)] -= amount;
        }
        else
        {
            _refundable[(transfer.Id, transfer.From, transfer.To)] = amount;
        }
    }

    private bool Exists(int account) => account >= 1 && account <= _balances.Count;
}
