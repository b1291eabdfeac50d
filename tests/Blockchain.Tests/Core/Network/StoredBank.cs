using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;

namespace Blockchain.Tests.Core.Network;

/// <summary>A bank that starts on a ledger with the accounts alice and bob. The test plays the clients.</summary>
internal sealed class StoredBank
{
    /// <summary>The time of the stored blocks.</summary>
    public const long StoredMs = 1_700_000_000_000;

    private static readonly PublicKey Key = TestSignatures.KeyOf("bank");
    private BankState _state = null!;
    private long _nowMs;

    public BankProcess Process { get; private set; } = null!;

    /// <summary>The last view that was stored before the start.</summary>
    public Block LastView { get; private set; } = null!;

    public List<BankEvent> Events { get; } = [];

    public List<JoinAccepted> Answers { get; } = [];

    public List<JoinRefusal> Refusals { get; } = [];

    /// <summary>The bank's wall clock.</summary>
    public long WallMs { get; set; } = StoredMs;

    /// <param name="isEmpty">Whether the last view has no members.</param>
    /// <param name="closed">An account that is closed; 0 for none.</param>
    /// <param name="paidMs">If given, the ledger has format 2 and ends with a transfer at this time.</param>
    /// <param name="others">Further accounts, named c3, c4 and so on.</param>
    public void Start(
        bool isEmpty = false, bool isCopy = true, bool isRestore = false, int closed = 0, long? paidMs = null,
        int others = 0, int maxMembers = Limits.Members)
    {
        LedgerState ledger = new();
        BankLedger rules = new(ledger, _ => null!) { UnixMs = StoredMs };
        rules.ChangeView([], [], [], Key, StoredMs);
        string[] names = ["alice", "bob", .. Enumerable.Range(3, others).Select(id => $"c{id}")];
        NewAccount[] accounts = [.. names.Select(name => new NewAccount(name, TestSignatures.KeyOf(name), default))];
        rules.ChangeView([], [], accounts, Key, StoredMs);
        if (paidMs is null)
        {
            rules.Upgrade(Block.BookkeepingFormat);
        }

        OperatorBlock? order = closed == 0 ? null : rules.Sign(new OperatorOrder.Close(closed), Sign);
        LastView = rules.ChangeView(isEmpty ? [] : [1, 2], [], [], Key, StoredMs, order).Blocks[^1];
        if (paidMs is { } time)
        {
            Transfer transfer = new(new TransferId(1), 1, 2, new Money(1), "", time);
            rules.Apply(1, new SignedRequest(ledger.Epoch, new Token(9, 1), [transfer], default), signatureHolds: true)
                .Should().BeOfType<ApplyResult.Applied>();
        }

        BankState state = new(ledger, Key, default, 3_000, _ => null!, isCopy)
        {
            Policy = BankPolicy.Default with { AwaitsAllAccounts = isRestore },
            SignOrder = Sign,
            MaxMembers = maxMembers,
        };
        Start(state);
    }

    /// <summary>Crashes and starts again with what is stored.</summary>
    public void Restart() => Start(_state with { Policy = Process.Policy });

    private void Start(BankState state)
    {
        _state = state;
        Process = new BankProcess(state, new TestSignatures());
        Step(new BankInput.Tick(_nowMs, WallMs));
    }

    /// <summary>One step, with a disk that answers at once.</summary>
    public void Step(BankInput input)
    {
        BankOutput[] outputs = [.. Process.Step(input)];
        Answers.AddRange(outputs.OfType<BankOutput.AnswerJoin>().Select(join => join.Answer));
        Refusals.AddRange(outputs.OfType<BankOutput.RefuseJoin>().Select(join => join.Reason));
        Events.AddRange(outputs.OfType<BankOutput.Tell>().Select(tell => tell.Event));
        if (outputs.Any(output => output is BankOutput.Persist))
        {
            Step(new BankInput.Persisted(Process.Ledger.Count - 1));
        }
    }

    /// <summary>Answers a fetch of the blocks after the last checkpoint, which starts at the ledger's last block.
    /// </summary>
    public void Supply(params Block[] blocks)
    {
        long from = Process.Ledger.Count - 1;
        Step(new BankInput.Fetched(from, blocks));
        Step(new BankInput.Fetched(from + blocks.Length, []));
    }

    public void Wait(long ms)
    {
        for (long end = _nowMs + ms; _nowMs < end;)
        {
            Step(new BankInput.Tick(_nowMs += 100, WallMs += 100));
        }
    }

    public void Hello(int client, int extraBlocks = 0, Checkpoint? checkpoint = null)
    {
        Step(new BankInput.Connected(client));
        Step(new BankInput.Received(client, new ToBank.Hello(1, "", Process.Ledger.Count + extraBlocks, checkpoint)));
    }

    public void Follow(int client, int extraBlocks = 0)
    {
        Step(new BankInput.Connected(client));
        Step(new BankInput.Received(client, new ToBank.Follow(IsTakingPart: false)));
        Step(new BankInput.Received(client, new ToBank.Hello(1, "", Process.Ledger.Count + extraBlocks, null)));
    }

    /// <summary>The bank's signature on a hash that this ledger does not have.</summary>
    public Checkpoint Checkpoint(long index) => Checkpoint(index, Hash.Empty);

    public Checkpoint Checkpoint(long index, Hash hash) =>
        new(index, hash, Sign(Blockchain.Core.Ledger.Checkpoint.Digest(Process.Ledger.LedgerId, index, hash)));

    private static Signature Sign(Hash digest) => TestSignatures.Sign(Key, digest);
}
