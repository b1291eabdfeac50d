using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>
/// What a ledger amounts to: the replay of its blocks from index 0. The bank decides by it, a client settles by it, an
/// auditor judges by it; all three run this code, so they cannot disagree about what a block means.
/// </summary>
/// <remarks>
/// Invariants: keys rise; the balances sum to deposits minus withdrawals; no debit exceeds a credit limit; a transfer
/// id occurs in one block; every outcome follows from the blocks before it; an account pays at most once per
/// idempotency key.
/// </remarks>
public sealed class LedgerState
{
    private readonly List<Account> _accounts = [];
    private readonly Dictionary<string, int> _names = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<PublicKey, int> _owners = [];
    private readonly TransferIndex _transfers = new();
    private readonly KeyedTransferList _keyedDeposits = new();
    private readonly List<Transfer> _unkeyedDeposits = [];
    private readonly List<Transfer> _outflows = [];
    private readonly Dictionary<TransferId, DateOnly> _valueDates = [];
    private readonly PagedList<Hash> _hashes = [];

    // By block index; the default value for blocks that cannot be refunded or corrected.
    private readonly PagedList<Refundable> _refundable = [];

    // The rows so far of an atomic batch whose last row has not come yet.
    private readonly List<Block.Payment> _batch = [];

    private int[] _members = [];

    // Its overlay stays empty.
    private Evaluator? _evaluator;

    // Deposits plus all increases of credit limits: a bound on every balance.
    private long _issued;

    // The latest order that left a credit limit as it was. It marks a KEY in its view change as a reinvitation.
    private (int Account, Token Token, Hash After) _reinvitation;

    // Transfers of the last request that are to follow.
    private int _missing;
    private int? _orderedView;

    /// <summary>Format of the first block, which is the lowest in the ledger.</summary>
    public byte FirstFormat { get; private set; } = Block.FormatVersion;

    /// <summary>Format of the last block, which is the highest in the ledger; 0 before the first.</summary>
    public byte Format { get; private set; }

    /// <summary>The lowest format in which a bank writes its next view.</summary>
    public byte NextFormat => Math.Max(Format, Block.FormatVersion);

    /// <summary>Number of blocks.</summary>
    public long Count => _hashes.Count;

    /// <summary>Hash of every block, by index.</summary>
    public IReadOnlyList<Hash> Hashes => _hashes;

    /// <summary>Hash of the last block; <see cref="Hash.Empty"/> before the first.</summary>
    public Hash Head { get; private set; } = Hash.Empty;

    /// <summary>Key of the last block.</summary>
    public BlockKey LastKey { get; private set; }

    /// <summary>Number of the current view; 0 before the first block.</summary>
    public int Epoch { get; private set; }

    /// <summary>Members of the current view, ascending.</summary>
    public IReadOnlyList<int> Members => _members;

    /// <summary>The bank's key, from the first block.</summary>
    public PublicKey BankKey { get; private set; }

    /// <summary>Index of the current view's VIEW block; -1 before the first.</summary>
    public long ViewIndex { get; private set; } = -1;

    /// <summary>Token of the current view's VIEW block.</summary>
    public Token ViewToken { get; private set; }

    /// <summary>Sum of all balances, which is deposits minus withdrawals.</summary>
    public Money Total { get; private set; }

    /// <summary>Whether the operator has imported an account or made a deposit. Until then, the ledger has only the
    /// play money of its opening balances.</summary>
    public bool KeepsRealBooks { get; private set; }

    /// <summary>The deposits that have an idempotency key, in chain order.</summary>
    public IReadOnlyList<Transfer> KeyedDeposits => _keyedDeposits.All;

    /// <summary>The other deposits, in chain order. Opening balances are not among them.</summary>
    public IReadOnlyList<Transfer> UnkeyedDeposits => _unkeyedDeposits;

    /// <summary>The successful withdrawals and corrections, in chain order, each with the bank's time.</summary>
    public IReadOnlyList<Transfer> Outflows => _outflows;

    /// <summary>Sum of all deposits and opening balances, less the corrections.</summary>
    public Money Deposits { get; private set; }

    /// <summary>Sum of all successful withdrawals.</summary>
    public Money Withdrawals { get; private set; }

    /// <summary>Finds blocks by booking time.</summary>
    public BookingIndex Bookings { get; } = new();

    public CollectionIndex Collections { get; } = new();

