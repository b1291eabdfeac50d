using System.Text;
using Blockchain.Bank.Treasurer.Downloads;

namespace Blockchain.Tests.Bank.Treasurer;

/// <summary>Downloads that the page has converted to UTF-8.</summary>
public sealed class ConvertedDownloadTests
{
    private const string May = "Date,IBAN,Amount,Memo\n2026-05-03,A1,30.00,Příspěvek\n";

    // Ledgers of 0.11.0 have these keys, and the memo as that release decoded it.
    [Theory]
    [InlineData(1250, "Pøíspìvek", "download-9552203b99bd3a")]
    [InlineData(1200, "Příspěvek", "download-77c569da3c7c73")]
    public async Task The_keys_come_from_the_original_bytes_in_whichever_encoding_they_are_read(
        int codePage, string firstMemo, string prefix)
    {
        await using Desk desk = await Desk.StartAsync();
        byte[] original = (CodePagesEncodingProvider.Instance.GetEncoding(codePage) ?? Encoding.Unicode).GetBytes(May);
        DownloadRequest request =
            Desk.Download(May.Replace("Příspěvek", firstMemo), ("A1", "ann")) with { Original = original };

        await desk.BookAsync(request);

        (await desk.Site.Bank.Service.ReadAsync(bank => bank.Ledger.KeyedDeposits[0].PaymentKey, default))
            .Should().Be($"{prefix}:ann:2");
        Desk.StatesOf(await desk.BookAsync(request)).Should().Equal("ann DEPOSITED_BEFORE");
        Desk.StatesOf(await desk.BookAsync(Desk.Download(May) with { Original = original }))
            .Should().Equal("ann DEPOSITED_BEFORE");
        (await desk.Site.BalancesAsync()).Should().Be("club 0.00, ann 30.00, bob 0.00");
    }
}
