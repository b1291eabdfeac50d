using Blockchain.Bank.Contracts;
using Blockchain.Bank.Service;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Carries out the operator's commands about the bank's time.</summary>
internal sealed class Timekeeper(BankService service)
{
    // A date without a zone may be local, and time zones reach 14 hours from UTC.
    private const long TimeZoneMs = 14 * 3_600_000;

    private readonly OrderRunner _orders = new(service);

    private long WallMs => service.Time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Records the bank's time in the chain, unless it already has one after this day.</summary>
    public Task<FinalizedDto> FinalizeAsync(string date, string? zone, CancellationToken cancel)
    {
        Period period = Parse(date, zone);
        bool wasOpen = false;
        return _orders.RunAsync(
            bank =>
            {
                if (!bank.Ledger.Bookings.IsFinal(period.UntilMs, WallMs))
                {
                    ThrowIfNotEnded(bank, period);
                    wasOpen = true;
                    if (!_orders.TryAppend(bank, new BankInput.RecordTime()))
                    {
                        return null;
                    }
                }

                service.Log.AdminCommand("finalize", $"{period.To:O}{period.Zone.Id?.Insert(0, " ")}");
                return new FinalizedDto($"{period.To:O}", wasOpen);
            },
            cancel);
    }

    /// <summary>Trusts the bank's clock if it shows this day.</summary>
    public Task<ConfirmedTimeDto> ConfirmAsync(string date, string? zone, CancellationToken cancel)
    {
        Period day = Parse(date, zone);
        (long nowMs, long slackMs) = (WallMs, zone is null ? TimeZoneMs : 0);
        if (day.From != day.To || nowMs < day.FromMs - slackMs || nowMs >= day.UntilMs + slackMs)
        {
            throw OrderRunner.Conflict(
                "wrong-date",
                $"the bank's clock shows {day.Zone.Format(nowMs)}, not {date}. If the clock is "
                    + "wrong, correct it; the bank needs no restart.");
        }

        service.Log.AdminCommand("confirm-date", $"{day.To:O}");
        ConfirmedTimeDto result = new(BlockJson.FormatTime(nowMs));
        return service.ChangeAsync(_ => ((BankInput)new BankInput.ConfirmClock(nowMs), result), cancel);
    }

    private static Period Parse(string date, string? zone)
    {
        try
        {
            return Period.Parse(date, date, zone);
        }
        catch (FormatException error)
        {
            throw new ApiException(
                StatusCodes.Status400BadRequest, ProblemTypes.BadRequest, "Invalid input", error.Message);
        }
    }

    private void ThrowIfNotEnded(BankProcess bank, Period period)
    {
        if (WallMs < period.UntilMs)
        {
            throw OrderRunner.Conflict(
                "not-ended", $"{period.To:O} has not ended in {period.Zone}, so it cannot be final.");
        }

        if (bank.BookingMs < period.UntilMs || bank.Ledger.Bookings.LatestMs > WallMs + BookingIndex.ClockToleranceMs)
        {
            throw OrderRunner.ClockInDoubt(bank);
        }
    }
}