    /// <summary>All accounts, by number.</summary>
    public IReadOnlyList<Account> Accounts => _accounts;

    /// <summary>Whether the last request is all there. For format 1, see <see cref="BlockGroup"/>.</summary>
    public bool IsWhole => _missing == 0;

    /// <summary>Names the ledger: the hash of its first block.</summary>
    public Hash LedgerId => Count > 0 ? _hashes[0] : default;

    /// <summary>The latest block that opened an account or raised the format. A transfer that is entered now means the
    /// same in every ledger that holds it.</summary>
    public BlockRef Anchor { get; private set; }

    /// <summary>Whether the last view change included an operator's order.</summary>
    internal bool ViewHasOrders => _orderedView == Epoch;

    public bool Holds(BlockRef block) => block.Index < Count && HashAt(block.Index) == block.Hash;

    /// <summary>Hash of one block.</summary>
    public Hash HashAt(long index) => _hashes[checked((int)index)];

    /// <summary>The account of this number, or null.</summary>
    public Account? Find(int account) =>
        account >= 1 && account <= _accounts.Count ? _accounts[account - 1] : null;

    /// <summary>The account that this key may pay from, or null. A key that was given up has none.</summary>
    public Account? FindOwner(PublicKey key) =>
        _owners.TryGetValue(key, out int id) && Find(id) is { } account && account.PublicKey == key ? account : null;

    /// <summary>Whether an account has this key, or had it and gave it up: no key comes twice.</summary>
    public bool HasKey(PublicKey key) => _owners.ContainsKey(key);

    /// <summary>The account that has this key or once had it, or null.</summary>
    public Account? FindOwnerEver(PublicKey key) => Find(_owners.GetValueOrDefault(key));

    /// <summary>Whether an account has this name; case does not count.</summary>
    public bool HasName(string name) => _names.ContainsKey(name);

    /// <summary>The account of this name, or null; case does not count.</summary>
    public Account? FindNamed(string name) => _names.TryGetValue(name, out int id) ? Find(id) : null;

    /// <summary>Whether the client takes part in the current view.</summary>
    public bool IsMember(int client) => _members.AsSpan().Contains(client);

    /// <summary>Where a transfer stands and what became of it.</summary>
    /// <returns>False when it does not stand in the ledger.</returns>
    public bool TryFind(TransferId id, out long index, out Outcome outcome)
    {
        bool isKnown = _transfers.TryFind(id, out (int Index, Outcome Outcome) place);
        (index, outcome) = place;
        return isKnown;
    }

    /// <summary>The payment that an account has made under a payment key, or null.</summary>
    public Transfer? FindPaid(int account, string paymentKey) =>
        (account == Limits.Bank ? _keyedDeposits : Find(account)?.Keyed)?.FindPaid(paymentKey);

    /// <summary>The value date of a deposit; null if it has none.</summary>
    public DateOnly? FindValueDate(TransferId id) => _valueDates.TryGetValue(id, out DateOnly date) ? date : null;

    /// <summary>What can still be refunded of a transfer; null unless it moved money between two accounts and is not
    /// itself a refund.</summary>
    public Refundable? FindRefundable(TransferId id) => FindReversible(id) is { Payer: > 0 } found ? found : null;

    /// <summary>The same, or what can still be corrected of a deposit, whose payer is <see cref="Limits.Bank"/>.
    /// </summary>
    public Refundable? FindReversible(TransferId id) =>
        _transfers.TryFind(id, out var place) && _refundable[place.Index] is { Payee: > 0 } found ? found : null;

    /// <summary>Whether an account has guardians, and enough of them are open to approve anything.</summary>
    public bool IsRecoverable(Account account) => IsRecoverableWithout(account, Limits.Bank);

    /// <summary>The same, once another account is closed.</summary>
    public bool IsRecoverableWithout(Account account, int closed) =>
        account.Mandate.Guardians is { Threshold: > 0 } guardians
        && guardians.Members.Count(id => id != closed && !Find(id)!.IsClosed) >= guardians.Threshold;

