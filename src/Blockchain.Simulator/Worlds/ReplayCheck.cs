using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Simulator.Worlds;

/// <summary>
/// An accountant who shares no code with <see cref="LedgerState"/>: replays blocks one by one and finds what must never
/// be in a ledger. Order, views, money, ids, outcomes and hashes.
/// </summary>
public sealed class ReplayCheck
{
    private readonly MoneyCheck _money = new();
    private readonly HashSet<UInt128> _ids = [];
    private HashSet<int> _members = [];
    private long _bookedMs;
    private BlockKey _last;
    private (int Account, Token Token) _reinvited;
    private int _requestSize;

    /// <summary>Whether the last block ends a request or a view change.</summary>
    public bool IsWhole { get; private set; }

    /// <summary>Hash of every block.</summary>
    public List<Hash> Hashes { get; } = [];

    /// <summary>Number of the view of the last block.</summary>
    public int Epoch { get; private set; }

    /// <summary>Members of that view.</summary>
    public IReadOnlyCollection<int> Members => _members;

    /// <inheritdoc cref="MandateCheck.AwaitingRecovery"/>
    public int? AwaitingRecovery => _money.Mandates.AwaitingRecovery;

    /// <summary>What an account holds; null when there is none.</summary>
    public long? Balance(int account) =>
        account >= 1 && account <= _money.Balances.Count ? _money.Balances[account - 1] : null;

    /// <summary>The next block.</summary>
    public void Append(Block block, long index, Hash? claimed)
    {
        Hash previous = Hashes.Count == 0 ? Hash.Of([]) : Hashes[^1];
        Hash hash = Hash.Link(previous, block.Canonical.Span);
        Check(index == Hashes.Count, "place", block, index);
        Check(claimed is null || claimed == hash, "hash", block, index);
        Check(Hashes.Count == 0 || block.Key.CompareTo(_last) > 0, "order: keys rise along the ledger", block, index);
        Check(block.Format < 3 || block.BookedMs >= _bookedMs, "booking times never go backwards", block, index);
        Check(block.Key.Token == _last.Token || !_money.IsInsideBatch, "an atomic batch is complete", block, index);
        _bookedMs = Math.Max(_bookedMs, block.BookedMs ?? 0);
        switch (block)
        {
            case Block.View view:
                Check(view.Epoch == Epoch + 1 && view.Key.Token.Client == 0, "views count up", block, index);
                Check(
                    view.Members.All(member => Balance(member) is not null), "members have accounts", block, index);
                Epoch = view.Epoch;
                _members = [.. view.Members];
                break;
            case Block.Open open:
                _money.Open(open.Deposit);
                _money.Mandates.Open(open.PublicKey);
                Check(open.Epoch == Epoch && open.Account == _money.Balances.Count, "accounts count up", block, index);
                break;
            case OperatorBlock signed:
                Check(signed.Epoch == Epoch && signed.Key.Token.Client == 0, "the bank makes orders", block, index);
                _reinvited = _money.KeepsLimit(signed.Order) ? (signed.Order.Account, block.Key.Token) : _reinvited;
                Report(_money.Apply(signed.Order), block, index);
                break;
            case ImportBlock import:
                Report(_money.Import(import.Terms), block, index);
                break;
            case Block.KeyChange change:
                bool isReinvitation = _reinvited == (change.Account, block.Key.Token);
                Report(_money.Mandates.ChangeKey(change, isReinvitation), block, index);
                break;
            case Block.Payment payment:
                Pay(payment, index);
                break;
        }

        _requestSize = (block as Block.Payment)?.Owner?.Transfers ?? _requestSize;
        IsWhole = block is Block.View || (block is Block.Payment && block.Key.Seq + 1 == _requestSize);
        _last = block.Key;
        Hashes.Add(hash);
    }

    /// <summary>The sum of all balances is deposits minus withdrawals. Called where a ledger ends.</summary>
    public void CheckConservation()
    {
        long sum = _money.Balances.Sum();
        if (sum != _money.NetDeposits)
        {
            throw new ViolationException("conservation", $"balances sum to {sum}, deposits to {_money.NetDeposits}");
        }
    }

    /// <summary>The product's accounts have the balances and mandates that this replay gives.</summary>
    public void CheckAccounts(IEnumerable<Account> accounts)
    {
        if (accounts.FirstOrDefault(each => each.Balance.Minor != Balance(each.Id) || !_money.Mandates.Matches(each))
            is { } account)
        {
            throw new ViolationException("replay", $"account {account.Id} is not what its blocks give");
        }
    }

    private void Pay(Block.Payment payment, long index)
    {
        Transfer transfer = payment.Transfer;
        Check(payment.Epoch == Epoch, "epoch: a transfer stands in the view it was agreed in", payment, index);
        Check(_members.Contains(payment.Key.Token.Client), "members only", payment, index);
        Check(MandateCheck.SignerOf(transfer) == payment.Key.Token.Client, "owner", payment, index);
        int seq = payment.Key.Token == _last.Token ? _last.Seq + 1 : 0;
        Check(payment.Key.Seq == seq, "places in a request count up", payment, index);
        Check(_ids.Add(transfer.Id.Value), "no double: a transfer has one block", payment, index);
        Report(_money.Apply(payment), payment, index);
    }

    private static void Report(string? broken, Block block, long index) => Check(broken is null, broken!, block, index);

    private static void Check(bool holds, string rule, Block block, long index)
    {
        if (!holds)
        {
            throw new ViolationException(rule, $"block {index}, {Wording.Numbers.Of(block)}")
            {
                Block = index,
                Tokens = block is Block.Payment ? [block.Key.Token] : [],
            };
        }
    }
}
