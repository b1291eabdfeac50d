using System.Buffers.Binary;
using Blockchain.Bank.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Csv;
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

    public static TransferId NewId() =>
        new(BinaryPrimitives.ReadUInt128BigEndian(Guid.CreateVersion7().ToByteArray(bigEndian: true)));

    /// <summary>Reads a value date; null means none. A blank date is an error: it is usually an unset variable.
    /// </summary>
    public static DateOnly? ReadDate(string? text)
    {
        ThrowIfInvalid(CellDate.Parse(text ?? string.Empty, out DateOnly? date)
            ?? (text is not null && date is null ? "the date is empty. Write it as YYYY-MM-DD." : null));
        return date;
    }

    public Task<BookingDto> DepositAsync(DepositBody body, CancellationToken cancel)
    {
        string memo = body.Memo ?? string.Empty;
        ThrowIfInvalid(FieldText.ParseAmount(body.Amount, out Money amount)
            ?? FieldText.CheckMemo(memo) ?? FieldText.CheckKey(body.Key));
        (TransferId id, DateOnly? date, string key) = (NewId(), ReadDate(body.Date), body.Key ?? string.Empty);
        return _orders.RunAsync(Deposit, cancel);

        BookingDto? Deposit(BankProcess bank)
        {
            Account account = find(bank, body.Account);
            OperatorOrder.Deposit order = new(account.Id, amount, id, memo, key) { ValueDate = date };
            DepositCheck check = DepositCheck.Of(
                bank, order, bank.Ledger.KeyedDeposits,
                earlier => !body.AllowSimilar && KeyForms.Retyped(earlier) == KeyForms.Retyped(key));
            ThrowIfRefused(check.Refusal);
            if (check.Repeats is var (first, index))
            {
                return Unchanged(account) with { Block = index, Txid = first.ToString(), DryRun = body.DryRun };
            }

            if (body.DryRun)
            {
                FormatGuard.RequireConfirmation(bank, order.Format, body.Confirm);
                Money after = new(account.Balance.Minor + amount.Minor);
                return Unchanged(account) with { Balance = after.ToString(), DryRun = true };
            }

            return Book(bank, order, body.Confirm) is { } booked ? booked with { Txid = id.ToString() } : null;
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
            : Book(bank, new OperatorOrder.Close(account.Id), body.Confirm) is { } closed
                ? closed with { Unguarded = FindUnguarded(bank.Ledger, account.Id) }
            : null,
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

    private static string[]? FindUnguarded(LedgerState ledger, int closed) => ledger.Accounts
        .Where(ward => !ward.IsClosed && ward.Mandate.Guardians.Members.Contains(closed) && !ledger.IsRecoverable(ward))
        .Select(ward => ward.Name).ToArray() is [_, ..] names ? names : null;

    private static BookingDto Unchanged(Account account) => new(
        account.Id, account.Name, Changed: false, Block: null, Txid: null, account.Balance.ToString(),
        account.CreditLimit.ToString(), account.IsClosed);

    private static void ThrowIfRefused((string Type, string Message)? refusal)
    {
        if (refusal is var (type, message))
        {
            throw OrderRunner.Conflict(type, message);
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
        ThrowIfRefused(DepositCheck.FindFault(bank.Ledger, order));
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
