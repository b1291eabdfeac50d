using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Simulator.Worlds;

/// <summary>The rules about who may act for an account, for <see cref="MoneyCheck"/>. It shares no code with
/// <see cref="Mandate"/>.</summary>
internal sealed class MandateCheck(Func<int, bool> exists, Func<int, bool> isClosed)
{
    private readonly HashSet<PublicKey> _keys = [];
    private readonly HashSet<int> _managed = [];
    private readonly Dictionary<int, string> _names = [];
    private readonly Dictionary<int, Setting.Guardians> _guardians = [];
    private readonly Dictionary<(int Owner, int Collector), long> _allowances = [];
    private readonly Dictionary<(int Account, TransferId Id), long> _deposits = [];

    // The approvals that count are the guardians' latest since the last event that voids them.
    private readonly Dictionary<int, List<Transfer>> _history = [];

    /// <summary>An account whose guardians have approved a key that is still free; null if there is none.</summary>
    public int? AwaitingRecovery => _history.Values.SelectMany(transfers => transfers)
        .Select(transfer => transfer.Terms as Setting.ApproveKey)
        .FirstOrDefault(key => key is not null && !_keys.Contains(key.Key) && IsApproved(key))?.Account;

    public static int SignerOf(Transfer transfer) =>
        transfer.Terms is TransferTerms.Collection ? transfer.To
        : (transfer.Terms as TransferTerms.Correction)?.Signer ?? transfer.From;

    /// <summary>Whether the product has derived the same mandate.</summary>
    public bool Matches(Account account) => account.IsManaged == _managed.Contains(account.Id)
        && account.Mandate.DisplayName == _names.GetValueOrDefault(account.Id, string.Empty)
        && account.Mandate.Guardians == GuardiansOf(account.Id)
        && account.Mandate.Allowances.Select(each => (each.Key, each.Value.Remaining.Minor)).Where(IsLeft)
            .SequenceEqual(_allowances.Where(each => each.Key.Owner == account.Id)
                .Select(each => (each.Key.Collector, each.Value)).Where(IsLeft).Order());

    public void Open(PublicKey key) => _keys.Add(key);

    public void Deposit(OperatorOrder.Deposit deposit) =>
        _deposits[(deposit.Account, deposit.Id)] = deposit.Amount.Minor;

    public string? Import(OpeningTerms terms)
    {
        foreach (Setting setting in terms.Settings)
        {
            if (Decide(terms.Account, setting) != Outcome.Success)
            {
                return "imported settings are valid";
            }

            Apply(new Transfer(default, terms.Account, 0, Money.Zero, string.Empty, 0) { Terms = setting });
        }

        return _managed.Add(terms.Account) ? null : "an account is imported once";
    }

    public string? ChangeKey(Block.KeyChange change, bool isReinvitation)
    {
        bool isAuthorized = change.Signature != default
            || IsApproved(new Setting.ApproveKey(change.Account, change.PublicKey));
        _history.Remove(change.Account);
        foreach (List<Transfer> history in _history.Values)
        {
            history.RemoveAll(each => each.Terms is Setting.Approval && each.From == change.Account);
        }

        if (!isReinvitation || change.Signature == default)
        {
            _managed.Remove(change.Account);
        }

        return !isAuthorized ? "authority: a key needs a signature or enough approvals"
            : _keys.Add(change.PublicKey) ? null : "a key is used once";
    }

