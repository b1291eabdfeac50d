using System.Globalization;
using Blockchain.Client.Service;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Terminal;

namespace Blockchain.Client.Application;

/// <summary>A request for a <see cref="Setting"/>, as a person or a program wrote it.</summary>
internal abstract record SettingOrder
{
    private SettingOrder()
    {
    }

    /// <summary>The idempotency key; null for none.</summary>
    public string? Key { get; init; }

    /// <summary>What is wrong with it whatever the ledger says; null if nothing is.</summary>
    public Rejection? Invalid => Check() ?? TransferOrder.CheckFields(null, string.Empty, Key, out _);

    /// <summary>The accounts that it names.</summary>
    private protected abstract IReadOnlyList<string> Accounts { get; }

    /// <summary>The transfer that makes a valid order's setting, or why the ledger would abort it.</summary>
    public async Task<(TransferOrder? Order, Rejection? Rejection)> ResolveAsync(
        IClientSession session, IdempotencyResolver keys)
    {
        await session.SyncAsync();
        Transfer? deposit = this is ApproveCorrection { Original: var original }
            ? await RefundOrder.FindAsync(session, original)
            : null;
        return await session.ReadAsync<(TransferOrder?, Rejection?)>(process =>
        {
            LedgerState ledger = process.Ledger;
            int[] ids = [.. Accounts.Select(name => ledger.Find(TransferOrder.Resolve(name, ledger) ?? 0)?.Id ?? 0)];
            if (Array.IndexOf(ids, 0) is >= 0 and var unknown)
            {
                return (null, Rejection.NoSuchAccount(Accounts[unknown], process.Id != 0));
            }

            if (CheckAgainst(ledger, ids, deposit) is { } refusal)
            {
                return (null, new Rejection(RejectionCode.Refused, refusal));
            }

            keys.Refresh(process);
            Setting setting = ToSetting(ids, deposit);
            string? fault = keys.FindFirst(Key ?? "") is null ? Explain(setting, process) : null;
            return fault is null
                ? (new TransferOrder("0", Money.Zero, string.Empty, Key ?? "") { Terms = setting }, null)
                : (null, new Rejection(RejectionCode.Refused, fault));
        });
    }

    private protected virtual Rejection? Check() =>
        Accounts.Select(TransferOrder.CheckAccount).FirstOrDefault(each => each is not null);

    private protected virtual string? CheckAgainst(LedgerState ledger, int[] ids, Transfer? deposit) => null;

    private protected abstract Setting ToSetting(int[] ids, Transfer? deposit);

    private static string? Explain(Setting setting, ClientProcess process)
    {
        LedgerState ledger = process.Ledger;
        Account? named = ledger.Find(setting.Accounts.FirstOrDefault());
        Outcome outcome =
            ledger.Decide(new Transfer(default, process.Id, Limits.Bank, Money.Zero, "", 0) { Terms = setting });
        return (outcome, setting) switch
        {
            (Outcome.Success, _) => null,
            _ when ledger.Find(process.Id) is null => Wording.Of(SubmitFault.NoAccount),
            (Outcome.AccountClosed, _) => "the account is closed.",
            (Outcome.SelfTransfer, _) => "an account cannot name itself.",
            (Outcome.NotGuardian, _) => $"you are not a guardian of {named!.Name}.",
            (Outcome.InvalidSetting, Setting.ApproveKey key) => named!.PublicKey == key.Key
                ? $"{named.Name} already has this key, so no more approvals are needed."
                : "this key has been used before. Run 'client recover' again in an empty folder to make another.",
            (Outcome.RefundExceeded, Setting.ApproveCorrection correction) =>
                "this deposit has already been corrected down to "
                    + $"{ledger.FindReversible(correction.Deposit)!.Value.Remaining}.",
            _ => $"the ledger would abort it: {outcome.Reason()}.",
        };
    }

    private static Money AmountOf(string text) =>
        FieldText.ParseAmount(text, out Money amount, allowZero: true) is null ? amount : Money.Zero;

    private static Rejection? Refuse(string? error) => error is null ? null : Rejection.Invalid(error);

