using Blockchain.Benchmarks.Joining;
using Blockchain.Core;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Tests.Client;

/// <summary>A new follower downloads 300 blocks of single payments in pages of 100. The test plays the bank.</summary>
public sealed class PagedDownloadTests : IDisposable
{
    private const int Length = 300;
    private const int Page = 100;
    private const int Accounts = 3;

    private readonly List<ClientOutput> _outputs = [];
    private readonly CountingScheme _single = new();
    private readonly VerifiedSignatures _signatures;
    private RealisticLedger _ledger = null!;
    private Block[] _blocks = [];
    private Hash[] _hashes = [];
    private ClientProcess _client = null!;

    public PagedDownloadTests() => _signatures = new VerifiedSignatures(_single);

    private long Settled => _client.Ledger.Count;

    private IEnumerable<Evidence> Alarms => _outputs.OfType<ClientOutput.Tell>().Select(tell => tell.Event)
        .OfType<ClientEvent.Alarm>().Select(alarm => alarm.Evidence);

    public void Dispose() => _ledger.Dispose();

    [Fact]
    public void Each_page_is_stored_under_its_own_checkpoint_and_only_the_last_makes_the_client_ready()
    {
        Start();

        foreach (int end in new[] { Page, 2 * Page })
        {
            SendPage();
            SendCheckpoint();

            (Settled, _client.Checkpoint!.Index, _client.IsReady).Should().Be((end, end - 1, false));
            Take<ClientOutput.Store>().Blocks.Should().HaveCount(Page);
        }

        SendPage();

        (Settled, _client.IsReady).Should().Be((Length, true));
        _outputs.OfType<ClientOutput.FetchCheckpoint>().Should().BeEmpty("the bank has reported its last block");
    }

    [Fact]
    public void A_page_that_ends_inside_a_view_change_settles_up_to_the_view_before()
    {
        Start();
        _blocks[3].Should().BeOfType<Block.Open>();

        SendPage(count: 4);
        SendCheckpoint();

        Settled.Should().Be(3);
        Take<ClientOutput.Fetch>().From.Should().Be(4);
    }

    [Fact]
    public void A_checkpoint_from_before_a_new_link_is_requested_again()
    {
        Start();
        SendPage();

        _client.Step(new ClientInput.BankDisconnected());
        Connect();
        SendCheckpoint();
        Settled.Should().Be(0, "the bank may have been restored");

        SendCheckpoint();
        Settled.Should().Be(Page);
    }

    [Theory]
    [InlineData(Length)]
    [InlineData(Page)]
    public void The_known_length_of_the_ledger_holds_until_a_new_link_reports_its_own(int reported)
    {
        Start();

        for (int links = 0; links < 2; links++)
        {
            Step(new ClientInput.BankDisconnected());
            Step(new ClientInput.BankConnected());
            (_client.KnownCount, _client.IsBehind, _client.IsDownloading).Should().Be((Length, true, true));
        }

        Step(new ClientInput.FromBank(new FromBank.Durable(reported - 1, _hashes[reported - 1])));
        _client.KnownCount.Should().Be(reported, "the bank may have been restored");
    }

    [Fact]
    public void A_checkpoint_that_another_key_has_signed_settles_nothing()
    {
        Start();
        SendPage();

        Step(new ClientInput.FetchedCheckpoint(Sign(Page - 1, _hashes[Page - 1], _ledger.Keys[1])));

        Settled.Should().Be(0);
    }

    [Fact]
    public void A_later_page_needs_the_signature_of_the_bank_too()
    {
        Start();
        SendPage();
        SendCheckpoint();
        SendPage();
        long index = Take<ClientOutput.FetchCheckpoint>().Index;

        Step(new ClientInput.FetchedCheckpoint(Sign(index, _hashes[index], _ledger.Keys[1])));

        Settled.Should().Be(Page);
    }