    /// <summary>Whether these accounts can be opened next, in this order.</summary>
    public bool CanImport(IReadOnlyList<ImportedAccount> imports) =>
        imports.Count is > 0 and <= Limits.ImportedAccounts
        && imports.DistinctBy(each => each.Account.Name, _names.Comparer).Count() == imports.Count
        && imports.DistinctBy(each => each.Account.PublicKey).Count() == imports.Count
        && imports.Index().All(row => row.Item is var (account, terms, _)
            && terms.Account == _accounts.Count + row.Index + 1 && terms.IsValid(_accounts.Count + imports.Count)
            && CanOpen(account.Name, account.PublicKey) && account.Deposit.Minor is >= 0 and <= Limits.AmountMinor)
        && imports.Sum(each => (decimal)each.Account.Deposit.Minor + each.Terms.Issued) <= Limits.IssuedMinor - _issued;

    /// <summary>Whether this much more can be issued without the total exceeding a limit.</summary>
    internal bool CanIssue(decimal minor, long limit) => _issued + minor <= limit;

    /// <summary>Why an operator's order cannot come next; <see cref="LedgerFault.None"/> if it can.</summary>
    public LedgerFault Check(OperatorOrder order) => Find(order.Account) is not { IsClosed: false } account
        ? LedgerFault.AccountNotOpen
        : order switch
        {
            OperatorOrder.Deposit deposit when FindPaid(Limits.Bank, deposit.Key) is not null =>
                LedgerFault.DuplicateKey,
            OperatorOrder.Deposit deposit when _transfers.TryFind(deposit.Id, out _) => LedgerFault.DuplicateTransfer,
            OperatorOrder.Deposit { Amount.IsTransferable: false }
                or OperatorOrder.Limit { Amount.Minor: < 0 or > Limits.AmountMinor } => LedgerFault.WrongAmount,
            OperatorOrder.Close when account.Balance != Money.Zero => LedgerFault.BalanceNotZero,
            _ => IssuedBy(order) > Math.Max(0, Limits.IssuedMinor - _issued)
                ? LedgerFault.WrongAmount
                : LedgerFault.None,
        };

    /// <summary>The outcome of a single transfer if it comes next.</summary>
    /// <param name="isPayerSuspended">What the bank says of a collection's payer. The ledger does not know.</param>
    public Outcome Decide(Transfer transfer, bool isPayerSuspended = false) =>
        (_evaluator ??= new(this)).Decide(transfer, isPayerSuspended);

    /// <summary>The outcomes of a request if it comes next.</summary>
    public IReadOnlyList<Outcome> Preview(IReadOnlyList<Transfer> request, Predicate<Transfer>? isSuspended = null) =>
        request.Count == 0 ? [] : Evaluator.Evaluate(request, this, row => isSuspended?.Invoke(request[row]) == true);

    /// <summary>The outcome of a transfer whose idempotency key has already been paid.</summary>
    public static Outcome DecideRetry(Transfer retry, Transfer paid) =>
        IntentOf(paid) == IntentOf(retry) ? Outcome.AlreadyPaid : Outcome.PaymentKeyUsed;

    /// <summary>Checks that the block may stand next, and if so appends it.</summary>
    /// <returns><see cref="LedgerFault.None"/>, or why not; then nothing has changed.</returns>
    public LedgerFault TryAppend(Block block) => TryAppend(block, block.HashAfter(Head));

    /// <summary>The same for a block whose hash behind <see cref="Head"/> is known already.</summary>
    public LedgerFault TryAppend(Block block, Hash hash)
    {
        LedgerFault fault = Check(block);
        if (fault == LedgerFault.None)
        {
            Append(block, hash);
        }

        return fault;
    }

    /// <summary>
    /// Appends without asking whether the block may stand there. Only for a simulation that has taken a rule out: what
    /// it lets happen must be found by its checkers, not stopped here.
    /// </summary>
    internal void AppendUnchecked(Block block, Hash hash) => Append(block, hash);

    /// <summary>A copy on which to try the next view change. It has no earlier transfers or hashes.</summary>
    internal LedgerState CopyAccounts()
    {
        LedgerState copy = new() { _issued = _issued, Total = Total, KeepsRealBooks = KeepsRealBooks };
        copy.Append(new Block.View(Epoch, LastKey, Bookings.LatestMs, [], BankKey) { Format = Format }, LedgerId);
        copy._accounts.AddRange(_accounts.Select(account => account.Copy()));
        _accounts.ForEach(account => copy._names.Add(account.Name, account.Id));
        foreach ((PublicKey key, int owner) in _owners)
        {
            copy._owners.Add(key, owner);
        }

        return copy;
    }

