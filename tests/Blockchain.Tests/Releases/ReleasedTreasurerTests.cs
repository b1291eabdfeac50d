using System.Text.Json.Nodes;
using Blockchain.Bank.Treasurer;
using Microsoft.Extensions.Time.Testing;

namespace Blockchain.Tests.Releases;

/// <summary>The access to the treasurer's page that 0.11.0 stored, and the ledger of its downloads.</summary>
public sealed class ReleasedTreasurerTests : IDisposable
{
    private static readonly Release Release = new("0.11.0");
    private static readonly string OtherKey = new('c', 64);
    private readonly JsonNode _expected = Release.Expected("treasurer.tar.gz");
    private readonly TemporaryFolder _data = new();

    public ReleasedTreasurerTests() => Release.Unpack("treasurer.tar.gz", _data.Path);

    public void Dispose() => _data.Dispose();

    [Fact]
    public Task The_ledger_has_the_deposits() =>
        ReleasedLedgerTests.ShouldMatchAsync(Path.Combine(_data.Path, "bank"), _expected);

    [Fact]
    public void A_browser_stays_signed_in_and_its_invitation_stays_used()
    {
        TreasurerAccess access = Open("treasurer", daysAfterExpiry: -1);

        access.SignIn($"{_expected["invitation"]}", OtherKey).Should().BeFalse();

        access.FindHolder($"{_expected["browserKey"]}").Should().Be("treasurer");
        access.FindSite().Should().Be("https://treasurer.test/");
    }

    [Theory]
    [InlineData(-1, true)]
    [InlineData(1, false)]
    public void An_open_invitation_works_until_it_expires(int daysAfterExpiry, bool works) =>
        Open("invited", daysAfterExpiry).SignIn($"{_expected["invitation"]}", OtherKey).Should().Be(works);

    private TreasurerAccess Open(string folder, int daysAfterExpiry) => new(
        Path.Combine(_data.Path, folder),
        new FakeTimeProvider(((DateTimeOffset)_expected["invitationExpires"]!).AddDays(daysAfterExpiry)));
}