    [Fact]
    public void A_bank_that_changes_a_settled_page_raises_the_alarm()
    {
        Start();
        SendPage();
        SendCheckpoint();
        Hash settled = _client.Ledger.Head;

        // An early block differs, and all later ones are the same.
        Hash previous = Hash.Of([1]);
        _hashes = [_hashes[0], .. _blocks.Skip(1).Select(block => previous = block.HashAfter(previous))];
        SendPage();
        SendCheckpoint();
        SendCheckpoint();

        Alarms.Should().ContainSingle().Which.Should()
            .BeEquivalentTo(new { Index = Page - 1, Own = settled, Other = _hashes[Page - 1] });
    }

    [Fact]
    public void A_client_that_an_earlier_bank_has_put_into_the_view_shows_it_no_progress()
    {
        Start(members: [new MemberInfo(Accounts, string.Empty)]);

        SendPage();

        _client.Phase.Should().Be(ClientPhase.Installing);
        _outputs.OfType<ClientOutput.FetchCheckpoint>().Should().BeEmpty("the bank would let it block everyone");
    }

    [Fact]
    public void Blocks_that_a_member_appends_to_the_ledger_are_not_kept()
    {
        Start(members: [new MemberInfo(1, "elsewhere")]);
        Take<ClientOutput.Fetch>();
        Step(new ClientInput.FetchFailed());
        Step(new ClientInput.Tick(300));
        Take<ClientOutput.Fetch>().Source.Should().Be(1);
        Block invented = new Block.View(Length, new BlockKey(new Token(long.MaxValue, Limits.Bank), 0), 0, [], default);

        Step(new ClientInput.Fetched(0, [.. _blocks, invented]));

        (Settled, _client.Chain.Provisional.Count).Should().Be((Length, 0));
    }

    [Fact]
    public void A_tab_settles_in_steps_and_fetches_nothing_beyond_the_last_block_meanwhile()
    {
        Start(settleBlocks: 50);
        SendPage(Length);

        for (int expected = 50; expected < Length; expected += 50)
        {
            Settled.Should().Be(expected);
            Take<ClientOutput.Yield>();
            Step(new ClientInput.Resume());
        }

        _client.IsReady.Should().BeTrue();
        _outputs.OfType<ClientOutput.Fetch>().Should().BeEmpty();
    }

    [Theory]
    [InlineData(LedgerForgery.BadSignature)]
    [InlineData(LedgerForgery.ReplacedKey)]
    internal async Task A_false_signature_raises_the_same_alarm_with_and_without_a_batch(LedgerForgery forgery)
    {
        Start(forgery: forgery);
        SendPage(Length);
        Evidence single = Alarms.Should().ContainSingle().Subject;
        single.Explanation.Should().EndWith(nameof(LedgerFault.BadSignature));

        // The batch holds that very signature as valid, under the key that made it.
        Join();
        List<SignedMessage> messages = PageSignatures.Collect(new LedgerState(), [], _blocks);
        await _signatures.VerifyAheadAsync(messages);
        await _signatures.VerifyAheadAsync([.. messages.Select(each => each with { Key = _ledger.Keys[1].PublicKey })]);
        SendPage(Length);

        Alarms.Should().Equal(single);
    }

    [Fact]
    public async Task A_signature_of_a_batch_is_not_checked_again()
    {
        Start();
        await _signatures.VerifyAheadAsync(PageSignatures.Collect(_client.Ledger, [], _blocks));

        SendPage(Length);

        (Settled, _single.Checks).Should().Be((Length, 0));
    }

    [Fact]
    public void A_batch_predicts_every_signature_that_the_ledger_requires()
    {
        Start(forgery: LedgerForgery.ReplacedKey);
        SendPage(count: 3);
        SendCheckpoint();
        LedgerState replay = new();
        List<(PublicKey, Hash)> required = [];
        foreach (Block block in _blocks)
        {
            if (block is Block.Payment && block.GetRequiredSignature(_hashes[0], [block]) is { } signed)
            {
                required.Add((replay.Find(block.Signer!.Value)!.PublicKey, signed.Digest));
            }

            replay.TryAppend(block);
        }

        PageSignatures.Collect(_client.Ledger, _blocks[3..5], _blocks[5..])
            .Select(each => (each.Key, Hash.Of(each.Bytes), each.Digest))
            .Should().Equal(required.Select(each => (each.Item1, each.Item2, each.Item2)));
    }

