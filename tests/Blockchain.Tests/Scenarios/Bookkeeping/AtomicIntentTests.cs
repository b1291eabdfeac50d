using Blockchain.Client.Files;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Tests.Scenarios.Bookkeeping;

public sealed class AtomicIntentTests
{
    private static readonly Transfer[] Batch = SampleBooks.Atomic(Row(1, "a"), Row(2, "b"), Row(3, "c"));

    [Fact]
    public void A_log_cut_anywhere_holds_the_whole_batch_or_none_of_it()
    {
        using TemporaryFolder folder = new();
        string path = folder.File("intents.log");
        using (IntentLog log = IntentLog.Open(path, out _))
        {
            Array.ForEach(Batch, log.Accept);
            log.Flush(durably: true);
        }

        byte[] bytes = File.ReadAllBytes(path);
        for (int length = bytes.Length; length > 0; length -= 20)
        {
            File.WriteAllBytes(path, bytes[..length]);
            using IntentLog log = IntentLog.Open(path, out IReadOnlyList<Transfer> open);
            open.Should().Equal(length == bytes.Length ? Batch : []);
        }
    }

    [Fact]
    public void A_batch_is_acknowledged_requested_and_cancelled_as_a_unit()
    {
        IntentBook book = new();
        Transfer[] all = [Row(8, ""), .. Batch, Row(9, "c")];
        Array.ForEach(all, transfer => book.Accept(transfer));

        book.Persisted(3).Should().Equal(all[0]);
        book.Persisted(4).Should().Equal(Batch);
        book.Cancellable(Batch[1].Id).Should().Equal(all[1..].Select(transfer => transfer.Id));
        book.TakeBatch(100).Should().Equal(all[0]);
        book.TakeBatch(1).Should().Equal(Batch);
        book.MarkSent(Batch);
        book.Cancellable(all[^1].Id).Should().BeEmpty();
    }

    private static Transfer Row(uint id, string key) => new(new TransferId(id), 1, 2, new Money(1), "", 0, key);
}
