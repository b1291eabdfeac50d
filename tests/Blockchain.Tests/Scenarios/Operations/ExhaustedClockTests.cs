using Blockchain.Bank.Store;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Tests.Scenarios.Operations;

public sealed class ExhaustedClockTests
{
    [Fact]
    public async Task A_bank_explains_why_a_ledger_with_an_exhausted_clock_cannot_continue()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("bob"));
        await site.StopBankAsync();
        using (SqliteLedgerStore store = SqliteLedgerStore.Open(site.Folder))
        {
            LedgerState ledger = LedgerReplay.Run(store);
            Block.View view = new(
                ledger.Epoch + 1, new(new Token(long.MaxValue, 0), 0), ledger.Bookings.LatestMs, [], ledger.BankKey)
            { Format = ledger.Format };
            store.Append(new LedgerBatch(ledger.Count, [view], [view.HashAfter(ledger.Head)], null));
            store.Close();
        }

        IntegrityException fault = await Assert.ThrowsAsync<IntegrityException>(() => site.StartBankAsync());

        fault.Message.Should().Contain("exhausted the Lamport clock");
    }
}
