using Blockchain.Bank.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;

namespace Blockchain.Tests.Bank;

public sealed class LinkRegistryTests
{
    private readonly LinkRegistry _links = new();
    private readonly RecordingLink _link = new();

    public LinkRegistryTests()
    {
        _links.Add(1, _link);
        Send(Durable(4), canWait: true);
        Send(Durable(5), canWait: true);
    }

    [Fact]
    public void A_receipt_overtakes_deferred_messages_and_the_next_tick_sends_the_latest()
    {
        FromBank.Receipt receipt = new(default, default, 6, [Outcome.Success], default);

        Send(receipt);
        _link.Written.Should().Equal(receipt);

        Tick();
        Tick();
        _link.Written.Should().Equal(receipt, Durable(5));
    }

    [Fact]
    public void A_later_DURABLE_replaces_a_deferred_one()
    {
        Send(Durable(6));
        Tick();

        _link.Written.Should().Equal(Durable(6));
    }

    [Fact]
    public void An_earlier_DURABLE_sent_to_expose_a_fork_replaces_nothing()
    {
        Send(Durable(2));

        _link.Written.Should().Equal(Durable(5), Durable(2));
    }

    [Fact]
    public void Other_messages_keep_their_order()
    {
        FromBank.Refused refused = new(default, Refusal.Stale);

        Send(refused);

        _link.Written.Should().Equal(Durable(5), refused);
    }

    [Fact]
    public void A_bank_that_stops_sends_what_it_deferred()
    {
        _links.CloseAll("stopping");

        _link.Written.Should().Equal(Durable(5));
    }

    private static FromBank.Durable Durable(long index) => new(index, default);

    private void Send(FromBank message, bool canWait = false)
    {
        _links.Send(new BankOutput.Send(1, message, canWait));
        _links.Flush();
    }

    private void Tick()
    {
        _links.ReleaseDeferred();
        _links.Flush();
    }

    private sealed class RecordingLink : IBankLink
    {
        private readonly List<FromBank> _sent = [];

        public FromBank[] Written { get; private set; } = [];

        public void Send(FromBank message) => _sent.Add(message);

        public void Flush() => Written = [.. _sent];

        public void Close(string reason) => Flush();
    }
}