    /// <summary>Writes everything that <see cref="Load"/> needs to continue without the blocks so far.</summary>
    public void Save(SnapshotWriter snapshot)
    {
        snapshot.Value((FirstFormat, Format, Head, LastKey, Anchor, BankKey));
        snapshot.Value((Epoch, ViewIndex, ViewToken, _orderedView, _reinvitation, _missing));
        snapshot.Value((Total, Deposits, Withdrawals, _issued, KeepsRealBooks));
        snapshot.Values<int>(_members);
        snapshot.Each(_accounts, account => account.Save(snapshot));
        snapshot.Pairs(_owners);
        snapshot.Pairs(_valueDates);
        snapshot.Each(_batch, row => snapshot.Values(row.Canonical.Span));
        _transfers.Save(snapshot);
        _keyedDeposits.Save(snapshot);
        snapshot.Each(_unkeyedDeposits, deposit => snapshot.Encoded(deposit.Write));
        snapshot.Each(_outflows, outflow => snapshot.Encoded(outflow.Write));
        _hashes.Save(snapshot);
        _refundable.Save(snapshot);
        Bookings.Save(snapshot);
        Collections.Save(snapshot);
    }

    /// <summary>Fills a new state. Parts of it are decoded on first use, so even readers must not overlap.</summary>
    public void Load(SnapshotReader snapshot)
    {
        Invariant.Holds(Count == 0, "a snapshot is loaded into an empty state");
        (FirstFormat, Format, Head, LastKey, Anchor, BankKey) =
            snapshot.Value<(byte, byte, Hash, BlockKey, BlockRef, PublicKey)>();
        (Epoch, ViewIndex, ViewToken, _orderedView, _reinvitation, _missing) =
            snapshot.Value<(int, long, Token, int?, (int, Token, Hash), int)>();
        (Total, Deposits, Withdrawals, _issued, KeepsRealBooks) = snapshot.Value<(Money, Money, Money, long, bool)>();
        _members = snapshot.Values<int>();
        snapshot.Each(() => _accounts.Add(Account.Load(snapshot)));
        _accounts.ForEach(account => _names.Add(account.Name, account.Id));
        snapshot.Pairs(_owners);
        snapshot.Pairs(_valueDates);
        snapshot.Each(() => _batch.Add((Block.Payment)Block.Decode(snapshot.Values<byte>())));
        _transfers.Load(snapshot);
        _keyedDeposits.Load(snapshot);
        snapshot.Each(() => _unkeyedDeposits.Add(snapshot.Encoded(Transfer.Read)));
        snapshot.Each(() => _outflows.Add(snapshot.Encoded(Transfer.Read)));
        _hashes.Load(snapshot);
        _refundable.Load(snapshot);
        Bookings.Load(snapshot);
        Collections.Load(snapshot);
    }

    private static (int, int, Money, string, TransferTerms?) IntentOf(Transfer transfer) => (
        transfer.From, transfer.To, transfer.Amount, transfer.Memo,
        transfer.Terms is TransferTerms.Atomic or TransferTerms.Withdrawal ? null : transfer.Terms);

    internal bool CanOpen(string name, PublicKey key) => ClientName.IsValid(name) && !HasName(name) && !HasKey(key);

    internal LedgerFault Check(Block block)
    {
        if (Count == 0 && block is not Block.View { Epoch: 1 })
        {
            return LedgerFault.NoGenesis;
        }

        if (Count > 0 && block.Key <= LastKey)
        {
            return LedgerFault.KeyNotRising;
        }

        if (_missing > 0 && block.Key.Token != LastKey.Token)
        {
            return LedgerFault.UnfinishedRequest;
        }

        if (block.Format < Format || (block.Format > Format && block.Key.Token.Client != Limits.Bank && Count > 0))
        {
            return LedgerFault.WrongFormat;
        }

        if (block.Format >= Block.BookkeepingFormat
            && (_missing > 0 ? block.BookedMs != Bookings.LatestMs : block.BookedMs < Bookings.LatestMs))
        {
            return LedgerFault.WrongTime;
        }

        return block switch
        {
            Block.View view => MembershipRules.Check(view, this),
            Block.Open open => MembershipRules.Check(open, this),
            Block.Payment payment => CheckPayment(payment),
            Block.KeyChange change => MembershipRules.Check(change, this),
            { Key.Token.Client: not Limits.Bank } => LedgerFault.WrongMaker,
            _ when block.Epoch != Epoch => LedgerFault.WrongEpoch,
            OperatorBlock signed => signed.Format < signed.Order.Format ? LedgerFault.WrongFormat : Check(signed.Order),
            ImportBlock import => CheckImport(import),
            _ => throw new InvariantException("the kinds of block are closed"),
        };
    }

