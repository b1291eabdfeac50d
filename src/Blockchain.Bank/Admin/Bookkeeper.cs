using System.Buffers.Binary;
using Blockchain.Bank.Service;
using Blockchain.Core;
using Blockchain.Core.Audit;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Http;
using Blockchain.Host.Terminal;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Records the operator's orders in the chain. An order is booked only on a fully recovered ledger and
/// acknowledged only when it is on disk, so a keyed deposit counts once across crashes, restores and failovers.
/// </summary>
/// <param name="find">Finds an account by name or number.</param>
internal sealed class Bookkeeper(BankService service, Func<BankProcess, string, Account> find)
{
    private readonly OrderRunner _orders = new(service);

    public Task<BookingDto> DepositAsync(DepositBody body, CancellationToken cancel)
    {
        string memo = body.Memo ?? string.Empty;
        ThrowIfInvalid(FieldText.ParseAmount(body.Amount, out Money amount)
            ?? FieldText.CheckMemo(memo) ?? FieldText.CheckKey(body.Key));
        TransferId id = new(BinaryPrimitives.ReadUInt128BigEndian(Guid.CreateVersion7().ToByteArray(bigEndian: true)));
        return _orders.RunAsync(Deposit, cancel);

        BookingDto? Deposit(BankProcess bank)
        {
            Account account = find(bank, body.Account);
            OperatorOrder.Deposit order = new(account.Id, amount, id, memo, body.Key ?? string.Empty);
            KeyUse use = KeyUse.Of(new Transfer(id, Limits.Bank, account.Id, amount, memo, 0, order.Key), bank.Ledger);
            if (use is not { First: { } first, Block: var index })
            {
                ThrowIfLookalike(bank.Ledger, order, body.AllowSimilar);
                return Book(bank, order, body.Confirm) is { } booked ? booked with { Txid = id.ToString() } : null;
            }

            return use.IsRetry
                ? Unchanged(account) with { Block = index, Txid = first.Id.ToString() }
                : throw OrderRunner.Conflict(
                    "payment-key-used",
                    $"the idempotency key {order.Key} belongs to another deposit (block {index}: "
                        + $"{Wording.With(bank.Ledger).Of(first)}, memo \"{first.Memo}\"). Choose another key.");
        }
    }

    public Task<BookingDto> SetLimitAsync(LimitBody body, CancellationToken cancel)
    {
        ThrowIfInvalid(FieldText.ParseAmount(body.Amount, out Money limit, allowZero: true));
        return _orders.RunAsync(
            bank => find(bank, body.Account) is var account && account.CreditLimit == limit && !account.IsClosed
                ? KeepLimit(bank, account)
                : Book(bank, new OperatorOrder.Limit(account.Id, limit), body.Confirm),
            cancel);
    }

    public Task<BookingDto> CloseAsync(CloseBody body, CancellationToken cancel) => _orders.RunAsync(
        bank => find(bank, body.Account) is var account && account.IsClosed
            ? Unchanged(account)
            : Book(bank, new OperatorOrder.Close(account.Id), body.Confirm),
        cancel);

    public Task<UpgradeDto> UpgradeAsync(int format, bool confirm, CancellationToken cancel)
    {
        ThrowIfInvalid(format is Block.BookkeepingFormat or Block.MandateFormat ? null : "the format must be 3 or 4.");
        return _orders.RunAsync(
            bank =>
            {
                FormatGuard.RequireConfirmation(bank, (byte)format, confirm);
                bool isDue = bank.Ledger.Format < format;
                return !isDue || _orders.TryAppend(bank, new BankInput.Book(Order: null) { Format = (byte)format })
                    ? new UpgradeDto(bank.Ledger.Format, isDue)
                    : null;
            },
            cancel);
    }

    private static BookingDto Unchanged(Account account) => new(
        account.Id, account.Name, Changed: false, Block: null, Txid: null, account.Balance.ToString(),
        account.CreditLimit.ToString(), account.IsClosed);

    // The bank cannot take a deposit back, so a key that was probably retyped needs confirmation, not just a warning.
    private static void ThrowIfLookalike(LedgerState ledger, OperatorOrder.Deposit order, bool isConfirmed)
    {
        Func<string, string> formOf = isConfirmed ? KeyForms.Visible : KeyForms.Retyped;
        string form = formOf(order.Key);
        if (order.Key.Length > 0 && ledger.KeyedDeposits.FirstOrDefault(each =>
            (each.To, each.Amount) == (order.Account, order.Amount) && formOf(each.PaymentKey) == form) is { } first)
        {
            string remedy = KeyForms.Visible(first.PaymentKey) == KeyForms.Visible(order.Key)
                ? "a clearly different one"
                : "add --allow-similar";
            throw OrderRunner.Conflict(
                "key-lookalike",
                $"'{order.Key}' seems to be deposited already as '{first.PaymentKey}'. Use that key, or {remedy} to "
                    + "deposit again.");
        }
    }

    private static void ThrowIfInvalid(string? error)
    {
        if (error is not null)
        {
            throw new ApiException(StatusCodes.Status400BadRequest, ProblemTypes.BadRequest, "Invalid input", error);
        }
    }

    // Unlike a closing or a deposit, a limit may have been changed again in blocks that an idle copy lacks.
    // Reporting it as unchanged is true only once the bank has stopped accepting those, as for any valid order.
    private BookingDto? KeepLimit(BankProcess bank, Account account)
    {
        if (bank.IsComplete)
        {
            return Unchanged(account);
        }

        service.Step(new BankInput.OperatorWaiting());
        return null;
    }

    private BookingDto? Book(BankProcess bank, OperatorOrder order, bool isConfirmed)
    {
        Account account = bank.Ledger.Find(order.Account)!;
        if (bank.Ledger.Check(order) is var fault and not LedgerFault.None)
        {
            throw OrderRunner.Conflict("refused", account.IsClosed
                ? $"the account of {account.Name} is closed."
                : $"{fault.Describe()}; {account.Name} has {account.Balance}.");
        }

        FormatGuard.RequireConfirmation(bank, order.Format, isConfirmed);
        long index = bank.Ledger.Count;
        if (!_orders.TryAppend(bank, new BankInput.Book(order)))
        {
            return null;
        }

        service.Log.AdminCommand("book", Wording.With(bank.Ledger).Of(order));
        string? warning = string.Join(' ', bank.ClockWarnings) is { Length: > 0 } text ? text : null;
        return Unchanged(account) with { Changed = true, Block = index, ClockWarning = warning };
    }
}