    [Fact]
    public void The_digest_of_a_batch_is_reused_only_for_the_same_blocks_and_ledger()
    {
        Start();
        Block.Payment single = _blocks.OfType<Block.Payment>().First();
        (Token token, Transfer own) = (single.Key.Token, single.Transfer);
        Transfer forged = own with { Memo = "forged" };
        Block[] request = Request(own, own);
        ((Block.Payment)request[0]).PrepareSigned(_hashes[0], request);

        DigestOf(_hashes[0], request).Should().Be(SignedRequest.Digest(_hashes[0], 1, token, [own, own]));
        DigestOf(_hashes[1], request).Should().Be(SignedRequest.Digest(_hashes[1], 1, token, [own, own]));
        DigestOf(_hashes[0], request[..1]).Should().Be(SignedRequest.Digest(_hashes[0], 1, token, [own]));
        DigestOf(_hashes[0], [request[0], Request(own, forged)[1]])
            .Should().Be(SignedRequest.Digest(_hashes[0], 1, token, [own, forged]));

        Block[] Request(params Transfer[] transfers) => Block.Payment.OfRequest(
            1, token, transfers, [Outcome.Success, Outcome.Success], single.Owner!.Value.Signature);

        static Hash DigestOf(Hash ledger, Block[] group) => group[0].GetRequiredSignature(ledger, group)!.Digest;
    }

    private void Start(
        MemberInfo[]? members = null, int? settleBlocks = null, LedgerForgery forgery = LedgerForgery.None)
    {
        _ledger = new RealisticLedger(Length, Accounts) { Forgery = forgery };
        var batch = _ledger.Generate().Single();
        (_blocks, _hashes) = ([.. batch.Blocks], [.. batch.Hashes]);
        Join(members, settleBlocks);
    }

    private void Join(MemberInfo[]? members = null, int? settleBlocks = null)
    {
        _outputs.Clear();
        ClientState state = new()
        {
            Name = $"member-{Accounts}",
            PublicKey = _ledger.Keys[Accounts].PublicKey,
            Incarnation = 1,
            Endpoint = string.Empty,
            Follows = true,
            SettleBlocks = settleBlocks,
        };
        _client = new ClientProcess(state, _signatures);
        ViewInfo view = new(_blocks[^1].Epoch, Length - 1, _hashes[^1], 0, members ?? []);
        Step(new ClientInput.Tick(0));
        Step(new ClientInput.Joined(new(1, Accounts, _hashes[0], _ledger.Keys[Limits.Bank].PublicKey, 3_000, view)));
        Connect();
    }

    private void Connect()
    {
        Step(new ClientInput.BankConnected());
        Step(new ClientInput.FromBank(new FromBank.Durable(Length - 1, _hashes[^1])));
    }

    private void SendPage(int count = Page)
    {
        int from = (int)Take<ClientOutput.Fetch>().From;
        Step(new ClientInput.Fetched(from, _blocks[from..(from + count)]));
    }

    private void SendCheckpoint()
    {
        long index = Take<ClientOutput.FetchCheckpoint>().Index;
        Step(new ClientInput.FetchedCheckpoint(Sign(index, _hashes[index], _ledger.Keys[Limits.Bank])));
    }

    private Checkpoint Sign(long index, Hash hash, KeyPair keys) =>
        new(index, hash, keys.Sign(Checkpoint.Digest(_hashes[0], index, hash)));

    private void Step(ClientInput input) => _outputs.AddRange(_client.Step(input));

    private T Take<T>()
        where T : ClientOutput
    {
        T output = _outputs.OfType<T>().Should().ContainSingle().Subject;
        _outputs.Remove(output);
        return output;
    }
}