    private LedgerFault CheckImport(ImportBlock import) =>
        Find(import.Terms.Account) is { IsClosed: false } account && account.ImportableAt == import.Key.Token
            && import.Terms.IsValid(_accounts.Count) && import.Terms.Issued <= Math.Max(0, Limits.IssuedMinor - _issued)
            ? LedgerFault.None
            : LedgerFault.WrongImport;

    private LedgerFault CheckPayment(Block.Payment payment)
    {
        Token token = payment.Key.Token;
        int expectedSeq = token == LastKey.Token ? LastKey.Seq + 1 : 0;
        if (token.Client == Limits.Bank)
        {
            return LedgerFault.WrongMaker;
        }

        if (payment.Epoch != Epoch)
        {
            return LedgerFault.WrongEpoch;
        }

        if (!IsMember(token.Client))
        {
            return LedgerFault.NotMember;
        }

        if (payment.Transfer.Signer != token.Client)
        {
            return LedgerFault.NotOwner;
        }

        bool isFull = payment.Format == 1 ? expectedSeq == Limits.RequestTransfers : expectedSeq > 0 && _missing == 0;
        if (payment.Key.Seq != expectedSeq || isFull)
        {
            return LedgerFault.WrongSeq;
        }

        if (_transfers.TryFind(payment.Transfer.Id, out _))
        {
            return LedgerFault.DuplicateTransfer;
        }

        if (payment.Format < payment.Transfer.Terms?.Format)
        {
            return LedgerFault.WrongFormat;
        }

        if (_batch.Count > 0 || payment.Transfer.Terms is TransferTerms.Atomic)
        {
            return AtomicBatch.CheckRow(payment, _batch, this);
        }

        Outcome outcome = Decide(payment.Transfer, payment.Outcome == Outcome.PayerSuspended);
        return outcome == payment.Outcome ? LedgerFault.None : LedgerFault.WrongOutcome;
    }

    private long IssuedBy(OperatorOrder order) => order switch
    {
        OperatorOrder.Deposit deposit => deposit.Amount.Minor,
        OperatorOrder.Limit limit => Math.Max(0, limit.Amount.Minor - Find(order.Account)!.CreditLimit.Minor),
        _ => 0,
    };

    private void ApplyOrder(OperatorBlock block)
    {
        Account account = Find(block.Order.Account)!;
        if (block.Order is OperatorOrder.Limit limit && limit.Amount == account.CreditLimit)
        {
            _reinvitation = (account.Id, block.Key.Token, Head);
        }

        _issued += IssuedBy(block.Order);
        account.CreditLimit = (block.Order as OperatorOrder.Limit)?.Amount ?? account.CreditLimit;
        account.IsClosed = block.Order is OperatorOrder.Close;
        if (block.Movement is var (deposit, outcome))
        {
            KeepsRealBooks = true;
            Deposits = new Money(Deposits.Minor + deposit.Amount.Minor);
            _transfers.Set(deposit.Id, _hashes.Count, outcome);
            _refundable[_hashes.Count] = new Refundable(Limits.Bank, account.Id, deposit.Amount);
            if (block.Order is OperatorOrder.Deposit { ValueDate: { } date })
            {
                _valueDates.Add(deposit.Id, date);
            }

            _keyedDeposits.Add(deposit, outcome);
            if (deposit.PaymentKey.Length == 0)
            {
                _unkeyedDeposits.Add(deposit);
            }
        }
    }

