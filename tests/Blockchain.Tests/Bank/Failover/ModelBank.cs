using Blockchain.Bank.Failover;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Tests.Bank.Failover;

/// <summary>One run of a bank's process. It drives <see cref="SeenHistory"/> as the standby loop does.</summary>
internal sealed class ModelBank
{
    private static readonly KeyPair Key = KeyPair.Create(), AlicesKey = KeyPair.Create();
    private readonly ReplicatedDatabase _database;
    private ReplicatedDatabase.Session? _store;
    private PolicyWriter _policies = null!;
    private LedgerState _ledger = null!;

    public ModelBank(ReplicatedDatabase database, int capacity = RecentBlocks.DefaultCapacity) =>
        (_database, Seen) = (database, new SeenHistory(Told.Add, capacity) { Log = _ => Logged++ });

    public SeenHistory Seen { get; }

    public List<string> Told { get; } = [];

    public int Logged { get; private set; }

    public bool IsActive => _store is not null && _database.Holder == _store;

    public BankPolicy Policy => StoredPolicy.Parse(_database.Now.Policy);

    /// <summary>Notices that it has lost the ledger, follows it, and takes it if it is free or was rolled back.
    /// </summary>
    public void Poll()
    {
        if (IsActive)
        {
            return;
        }

        Follow();
        if (Seen.NeedsTakeover || _database.Holder is null)
        {
            TakeOver();
        }
    }

    public void Follow()
    {
        StandBy();
        Seen.Follow(_database);
    }

    public void TakeOver()
    {
        StandBy();
        ReplicatedDatabase.Session store = _database.Take(Seen.OnAppended, Seen.OnPolicyWritten);
        try
        {
            Seen.TakeOver(store, _database);
        }
        catch (StoreFaultException) when (_database.Holder != store)
        {
            // Handled below, like a ledger that is lost without a failed write.
        }

        if (_database.Holder != store)
        {
            Seen.DiscardReplay();
            return;
        }

        (_store, _policies, _ledger) = (store, new PolicyWriter(store), Seen.Replay.Ledger.Ledger);
        _ledger.Count.Should().Be(store.Count, "a bank serves the whole ledger");
        if (_ledger.Count == 0)
        {
            ChangeView();
            Append(rules => rules.ChangeView([], [], [new("alice", AlicesKey.PublicKey, default)], Key.PublicKey, 0));
        }
    }

    public void Stop() => _store?.Close();

    public void ChangeView(byte format = 0) => Append(rules =>
    {
        rules.Upgrade(format);
        return rules.ChangeView([], [], [], Key.PublicKey, 0);
    });

    /// <returns>A deposit of that many cents, and the view that follows it.</returns>
    public LedgerBatch Deposit(int minor)
    {
        OperatorOrder.Deposit order = new(1, new Money(minor), new TransferId((uint)minor), string.Empty, $"k{minor}");
        return Append(rules => rules.ChangeView([], [], [], Key.PublicKey, 0, rules.Sign(order, Key.Sign)));
    }

    /// <summary>Appends blocks that a client holds, if they continue the ledger.</summary>
    public void Recover(LedgerBatch batch)
    {
        if (batch.From == _ledger.Count && batch.Blocks[0].HashAfter(_ledger.Head) == batch.Hashes[0])
        {
            batch.Blocks.ToList().ForEach(block => _ledger.TryAppend(block).Should().Be(LedgerFault.None));
            _store!.Append(batch);
        }
    }

    public void EndRestore() => _policies.Save(Policy.WithRestore(isAwaiting: false));

    public void Suspend(string name, bool isSuspended = true) => _policies.Save(
        Policy with { Suspended = [.. isSuspended ? Policy.Suspended.Union([name]) : Policy.Suspended.Except([name])] },
        PolicySettings.SuspensionOf(name));

    public void Admit(bool isOpen) =>
        _policies.Save(Policy with { IsAdmissionOpen = isOpen }, PolicySettings.Admission);

    public void Revoke(string name) => _policies.Save(Policy with { Revoked = [.. Policy.Revoked, name] });

    public void SetOpeningDeposit(int minor) => _policies.Save(Policy with { Deposit = new Money(minor) });

    private void StandBy()
    {
        if (_store is not null)
        {
            Seen.Remember(_ledger, _store.Count);
            _store = null;
        }
    }

    private LedgerBatch Append(Func<BankLedger, (IReadOnlyList<Block>, IReadOnlyList<Hash>)> make)
    {
        (IReadOnlyList<Block> blocks, IReadOnlyList<Hash> hashes) =
            make(new BankLedger(_ledger, _ => throw new NotSupportedException()));
        LedgerBatch batch = new(_store!.Count, blocks, hashes, null);
        _store.Append(batch);
        return batch;
    }
}
