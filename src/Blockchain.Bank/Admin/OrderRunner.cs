using Blockchain.Bank.Service;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Runs the operator's commands that append to the chain. One that is refused writes nothing.</summary>
internal sealed class OrderRunner(BankService service)
{
    public const string NeedsHttps =
        "Over plain HTTP, others on the network could read them and take the members' keys. Put the web listener "
        + "behind HTTPS, and start the bank with that address as --web-url (docs/setup.md).";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    public static ApiException Conflict(string type, string message) =>
        new(StatusCodes.Status409Conflict, ProblemTypes.Prefix + type, "The order is refused", message);

    /// <summary>The order took effect, but a later step failed. Programs know this error as a refusal.</summary>
    public static ApiException Unfinished(string message) =>
        new(StatusCodes.Status409Conflict, ProblemTypes.Prefix + "refused", "The order is unfinished", message)
        {
            StatedOutcome = WriteOutcome.Applied.Name(),
        };

    public static ApiException ClockInDoubt(BankProcess bank) =>
        Conflict("clock-in-doubt", string.Join(' ', bank.ClockWarnings.Append("Nothing was changed.")));

    /// <summary>Refuses a deposit or an import, and its dry run, if the books could not be kept private.</summary>
    public static void RequireEncryption(BankService service)
    {
        if (service.IsUnencrypted)
        {
            throw Conflict("unencrypted", $"nothing was booked: this would begin real books. {NeedsHttps}");
        }
    }

    /// <summary>Gives the bank an order that the ledger allows. Call it only from <see cref="RunAsync"/>.</summary>
    /// <returns>False if the bank was idle. It then gives its clients time to reconnect.</returns>
    public bool TryAppend(BankProcess bank, BankInput order)
    {
        if (bank.IsClockUnconfirmed)
        {
            throw ClockInDoubt(bank);
        }

        bool isComplete = bank.IsComplete;
        service.Step(order);
        return isComplete;
    }

    /// <summary>Runs a change on the event loop as soon as the bank can decide it, and waits for the disk.</summary>
    /// <param name="change">Returns null to be run again later.</param>
    public async Task<T> RunAsync<T>(Func<BankProcess, T?> change, CancellationToken cancel)
        where T : class
    {
        // The loop may still be in the change, or come to it, when a stopping bank has already failed the call.
        using CancellationTokenSource call = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        bool isHandedOver = false;
        try
        {
            return await RunUntilDurableAsync(Track, call.Token);
        }
        catch (BankBusyException busy)
        {
            await call.CancelAsync();
            if (Volatile.Read(ref isHandedOver))
            {
                throw BankBusyException.Unconfirmed();
            }

            busy.IsNotApplied = true;
            throw;
        }

        T? Track(BankProcess bank)
        {
            long before = bank.Ledger.Count;
            bool wasHandedOver = Interlocked.Exchange(ref isHandedOver, true);
            T? result = call.IsCancellationRequested ? null : change(bank);
            Volatile.Write(ref isHandedOver, wasHandedOver || bank.Ledger.Count > before);
            return result;
        }
    }

    private async Task<T> RunUntilDurableAsync<T>(Func<BankProcess, T?> change, CancellationToken cancel)
        where T : class
    {
        long started = service.Time.GetTimestamp();
        long count = 0;
        T result = await service.Waits.RetryAsync(TryChange, static bank => bank.IsComplete && bank.IsOrderDue, cancel);
        await service.Waits.UntilAsync(bank => bank.DurableCount >= count, cancel);
        return result;

        T? TryChange(BankProcess bank)
        {
            if (bank.CanDecideOrders && !bank.IsOrderDue)
            {
                // The members are having their turn. The protocol bounds that wait, and it is no failure.
                started = service.Time.GetTimestamp();
                return null;
            }

            if (bank.CanDecideOrders && !cancel.IsCancellationRequested)
            {
                T? changed = change(bank);
                count = bank.Ledger.Count;
                return changed;
            }

            if (bank.Phase == BankPhase.Alarmed || service.Time.GetElapsedTime(started) > Timeout)
            {
                throw Conflict(
                    "not-ready",
                    $"the bank is not accepting changes: {BankStates.Reason(bank) ?? "it is busy"}. "
                        + "Nothing was changed.");
            }

            return null;
        }
    }
}