    private void ApplyTerms(Block.Payment payment)
    {
        Transfer transfer = payment.Transfer;
        if (_missing == 0)
        {
            _batch.Clear();
        }
        else if (transfer.Terms is TransferTerms.Atomic)
        {
            _batch.Add(payment);
        }

        if (payment.Outcome != Outcome.Success)
        {
            return;
        }

        if (Mandate.ChangedBy(transfer) is { } id)
        {
            _accounts[id - 1].Mandate = _accounts[id - 1].Mandate.After(transfer);
        }

        if (transfer.RefundOf is { } original && _transfers.TryFind(original, out var place))
        {
            _refundable[place.Index] = _refundable[place.Index].Less(transfer.Amount);
        }
        else if (transfer.HasPayee)
        {
            _refundable[_hashes.Count] = new Refundable(transfer.From, transfer.To, transfer.Amount);
        }

        if (transfer.Terms is TransferTerms.Withdrawal or TransferTerms.Correction)
        {
            _outflows.Add(transfer with { UnixMs = Bookings.LatestMs });
        }

        if (transfer.Terms is TransferTerms.Withdrawal)
        {
            Withdrawals = new Money(Withdrawals.Minor + transfer.Amount.Minor);
        }
        else if (transfer.Terms is TransferTerms.Correction)
        {
            Deposits = new Money(Deposits.Minor - transfer.Amount.Minor);
        }
    }

    private void ApplyImport(OpeningTerms terms)
    {
        Account account = Find(terms.Account)!;
        account.Mandate = terms.Settings.Aggregate(account.Mandate, (mandate, setting) => mandate.With(setting));
        (account.CreditLimit, account.IsManaged, account.ImportableAt) = (terms.CreditLimit, true, null);
        KeepsRealBooks = true;
        _issued += terms.Issued;
        Deposits = new Money(Deposits.Minor - terms.Debt.Minor);
    }

    private void ApplyKeyChange(Block.KeyChange change)
    {
        Account account = Find(change.Account)!;
        account.IsManaged &= !change.IsRecovery
            && (_reinvitation.Account, _reinvitation.Token) == (account.Id, change.Key.Token);
        account.ReinvitedAfter = account.IsManaged ? _reinvitation.After : account.ReinvitedAfter;
        (account.PublicKey, account.ImportableAt) = (change.PublicKey, null);
        account.Mandate = account.Mandate.WithoutApprovals();

        // The old key may have been a thief's or the treasurer's, so its approvals end with it.
        _accounts.ForEach(ward => ward.Mandate = ward.Mandate.WithoutApprovalsBy(account.Id));
        _owners.Add(change.PublicKey, change.Account);
    }

    private void Append(Block block, Hash hash)
    {
        Bookings.Add(block, Count, _accounts);
        _refundable.Add(default);
        switch (block)
        {
            case Block.View view:
                Epoch = view.Epoch;
                _members = [.. view.Members];
                BankKey = view.BankKey;
                ViewIndex = Count;
                ViewToken = view.Key.Token;
                Array.ForEach(_members, member => _accounts[member - 1].HasBeenMember = true);
                break;
            case Block.Open open:
                _accounts.Add(new Account(open.Account, open.Name, Money.Zero, open.PublicKey)
                {
                    ImportableAt = open.Key.Token,
                });
                _names.Add(open.Name, open.Account);
                _owners.Add(open.PublicKey, open.Account);
                _issued += open.Deposit.Minor;
                Deposits = new Money(Deposits.Minor + open.Deposit.Minor);
                break;
            case OperatorBlock order:
                _orderedView = Epoch + 1;
                ApplyOrder(order);
                break;
            case Block.Payment payment:
                // Set and not added: a simulation without the rule against it may hold a transfer twice.
                _transfers.Set(payment.Transfer.Id, _hashes.Count, payment.Outcome);
                _missing = payment.Format == 1 ? 0 : (payment.Owner?.Transfers ?? _missing) - 1;
                ApplyTerms(payment);
                Find(payment.Transfer.Signer)?.Keyed.Add(payment.Transfer, payment.Outcome);
                Collections.Add(payment.Transfer, payment.Outcome, this);
                break;
            case Block.KeyChange change:
                ApplyKeyChange(change);
                break;
            case ImportBlock import:
                ApplyImport(import.Terms);
                break;
        }

        foreach (Posting posting in block.Postings)
        {
            _accounts[posting.Account - 1].Add(posting.Amount.Minor, isOpening: block is ImportBlock);
            Total = new Money(checked(Total.Minor + posting.Amount.Minor));
        }

        Anchor = block is Block.Open || block.Format > Format ? new BlockRef(Count, hash) : Anchor;
        FirstFormat = Count == 0 ? block.Format : FirstFormat;
        Format = block.Format;
        LastKey = block.Key;
        Head = hash;
        _hashes.Add(hash);
    }
}