    /// <param name="Amount">0 revokes.</param>
    public sealed record Allow(string Collector, string Amount) : SettingOrder
    {
        private protected override IReadOnlyList<string> Accounts => [Collector];

        private protected override Rejection? Check() =>
            base.Check() ?? Refuse(FieldText.ParseAmount(Amount, out _, allowZero: true));

        private protected override Setting ToSetting(int[] ids, Transfer? deposit) =>
            new Setting.Allow(ids[0], AmountOf(Amount));
    }

    /// <param name="Threshold">0 with no names.</param>
    public sealed record Guardians(string Threshold, IReadOnlyList<string> Names) : SettingOrder
    {
        private protected override IReadOnlyList<string> Accounts => Names;

        private int? Needed =>
            int.TryParse(Threshold, NumberStyles.None, CultureInfo.InvariantCulture, out int count) ? count : null;

        private protected override Rejection? Check() => base.Check() ?? Refuse(
            Names.Count > Limits.Guardians ? $"an account has at most {Limits.Guardians} guardians."
            : Needed >= Math.Min(1, Names.Count) && Needed <= Names.Count ? null
            : "the number of approvals comes first, and must be from 1 to the number of guardians.");

        private protected override string? CheckAgainst(LedgerState ledger, int[] ids, Transfer? deposit) =>
            ids.Distinct().Count() < ids.Length ? "a guardian is named twice."
            : ids.Select(ledger.Find).FirstOrDefault(account => account!.IsClosed) is { } closed
                ? $"the account of {closed.Name} is closed, so it could not approve anything."
            : null;

        private protected override Setting ToSetting(int[] ids, Transfer? deposit) =>
            new Setting.Guardians(Needed!.Value, [.. ids.Order()]);
    }

    /// <param name="Text">Empty removes the name.</param>
    public sealed record DisplayName(string Text) : SettingOrder
    {
        private protected override IReadOnlyList<string> Accounts => [];

        private protected override Rejection? Check() => Refuse(FieldText.CheckDisplayName(Text));

        private protected override Setting ToSetting(int[] ids, Transfer? deposit) =>
            new Setting.DisplayName(Text.Trim());
    }

    public sealed record ApproveKey(string Account, string NewKey) : SettingOrder
    {
        private protected override IReadOnlyList<string> Accounts => [Account];

        // Almost every mistyped key is not a point on the curve.
        private PublicKey? Parsed =>
            PublicKey.TryParse(NewKey, out PublicKey key) && new EcdsaP256().IsValid(key) ? key : null;

        private protected override Rejection? Check() => base.Check() ?? Refuse(Parsed is null
            ? "the key is incomplete or mistyped. Paste the whole line that 'client recover' printed."
            : null);

        private protected override Setting ToSetting(int[] ids, Transfer? deposit) =>
            new Setting.ApproveKey(ids[0], Parsed!.Value);
    }

    /// <param name="Original">The deposit's block index or id.</param>
    /// <param name="Amount">What is to be reversed in total, earlier corrections included, so that repeating the order
    /// never takes more. Null for the whole deposit.</param>
    public sealed record ApproveCorrection(string Original, string? Amount) : SettingOrder
    {
        private protected override IReadOnlyList<string> Accounts => [];

        private protected override Rejection? Check() =>
            RefundOrder.CheckOriginal(Original) ?? TransferOrder.CheckFields(Amount, string.Empty, null, out _);

        private protected override string? CheckAgainst(LedgerState ledger, int[] ids, Transfer? deposit) =>
            deposit is not { From: Limits.Bank } ? $"{Original} is not a deposit. 'history NAME' lists them."
            : Amount is not null && AmountOf(Amount).Minor > deposit.Amount.Minor
                ? $"the deposit was only {deposit.Amount}."
            : null;

        private protected override Setting ToSetting(int[] ids, Transfer? deposit) => new Setting.ApproveCorrection(
            deposit!.To, deposit.Id, Amount is null ? Money.Zero : new(deposit.Amount.Minor - AmountOf(Amount).Minor));
    }
}
