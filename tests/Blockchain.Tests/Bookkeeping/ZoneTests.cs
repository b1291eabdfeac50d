using System.Globalization;
using Blockchain.Bookkeeping.Statements;

namespace Blockchain.Tests.Bookkeeping;

public sealed class ZoneTests
{
    [Theory]
    [InlineData("utc", "2026", "2026-01-01T00:00Z", "2027-01-01T00:00Z")]
    [InlineData("America/Los_Angeles", "2024", "2024-01-01T08:00Z", "2025-01-01T08:00Z")]
    [InlineData(" america/los_angeles", "2024-03-10", "2024-03-10T08:00Z", "2024-03-11T07:00Z")]
    [InlineData("America/Los_Angeles", "2024-11-03", "2024-11-03T07:00Z", "2024-11-04T08:00Z")]
    [InlineData("Asia/Kathmandu", "2024-02", "2024-01-31T18:15Z", "2024-02-29T18:15Z")]
    [InlineData("Europe/Dublin", "2024-07-01", "2024-06-30T23:00Z", "2024-07-01T23:00Z")]
    [InlineData("America/Havana", "2024-03-10", "2024-03-10T05:00Z", "2024-03-11T04:00Z")] // Midnight is skipped.
    [InlineData("America/Havana", "2024-11-03", "2024-11-03T04:00Z", "2024-11-04T05:00Z")] // Midnight is repeated.
    [InlineData("America/Santiago", "2024-04-06", "2024-04-06T03:00Z", "2024-04-07T04:00Z")] // 24:00 becomes 23:00.
    [InlineData("America/St_Johns", "2010-11-07", "2010-11-07T02:30Z", "2010-11-08T03:30Z")] // 00:01 becomes 23:01.
    [InlineData("Pacific/Apia", "2011-12-30", "2011-12-30T10:00Z", "2011-12-30T10:00Z")] // The day is skipped.
    public void A_period_runs_from_one_local_midnight_to_another(string zone, string date, string from, string until)
    {
        Period period = Period.Parse(date, date, zone);

        (period.FromMs, period.UntilMs).Should().Be((Ms(from), Ms(until)));
        for (long time = period.FromMs - 7_200_000; time < period.UntilMs + 7_200_000; time += 900_000)
        {
            DateOnly day = period.Zone.DayOf(time);
            (day >= period.From && day <= period.To).Should().Be(time >= period.FromMs && time < period.UntilMs);
        }
    }

    [Theory]
    [InlineData("Pacific/Kiritimati")]
    [InlineData("Pacific/Pago_Pago")]
    public void The_ends_of_the_calendar_work_in_every_zone(string zone)
    {
        Period all = Period.Parse("0001", "9999", zone);

        all.FromMs.Should().BeLessThan(all.UntilMs);
        all.Zone.DayOf(long.MaxValue).Should().Be(DateOnly.MaxValue);
    }

    [Theory]
    [InlineData("")]
    [InlineData("PST")]
    [InlineData("America")]
    [InlineData("+02:00")]
    [InlineData("leapseconds")]
    [InlineData("localtime")]
    [InlineData("../zoneinfo/Asia/Tokyo")]
    public void Anything_but_a_zone_is_refused(string name) =>
        FluentActions.Invoking(() => Zone.Parse(name)).Should().Throw<FormatException>()
            .WithMessage("*is not a known time zone*");

    internal static long Ms(string time) =>
        DateTimeOffset.Parse(time, CultureInfo.InvariantCulture).ToUnixTimeMilliseconds();
}
