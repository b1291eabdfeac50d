using Blockchain.Benchmarks.Peers;
using Blockchain.Infrastructure;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Net.Client;
using Mvccpb;
using V3Lockpb;
using LockClient = V3Lockpb.Lock.LockClient;

namespace Blockchain.Benchmarks.Callers;

/// <summary>Balances in etcd. A payment reads two, and writes both and a record if neither has changed. As in
/// PostgreSQL, each caller has an account and pays the next, so only neighbors conflict.</summary>
/// <param name="takesLock">Whether callers hold etcd's lock meanwhile, instead of retrying after a conflict.</param>
internal sealed class EtcdSystem(EtcdCluster cluster, bool takesLock) : IPaymentSystem
{
    private const long Deposit = 1_000_000_000;
    private const int LeaseSeconds = 86_400;

    private static readonly ByteString LockName = ByteString.CopyFromUtf8("lock");

    private readonly string _prefix = takesLock ? "locked" : "swapped";

    public IReadOnlyList<int> ProcessIds => cluster.ProcessIds;

    // Callers share connections that are already warm.
    public int WarmUpPayments => 1;

    public async Task OpenAccountsAsync()
    {
        KV.KVClient store = new(cluster.ChannelOf(0));
        await Task.WhenAll(Enumerable.Range(0, CallerLoad.MaxCallers + 1).Select(account => store.PutAsync(
            Put(KeyOf(account), BitConverter.GetBytes(Deposit)).RequestPut, EtcdCluster.Call).ResponseAsync));
    }

    public ICaller Connect(int caller)
    {
        GrpcChannel channel = cluster.ChannelOf(caller);
        SwappingCaller swapping = new(new(channel), Accounts(caller, 2), $"{_prefix}/record/");
        return takesLock ? new LockingCaller(channel, swapping) : swapping;
    }

    public async Task<bool> HasBalancesAsync(IReadOnlyList<long> paid, CancellationToken cancel)
    {
        RangeResponse accounts = await new KV.KVClient(cluster.ChannelOf(0))
            .RangeAsync(Accounts(0, paid.Count + 1), EtcdCluster.Call.WithCancellationToken(cancel));
        return accounts.Kvs.Select(BalanceOf)
            .SequenceEqual(paid.Prepend(0).Zip(paid.Append(0), (received, sent) => Deposit + received - sent));
    }

    private static long BalanceOf(KeyValue account) => BitConverter.ToInt64(account.Value.Span);

    private static RequestOp Put(ByteString key, byte[] value) =>
        new() { RequestPut = new PutRequest { Key = key, Value = ByteString.CopyFrom(value) } };

    private ByteString KeyOf(int account) => ByteString.CopyFromUtf8($"{_prefix}/account/{account:D3}");

    private RangeRequest Accounts(int first, int count) =>
        new() { Key = KeyOf(first), RangeEnd = KeyOf(first + count) };

    private sealed class SwappingCaller(KV.KVClient store, RangeRequest pair, string recordPrefix) : ICaller
    {
        public void Pay()
        {
            IList<KeyValue> accounts = store.Range(pair, EtcdCluster.Call).Kvs;
            while (store.Txn(Transfer(accounts[0], accounts[1]), EtcdCluster.Call) is { Succeeded: false } conflict)
            {
                accounts = conflict.Responses[0].ResponseRange.Kvs;
            }
        }

        public void Dispose()
        {
        }

        private static Compare IsUnchanged(KeyValue account) =>
            new() { Key = account.Key, Target = Compare.Types.CompareTarget.Mod, ModRevision = account.ModRevision };

        // A conflict returns the current balances, which saves the retry a read.
        private TxnRequest Transfer(KeyValue payer, KeyValue payee)
        {
            if (BalanceOf(payer) < 1)
            {
                throw new CliException(ExitCode.Failed, "a payment did not succeed in etcd: the account is empty.");
            }

            return new TxnRequest
            {
                Compare = { IsUnchanged(payer), IsUnchanged(payee) },
                Success =
                {
                    Put(payer.Key, BitConverter.GetBytes(BalanceOf(payer) - 1)),
                    Put(payee.Key, BitConverter.GetBytes(BalanceOf(payee) + 1)),
                    Put(ByteString.CopyFromUtf8(recordPrefix + Guid.NewGuid()), new byte[PostgresPeer.RecordBytes]),
                },
                Failure = { new RequestOp { RequestRange = pair } },
            };
        }
    }

    private sealed class LockingCaller(GrpcChannel channel, ICaller inner) : ICaller
    {
        private readonly LockClient _locks = new(channel);

        // The lease identifies the holder, so each caller needs its own.
        private readonly long _lease =
            new Lease.LeaseClient(channel).LeaseGrant(new() { TTL = LeaseSeconds }, EtcdCluster.Call).ID;

        public void Pay()
        {
            LockResponse held = _locks.Lock(new LockRequest { Name = LockName, Lease = _lease }, EtcdCluster.Call);
            try
            {
                inner.Pay();
            }
            finally
            {
                _locks.Unlock(new UnlockRequest { Key = held.Key }, EtcdCluster.Call);
            }
        }

        public void Dispose() => inner.Dispose();
    }
}
