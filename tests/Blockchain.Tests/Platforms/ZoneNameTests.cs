using Blockchain.Bookkeeping.Statements;
using Blockchain.Tests.Bookkeeping;

namespace Blockchain.Tests.Platforms;

/// <summary>IANA names on systems that know a zone by another name.</summary>
public sealed class ZoneNameTests
{
    private static readonly TimeZoneInfo[] Windows =
        [TimeZoneInfo.Utc, Fixed("W. Europe Standard Time", 60), Fixed("India Standard Time", 330)];

    [Theory]
    [InlineData("Europe/Berlin", "2026-01-01 01:00 Europe/Berlin")]
    [InlineData("europe/zurich", "2026-01-01 01:00 Europe/Zurich")]
    [InlineData("Asia/Kolkata", "2026-01-01 05:30 Asia/Kolkata")]
    [InlineData("Asia/Calcutta", "2026-01-01 05:30 Asia/Calcutta")]
    [InlineData("Etc/UTC", "2026-01-01 00:00 Etc/UTC")]
    [InlineData("w. europe standard time", "2026-01-01 01:00 W. Europe Standard Time")]
    public void Windows_accepts_IANA_names_and_its_own(string name, string expected) =>
        Zone.Find(name, Windows, isWindows: true).Format(ZoneTests.Ms("2026-01-01T00:00Z")).Should().Be(expected);

    [Theory]
    [InlineData("Europe/Atlantis")]
    [InlineData("Antarctica/Troll")] // Windows has no such zone.
    [InlineData("Asia/Tokyo")] // This list lacks it.
    public void Windows_does_not_substitute_another_zone(string name) =>
        FluentActions.Invoking(() => Zone.Find(name, Windows, isWindows: true))
            .Should().Throw<FormatException>().WithMessage("*is not a known time zone*");

    [Fact]
    public void Linux_accepts_an_old_name_that_its_database_lacks() =>
        Zone.Find("Asia/Calcutta", [TimeZoneInfo.Utc, Fixed("Asia/Kolkata", 330)], isWindows: false)
            .Format(ZoneTests.Ms("2026-01-01T00:00Z")).Should().Be("2026-01-01 05:30 Asia/Calcutta");

    private static TimeZoneInfo Fixed(string id, int minutes) =>
        TimeZoneInfo.CreateCustomTimeZone(id, TimeSpan.FromMinutes(minutes), id, id);
}
