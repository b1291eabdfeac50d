using System.Globalization;
using Blockchain.Client.Service;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Application;

/// <summary>A request for a <see cref="Setting"/>, as a person or a program wrote it.</summary>
internal abstract record SettingOrder : Order
{
    public override Requirement Requirement => Requirement.ResolvedOrder;

    /// <summary>The accounts that it names.</summary>
    protected abstract IReadOnlyList<string> Accounts { get; }

    public override async Task<Resolution> ResolveAsync(IClientSession session, IdempotencyResolver keys)
    {
        Transfer? deposit = this is ApproveCorrection { Original: var original }
            ? (await RefundOrder.FindAsync(session, original))?.Movement?.Transfer
            : null;
        return await session.ReadAsync<Resolution>(process =>
        {
            LedgerState ledger = process.Ledger;
            int[] ids = [.. Accounts.Select(name => ledger.Find(TransferOrder.Resolve(name, ledger) ?? 0)?.Id ?? 0)];
            if (Array.IndexOf(ids, 0) is >= 0 and var unknown)
            {
                return Rejection.NoSuchAccount(Accounts[unknown], process.Id != 0);
            }

            if (CheckAgainst(ledger, ids, deposit) is { } refusal)
            {
                return refusal;
            }

            keys.Refresh(process);
            Setting setting = ToSetting(ids, deposit);
            Rejection? fault = keys.FindFirst(Key ?? "") is null ? Explain(setting, process) : null;
            return fault is null ? ToTransfer("0", Money.Zero, setting) : fault;
        });
    }

    protected override Rejection? Check() =>
        Accounts.Select(TransferOrder.CheckAccount).FirstOrDefault(each => each is not null);

    protected virtual Rejection? CheckAgainst(LedgerState ledger, int[] ids, Transfer? deposit) => null;

    protected abstract Setting ToSetting(int[] ids, Transfer? deposit);

    private static Rejection? Explain(Setting setting, ClientProcess process)
    {
        LedgerState ledger = process.Ledger;
        Account? named = ledger.Find(setting.Accounts.FirstOrDefault());
        Outcome outcome =
            ledger.Decide(new Transfer(default, process.Id, Limits.Bank, Money.Zero, "", 0) { Terms = setting });
        return (outcome, setting) switch
        {
            (Outcome.Success, _) => null,
            _ when ledger.Find(process.Id) is null => Rejection.Refused(Wording.Of(SubmitFault.NoAccount)),
            (Outcome.AccountClosed, _) => Rejection.Refused("the account is closed."),
            (Outcome.SelfTransfer, _) => Rejection.Refused("an account cannot name itself."),
            (Outcome.NotGuardian, _) => Rejection.Refused($"you are not a guardian of {named!.Name}."),
            (Outcome.InvalidSetting, Setting.ApproveKey key) => named!.PublicKey == key.Key
                ? Rejection.Refused($"{named.Name} already has this key, so no more approvals are needed.")
                : Rejection.Refused("this key has been used before.", Advice.RecoverAgain),
            (Outcome.RefundExceeded, Setting.ApproveCorrection correction) => Rejection.Refused(
                "this deposit has already been corrected down to "
                    + $"{ledger.FindReversible(correction.Deposit)!.Value.Remaining}."),
            _ => Rejection.Refused($"the ledger would abort it: {outcome.Reason()}."),
        };
    }

    /// <param name="Amount">0 revokes.</param>
    public sealed record Allow(string Collector, string Amount) : SettingOrder
    {
        protected override IReadOnlyList<string> Accounts => [Collector];

        protected override Rejection? Check() => base.Check() ?? CheckAmount(Amount, allowZero: true);

        protected override Setting ToSetting(int[] ids, Transfer? deposit) =>
            new Setting.Allow(ids[0], AmountOf(Amount));
    }

    /// <param name="Threshold">0 with no names.</param>
    public sealed record Guardians(string Threshold, IReadOnlyList<string> Names) : SettingOrder
    {
        protected override IReadOnlyList<string> Accounts => Names;

        private int? Needed =>
            int.TryParse(Threshold, NumberStyles.None, CultureInfo.InvariantCulture, out int count) ? count : null;

        protected override Rejection? Check() => base.Check() ?? Malformed(Names.Count switch
        {
            > Limits.Guardians => $"an account has at most {Limits.Guardians} guardians.",
            var count when Needed >= Math.Min(1, count) && Needed <= count => null,
            _ => "the number of approvals comes first, and must be from 1 to the number of guardians.",
        });

        protected override Rejection? CheckAgainst(LedgerState ledger, int[] ids, Transfer? deposit)
        {
            if (ids.Distinct().Count() < ids.Length)
            {
                return Rejection.Refused("a guardian is named twice.");
            }

            return ids.Select(ledger.Find).FirstOrDefault(account => account!.IsClosed) is { } closed
                ? Rejection.Refused($"the account of {closed.Name} is closed, so it could not approve anything.")
                : null;
        }

        protected override Setting ToSetting(int[] ids, Transfer? deposit) =>
            new Setting.Guardians(Needed!.Value, [.. ids.Order()]);
    }

    /// <param name="Text">Empty removes the name.</param>
    public sealed record DisplayName(string Text) : SettingOrder
    {
        protected override IReadOnlyList<string> Accounts => [];

        protected override Rejection? Check() => Malformed(FieldText.CheckDisplayName(Text));

        protected override Setting ToSetting(int[] ids, Transfer? deposit) =>
            new Setting.DisplayName(Text.Trim());
    }

    public sealed record ApproveKey(string Account, string NewKey) : SettingOrder
    {
        protected override IReadOnlyList<string> Accounts => [Account];

        // Almost every mistyped key is not a point on the curve.
        private PublicKey? Parsed =>
            PublicKey.TryParse(NewKey, out PublicKey key) && new EcdsaP256().IsValid(key) ? key : null;

        protected override Rejection? Check() => base.Check() ?? (Parsed is null
            ? Rejection.Invalid("the key is incomplete or mistyped.", Advice.CopyKeyAgain)
            : null);

        protected override Setting ToSetting(int[] ids, Transfer? deposit) =>
            new Setting.ApproveKey(ids[0], Parsed!.Value);
    }

    /// <param name="Original">The deposit's block index or id.</param>
    /// <param name="Amount">What is to be reversed in total, earlier corrections included, so that repeating the order
    /// never takes more. Null for the whole deposit.</param>
    public sealed record ApproveCorrection(string Original, string? Amount) : SettingOrder
    {
        protected override IReadOnlyList<string> Accounts => [];

        protected override Rejection? Check() => RefundOrder.CheckOriginal(Original) ?? CheckAmount(Amount);

        protected override Rejection? CheckAgainst(LedgerState ledger, int[] ids, Transfer? deposit)
        {
            if (deposit is not { From: Limits.Bank })
            {
                return Rejection.Refused($"{Original} is not a deposit.", Advice.ListDeposits);
            }

            return Amount is not null && AmountOf(Amount).Minor > deposit.Amount.Minor
                ? Rejection.Refused($"the deposit was only {deposit.Amount}.")
                : null;
        }

        protected override Setting ToSetting(int[] ids, Transfer? deposit) => new Setting.ApproveCorrection(
            deposit!.To, deposit.Id, Amount is null ? Money.Zero : new(deposit.Amount.Minor - AmountOf(Amount).Minor));
    }
}
