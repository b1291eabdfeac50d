using System.Buffers.Binary;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Service;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Records the operator's orders in the chain. An order is booked only on a fully recovered ledger and
/// acknowledged only when it is on disk, so a keyed deposit counts once across crashes, restores and failovers.
/// </summary>
/// <param name="find">Finds an account by name or number.</param>
internal sealed class Bookkeeper(BankService service, Func<BankProcess, string, Account> find)
{
    private readonly OrderRunner _orders = new(service);
    private readonly DepositBatcher _batcher = new();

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

    public static ExpectedTotal? ReadTotal(string? text)
    {
        if (text is null)
        {
            return null;
        }

        ThrowIfInvalid(MemberCells.ReadTotal(text, out Money total));
        return new ExpectedTotal(total);
    }

    public Task<BookingDto> DepositAsync(DepositBody body, CancellationToken cancel)
    {
        OrderRunner.RequireEncryption(service);
        DepositRequest request = Read(body);
        return _orders.RunAsync(bank => Deposit(bank, request, isChecked: false), cancel);
    }

    /// <summary>A deposit that is repeated or refused ends a batch, and is answered alone once it comes first.
    /// </summary>
    public Task<DepositBatchDto> DepositAsync(DepositBatchBody batch, CancellationToken cancel)
    {
        OrderRunner.RequireEncryption(service);
        DepositRequest[] requests = [.. batch.Deposits.Select(Read)];
        return _orders.RunAsync(DepositFirst, cancel);

        DepositBatchDto? DepositFirst(BankProcess bank)
        {
            if (batch.DepositCount is { } count && count != MoneyBooks.CountDeposits(bank.Ledger))
            {
                throw OrderRunner.Conflict(
                    DepositSender.Overtaken, "other deposits were booked since this list was checked. Check it again.");
            }

            if (_batcher.Take(bank, requests) is [_, ..] orders)
            {
                return BookTogether(bank, orders);
            }

            return Deposit(bank, requests[0], isChecked: true) is { } result ? new([result]) : null;
        }
    }

    public Task<BookingDto> SetLimitAsync(LimitBody body, CancellationToken cancel)
    {
        ThrowIfInvalid(FieldText.ParseAmount(body.Amount, out Money limit, allowZero: true));
        return _orders.RunAsync(
            bank => find(bank, body.Account) is var account && account.CreditLimit == limit && !account.IsClosed
                ? KeepLimit(bank, account)
                : Book(bank, new OperatorOrder.Limit(account.Id, limit)),
            cancel);
    }

    public Task<BookingDto> CloseAsync(CloseBody body, CancellationToken cancel) =>
        _orders.RunAsync(bank => Close(bank, body), cancel);

    /// <summary>A bank upgrades an older ledger with its first view. This ends the wait of an idle one.</summary>
    public Task<UpgradeDto> UpgradeAsync(CancellationToken cancel)
    {
        bool wasOlder = false;
        return _orders.RunAsync(Upgrade, cancel);

        UpgradeDto? Upgrade(BankProcess bank)
        {
            if (bank.Ledger.Format == Block.NewestFormat)
            {
                return new UpgradeDto(bank.Ledger.Format, wasOlder);
            }

            wasOlder = true;
            _orders.TryAppend(bank, new BankInput.OperatorWaiting());
            return null;
        }
    }

    private static DepositRequest Read(DepositBody body)
    {
        ThrowIfInvalid(FieldText.ParseAmount(body.Amount, out Money amount)
            ?? FieldText.CheckMemo(body.Memo ?? string.Empty) ?? FieldText.CheckKey(body.Key));
        return new DepositRequest(body, NewId(), amount, ReadDate(body.Date)) { Total = ReadTotal(body.ExpectTotal) };
    }

    // This is how an operator learns the outcome of a deposit that had no idempotency key.
    private static string DescribeLatest(BankProcess bank, Account account, Money amount)
    {
        if (bank.Ledger.UnkeyedDeposits.Concat(bank.Ledger.KeyedDeposits)
            .Where(each => (each.To, each.Amount) == (account.Id, amount) && CallKey.IsUnnamed(each.PaymentKey))
            .OrderBy(each => each.UnixMs).LastOrDefault() is not { } latest)
        {
            return $"{account.Name} has no deposit of {amount} without a key.";
        }

        bank.Ledger.TryFind(latest.Id, out long block, out _);
        return $"{account.Name} last received {amount} without a key in block {block}, at "
            + $"{DateTimeOffset.FromUnixTimeMilliseconds(latest.UnixMs):u}"
            + (latest.Memo is "" ? "." : $", with the memo \"{latest.Memo}\".");
    }