    /// <summary>The outcome of a setting by an open account.</summary>
    public Outcome Decide(int owner, Setting setting) => setting switch
    {
        Setting.Allow { Amount.Minor: > MoneyCheck.MaxAmount } => Outcome.InvalidSetting,
        Setting.Allow allow => DecideNamed(owner, [allow.Collector]),
        Setting.Guardians { Threshold: var needed, Members: var named } =>
            needed > named.Length || (needed == 0 && named.Length > 0)
            || named.Zip(named.Skip(1)).Any(pair => pair.First >= pair.Second)
                ? Outcome.InvalidSetting
                : DecideNamed(owner, [.. named]),
        Setting.Approval approval when !exists(approval.Account) => Outcome.UnknownAccount,
        Setting.Approval approval when isClosed(approval.Account) => Outcome.AccountClosed,
        Setting.Approval approval when !GuardiansOf(approval.Account).Members.Contains(owner) => Outcome.NotGuardian,
        Setting.ApproveKey key when _keys.Contains(key.Key) => Outcome.InvalidSetting,
        Setting.ApproveCorrection asked => !_deposits.TryGetValue((asked.Account, asked.Deposit), out long left)
            ? Outcome.NotRefundable
            : asked.Remaining.Minor < left ? Outcome.Success : Outcome.RefundExceeded,
        _ => Outcome.Success,
    };

    /// <summary>Whether the terms of a collection or a correction allow it. Funds are not considered.</summary>
    public Outcome Authorize(Transfer transfer)
    {
        (int from, long amount) = (transfer.From, transfer.Amount.Minor);
        return transfer.Terms switch
        {
            TransferTerms.Collection when _allowances.GetValueOrDefault((from, transfer.To)) < amount =>
                Outcome.AllowanceExceeded,
            TransferTerms.Correction(var deposit, var signer) =>
                !_deposits.TryGetValue((from, deposit), out long left) ? Outcome.NotRefundable
                : left < amount ? Outcome.RefundExceeded
                : signer == from ? Outcome.Success
                : !GuardiansOf(from).Members.Contains(signer) ? Outcome.NotGuardian
                : IsApproved(new Setting.ApproveCorrection(from, deposit, new Money(left - amount))) ? Outcome.Success
                : Outcome.NotApproved,
            _ => Outcome.Success,
        };
    }

    /// <summary>Takes a successful transfer.</summary>
    public void Apply(Transfer transfer)
    {
        switch (transfer.Terms)
        {
            case TransferTerms.Collection:
                _allowances[(transfer.From, transfer.To)] -= transfer.Amount.Minor;
                break;
            case TransferTerms.Correction correction:
                _deposits[(transfer.From, correction.Deposit)] -= transfer.Amount.Minor;
                HistoryOf(transfer.From).Add(transfer);
                break;
            case Setting.Allow allow:
                _allowances[(transfer.From, allow.Collector)] = allow.Amount.Minor;
                break;
            case Setting.Guardians guardians:
                _guardians[transfer.From] = guardians;
                _history.Remove(transfer.From);
                break;
            case Setting.DisplayName name:
                _names[transfer.From] = name.Text;
                break;
            case Setting.Approval approval:
                HistoryOf(approval.Account).Add(transfer);
                break;
        }
    }

    private static bool IsLeft((int Collector, long Minor) allowance) => allowance.Minor > 0;

    private Outcome DecideNamed(int owner, int[] named) =>
        named.Contains(owner) ? Outcome.SelfTransfer : named.All(exists) ? Outcome.Success : Outcome.UnknownAccount;

    private Setting.Guardians GuardiansOf(int account) => _guardians.GetValueOrDefault(account, Setting.Guardians.None);

    private List<Transfer> HistoryOf(int account) =>
        _history.TryGetValue(account, out List<Transfer>? history) ? history : _history[account] = [];

    private bool IsApproved(Setting.Approval wanted)
    {
        TransferId? deposit = (wanted as Setting.ApproveCorrection)?.Deposit;
        int approvals = Enumerable.Reverse(_history.GetValueOrDefault(wanted.Account, []))
            .TakeWhile(each => each.Terms is not TransferTerms.Correction made || made.Deposit != deposit)
            .Where(each => each.Terms is Setting.Approval
                && (each.Terms as Setting.ApproveCorrection)?.Deposit == deposit)
            .DistinctBy(each => each.From).Count(each => each.Terms == wanted);
        return approvals > 0 && approvals >= GuardiansOf(wanted.Account).Threshold;
    }
}
