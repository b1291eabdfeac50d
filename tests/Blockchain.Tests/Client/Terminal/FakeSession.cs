using Blockchain.Client.Service;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Loop;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Client.Terminal;

/// <summary>One client of a network in memory, as its user sees it. Nothing moves but by what the user does, so that
/// every answer is always the same.</summary>
internal sealed class FakeSession(TestNetwork network, int id) : IPartialSession
{
    private readonly Lock _gate = new();
    private readonly TaskCompletionSource _submitted = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _bankSought = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private bool _bankReachable = true;
    private int _told = network.Clients[id - 1].Events.Count;
    private readonly List<Transfer> _untold = [];
    private ulong _ids;

    public string Name => network.Clients[id - 1].Name;

    public string BankAddress => "127.0.0.1:8000";

    public string LogPath { get; set; } = string.Empty;

    public string? BankTrouble { get; set; }

    public bool IsAnswered { get; set; }

    /// <summary>Why the bank takes no payments.</summary>
    public string? Refusal { get; set; }

    public IReadOnlyList<Transfer> Unfinished { get; set; } = [];

    public IReadOnlyList<Transfer> Untold => [.. _untold];

    public bool BankReachable
    {
        get
        {
            _bankSought.TrySetResult();
            return Volatile.Read(ref _bankReachable);
        }
        set => Volatile.Write(ref _bankReachable, value);
    }

    /// <summary>Completes when somebody asks for the first time whether the bank is there.</summary>
    public Task BankSought => _bankSought.Task;

    /// <summary>Whether a transfer stays where it is when it was accepted.</summary>
    public bool Holds { get; set; }

    /// <summary>Completes with the first transfer that is asked for.</summary>
    public Task Submitted => _submitted.Task;

    public Func<Task> Sync { get; init; } = () => Task.CompletedTask;

    public Task SyncAsync() => Sync();

    /// <summary>What reading blocks and balances fails with.</summary>
    public Exception? Fault { get; set; }

    public VerifyResult Verification { get; set; } =
        new(7, Hash.Empty, new Money(3_000), "equal to the bank's checkpoint at 6", null);

    public Broadcast<ClientEvent> Events { get; } = new();

    public void TellFromNowOn()
    {
        // Everything is kept until it is told.
    }

    public void Told(TransferId id)
    {
        lock (_gate)
        {
            _untold.RemoveAll(transfer => transfer.Id == id);
        }
    }

    public Task<T> ReadAsync<T>(Func<ClientProcess, T> read)
    {
        lock (_gate)
        {
            return Task.FromResult(read(network[id]));
        }
    }

    public Task<SubmitResult> SubmitAsync(int to, Money amount, string memo, string paymentKey = "")
    {
        TransferId transfer = new(Interlocked.Increment(ref _ids));
        return SubmitResult.FollowAsync(Events, transfer, () =>
        {
            lock (_gate)
            {
                network.Feed(id, new ClientInput.Submit(transfer, to, amount, memo, network.NowMs, paymentKey));
                if (!Holds)
                {
                    network.RunFor(500);
                }

                Tell();
            }

            _submitted.TrySetResult();
            return ValueTask.CompletedTask;
        });
    }

    public Task<ClientEvent[]> SubmitAllAsync(IReadOnlyList<Transfer> orders, Recheck? recheck)
    {
        TransferId[] ids = [.. orders.Select(_ => new TransferId(Interlocked.Increment(ref _ids)))];
        return SubmitResult.FollowAllAsync(Events, ids, () =>
        {
            lock (_gate)
            {
                network.Feed(id, new ClientInput.SubmitAll(
                [
                    .. orders.Select((order, i) => new ClientInput.Submit(
                        ids[i], order.To, order.Amount, order.Memo, network.NowMs, order.PaymentKey)),
                ]));
                network.RunFor(500);
                Tell();
            }

            return ValueTask.CompletedTask;
        });
    }

    /// <summary>Lets everything that was held happen.</summary>
    public void Release()
    {
        lock (_gate)
        {
            network.RunFor(500);
            Tell();
        }
    }

    /// <summary>Something else happens to the client.</summary>
    public void Happen(ClientEvent happened) =>
        Events.Publish(happened, isEnd: happened is ClientEvent.JoinRefused or ClientEvent.Alarm);

    /// <summary>The client stops.</summary>
    public void Stop() => Events.Complete();

    public Task<AccountDto[]> BalancesAsync(CancellationToken cancellationToken) => Ask(() =>
        Enumerable.Range(1, network.Bank.DurableAccounts).Select(Account).ToArray());

    public Task<AccountDto> BalanceAsync(int account, CancellationToken cancellationToken) => Ask(() =>
        account <= network.Bank.DurableAccounts
            ? Account(account)
            : throw new ApiException(
                404, ProblemTypes.NotFound, "not found", $"there is no account {account}. GET /accounts lists them."));

    public Task<string?> AskRefusalAsync(CancellationToken cancellationToken) => Task.FromResult(Refusal);

    public async Task<StoredBlock[]> ReadBlocksAsync(long from, int count)
    {
        if (Fault is not null)
        {
            throw Fault;
        }

        return await ReadAsync(process =>
        {
            List<StoredBlock> blocks = [];
            Hash previous = Hash.Empty;
            foreach (Block block in network.Clients[id - 1].Stored)
            {
                Hash hash = block.HashAfter(previous);
                blocks.Add(new StoredBlock(block, blocks.Count, previous, hash, true));
                previous = hash;
            }

            foreach (ProvisionalBlock block in process.Chain.Provisional)
            {
                blocks.Add(new StoredBlock(block.Block, block.Index, previous, block.Hash, false));
                previous = block.Hash;
            }

            return blocks.Skip((int)from).Take(count).ToArray();
        });
    }

    public Task<VerifyResult> VerifyAsync(CancellationToken cancellationToken) => Task.FromResult(Verification);

    private async Task<T> Ask<T>(Func<T> answer)
    {
        if (Fault is not null)
        {
            throw Fault;
        }

        return await ReadAsync(_ =>
        {
            network.Feed(id, new ClientInput.LocalEvent());
            return answer();
        });
    }

    private AccountDto Account(int account) => new(
        account, network.Clients[account - 1].Name, network.Bank.DurableBalance(account)!.Value.ToString(), "key");

    private void Tell()
    {
        List<ClientEvent> events = network.Clients[id - 1].Events;
        for (; _told < events.Count; _told++)
        {
            if (events[_told] is ClientEvent.Accepted { Transfer: var transfer })
            {
                _untold.Add(transfer);
            }

            Happen(events[_told]);
        }
    }
}
