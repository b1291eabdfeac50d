using System.Text;
using Blockchain.Bank.Store;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Benchmarks.Joining;

/// <summary>What is wrong with the first account's payments in the second half of a ledger.</summary>
internal enum LedgerForgery
{
    None,
    BadSignature,
    ReplacedKey,
}

/// <summary>
/// Generates the ledger of a group of followers who pay now and then. Each payment is a view that admits the payer, one
/// signed transfer with an idempotency key and a memo, and a view without members. The last one is made now.
/// </summary>
internal sealed class RealisticLedger : IDisposable
{
    public const int DefaultAccounts = 200;

    private const int BlocksPerPayment = 3;
    private const int BatchBlocks = 4_096;

    // 300,000 blocks take five years.
    private const long MsPerBlock = 525_960;

    private static readonly Money Deposit = new(10_000_00);
    private static readonly string[] Memos = ["", "groceries", "bread and milk", "monthly dues", "coffee", "repairs"];

    private readonly KeyPair[] _keys;
    private readonly Random _random = new(1978);
    private readonly LedgerState _state = new();
    private readonly BankLedger _rules;
    private readonly List<Block> _pending = [];
    private readonly long _endMs = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
    private readonly int _length;

    /// <param name="blocks">The exact length, which includes the first view and two blocks per account.</param>
    public RealisticLedger(int blocks, int accounts = DefaultAccounts)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(accounts, 2);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(blocks, 2 * accounts);
        _length = blocks;
        _keys = [.. Enumerable.Range(0, 1 + accounts).Select(_ => KeyPair.Create())];
        _rules = new BankLedger(_state, _ => throw new InvariantException("no transfer is requested twice"));
    }

    /// <summary>The keys by account number. The bank's come first.</summary>
    public IReadOnlyList<KeyPair> Keys => _keys;

    public LedgerForgery Forgery { get; init; }

    private int Accounts => _keys.Length - 1;

    private long NowMs => _endMs - ((_length - _state.Count) * MsPerBlock);

    /// <summary>Writes a new ledger and its bank's key, as a stopped bank leaves them.</summary>
    /// <param name="data">The folder for the bank's <c>--data</c>.</param>
    public static LedgerFolder Write(
        string data, int blocks, int accounts = DefaultAccounts, LedgerForgery forgery = LedgerForgery.None)
    {
        LedgerFolder folder = new(Directory.CreateDirectory(Path.Combine(data, "bank")).FullName);
        using RealisticLedger ledger = new(blocks, accounts) { Forgery = forgery };
        using SqliteLedgerStore store = SqliteLedgerStore.Open(folder);
        foreach (LedgerBatch batch in ledger.Generate())
        {
            store.Append(batch);
        }

        store.Close();
        DurableFile.Replace(folder.Key, Encoding.ASCII.GetBytes(ledger.Keys[Limits.Bank].ExportPem()), isPrivate: true);
        return folder;
    }

    /// <summary>The blocks, in batches that each end with a checkpoint. They can be enumerated once. The accounts are
    /// named <c>member-1</c> and so on.</summary>
    public IEnumerable<LedgerBatch> Generate()
    {
        ChangeView([]);
        for (int account = 1; account <= Accounts; account++)
        {
            ChangeView([], new NewAccount($"member-{account}", _keys[account].PublicKey, Deposit));
        }

        bool mustForge = Forgery != LedgerForgery.None;
        while (_state.Count + BlocksPerPayment <= _length)
        {
            if (mustForge && _state.Count >= _length / 2)
            {
                mustForge = false;
                Forge();
            }

            if (_pending.Count >= BatchBlocks)
            {
                yield return TakeBatch();
            }

            Pay();
        }

        while (_state.Count < _length)
        {
            ChangeView([]);
        }

        yield return TakeBatch();
    }

    public void Dispose() => Array.ForEach(_keys, keys => keys.Dispose());

    private void ChangeView(int[] members, params NewAccount[] joiners) =>
        _pending.AddRange(_rules.ChangeView(members, [], joiners, _keys[Limits.Bank].PublicKey, NowMs).Blocks);

    private void Forge()
    {
        KeyPair other = KeyPair.Create();
        if (Forgery == LedgerForgery.BadSignature)
        {
            (_keys[1], other) = (other, _keys[1]);
        }
        else
        {
            Signature consent = _keys[1].Sign(Block.KeyChange.Digest(_state.LedgerId, 1, other.PublicKey));
            _pending.AddRange(_rules.ChangeView(
                [], [new NewKey(1, other.PublicKey, consent)], [], _keys[Limits.Bank].PublicKey, NowMs).Blocks);
        }

        other.Dispose();
    }

    private void Pay()
    {
        int payer = 1 + _random.Next(Accounts);
        int payee = 1 + ((payer + _random.Next(Accounts - 1)) % Accounts);
        ChangeView([payer]);

        // A time followed by random bits, and a key like those of the account page.
        TransferId id = new(new UInt128((ulong)((NowMs << 16) + _random.Next(1 << 16)), (ulong)_random.NextInt64()));
        string key = $"web-{_random.GetHexString(32, lowercase: true)}";
        Transfer[] transfers =
            [new(id, payer, payee, new Money(_random.Next(1, 50_00)), Memos[_random.Next(Memos.Length)], NowMs, key)];
        Token token = new(_state.LastKey.Token.Clock + 1, payer);
        Signature signature = _keys[payer].Sign(SignedRequest.Digest(_state.LedgerId, _state.Epoch, token, transfers));
        ApplyResult result = _rules.Apply(payer, new(_state.Epoch, token, transfers, signature), signatureHolds: true);
        _pending.AddRange(((ApplyResult.Applied)result).Blocks);
        ChangeView([]);
    }

    private LedgerBatch TakeBatch()
    {
        (int from, long last) = ((int)_state.Count - _pending.Count, _state.Count - 1);
        Signature signature = _keys[Limits.Bank].Sign(Checkpoint.Digest(_state.LedgerId, last, _state.Head));
        LedgerBatch batch = new(
            from, [.. _pending], [.. Enumerable.Range(from, _pending.Count).Select(index => _state.HashAt(index))],
            new Checkpoint(last, _state.Head, signature));
        _pending.Clear();
        return batch;
    }
}