    private static BookingDto WithConsequences(BookingDto closed, LedgerState ledger)
    {
        OwedRow[] unpaid = OwedRow.All(ledger, each => each.Payer == closed.Id || each.Collector == closed.Id);
        return closed with { Unguarded = FindUnguarded(ledger, closed.Id), Unpaid = unpaid is [] ? null : unpaid };
    }

    private static string[]? FindUnguarded(LedgerState ledger, int closed) => ledger.Accounts
        .Where(ward => !ward.IsClosed && ward.Mandate.Guardians.Members.Contains(closed)
            && !ledger.IsRecoverableWithout(ward, closed))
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

    /// <param name="isChecked">Whether it is a row of a list, whose check has compared it with earlier deposits.
    /// </param>
    private BookingDto? Deposit(BankProcess bank, DepositRequest request, bool isChecked)
    {
        DepositBody body = request.Body;
        Account account = find(bank, body.Account);
        DepositCheck check = request.Check(bank, account, bank.Ledger.KeyedDeposits);
        ThrowIfRefused(check.Refusal);
        string? note = request.Total?.Check(bank.Ledger.Total, check.Repeats is null ? request.Amount.Minor / 100m : 0);
        if (check.Repeats is var (first, index))
        {
            note = RowReader.Join(check.Reversal, note);
            return Unchanged(account) with { Block = index, Txid = $"{first}", DryRun = body.DryRun, Note = note };
        }

        ThrowIfRefused(isChecked ? null : request.FindTwin(bank.Ledger, account));
        OperatorOrder.Deposit order = request.To(account);
        if (body.DryRun)
        {
            Money after = new(account.Balance.Minor + order.Amount.Minor);
            note = order.Key is "" ? $"{note} {DescribeLatest(bank, account, order.Amount)}".TrimStart() : note;
            return Unchanged(account) with { Balance = after.ToString(), DryRun = true, Note = note };
        }

        return Book(bank, order) is { } booked ? booked with { Note = note } : null;
    }

    private BookingDto? Close(BankProcess bank, CloseBody body)
    {
        Account account = find(bank, body.Account);
        OperatorOrder.Close order = new(account.Id);
        BookingDto current = Unchanged(account) with { DryRun = body.DryRun };
        if (account.IsClosed)
        {
            return current;
        }

        ThrowIfRefused(DepositCheck.FindFault(bank.Ledger, order));
        BookingDto plan = WithConsequences(current with { DryRun = true }, bank.Ledger);
        if (body.DryRun)
        {
            return plan;
        }

        if (!body.Confirm && body.Strict != false && CloseCommand.ConsequencesOf(plan) is [_, ..] questions)
        {
            string summary =
                $"the account of {account.Name} was not closed. To close it for good all the same, add --yes:";
            throw OrderRunner.Conflict("confirmation-required", string.Join("\n  ", [summary, .. questions]));
        }

        return Book(bank, order) is { } closed ? WithConsequences(closed, bank.Ledger) : null;
    }

    private DepositBatchDto? BookTogether(BankProcess bank, List<OperatorOrder.Deposit> orders)
    {
        long first = bank.Ledger.Count;
        if (!_orders.TryAppend(bank, new BankInput.BookDeposits(orders)))
        {
            return null;
        }

        // The bank stops before a deposit that would take the total past its limit.
        IEnumerable<OperatorOrder> booked = orders.TakeWhile(order => bank.Ledger.TryFind(order.Id, out _, out _));
        return new DepositBatchDto([.. booked.Select((order, place) => Report(bank, order, first + place))]);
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

    private BookingDto? Book(BankProcess bank, OperatorOrder order)
    {
        ThrowIfRefused(DepositCheck.FindFault(bank.Ledger, order));
        long index = bank.Ledger.Count;
        return _orders.TryAppend(bank, new BankInput.Book(order)) ? Report(bank, order, index) : null;
    }

    private BookingDto Report(BankProcess bank, OperatorOrder order, long index)
    {
        service.Log.AdminCommand("book", Wording.With(bank.Ledger).Of(order));
        string? warning = string.Join(' ', bank.ClockWarnings) is { Length: > 0 } text ? text : null;
        return Unchanged(bank.Ledger.Find(order.Account)!) with
        {
            Changed = true,
            Block = index,
            Txid = (order as OperatorOrder.Deposit)?.Id.ToString(),
            ClockWarning = warning,
        };
    }
}
