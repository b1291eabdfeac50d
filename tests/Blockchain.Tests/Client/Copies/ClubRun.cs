using Blockchain.Client.Application;
using Blockchain.Client.Files;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Tests.Core.Network;
using Microsoft.Extensions.Time.Testing;

namespace Blockchain.Tests.Client.Copies;

internal enum Situation
{
    Current,
    CutOff,

    /// <summary>Cut off while it was asleep, so it still trusts its link.</summary>
    Unaware,
    Downloading,

    /// <summary>The bank runs on a backup, and waits for the members that have the later blocks.</summary>
    Restored,
    Forked,

    /// <summary>Cut off, while a bank with an unrelated, longer ledger answers at the address.</summary>
    OtherLedger,

    /// <summary>Cut off, while a restored copy of the bank answers at the address, with other recent blocks.</summary>
    Diverged,

    /// <summary>Started for a script, so it catches up over HTTP and joins only to write.</summary>
    OneShot,
}

/// <summary>A club with a seeded history, of which the club's own client may lack the later part.</summary>
internal sealed class ClubRun : IDisposable
{
    public static readonly TransferId Gift = new(1);

    private const int Club = 1;
    private const int Ann = 2;
    private const int Bob = 3;
    private const int Cy = 4;
    private const int StepMs = 100;

    private static readonly Hash OtherHash = Hash.Of("another history"u8);

    private readonly TestNetwork _network = new(clients: 0);
    private readonly FakeTimeProvider _time = new();
    private readonly TemporaryFolder _folder = new();
    private readonly Random _random;
    private readonly Queue<Transfer> _history;
    private uint _ids = 1;

    public ClubRun(int seed)
    {
        _random = new Random(seed);
        foreach (string name in ClubModel.Names.Skip(1))
        {
            _network.AddClient(name, follows: _random.Next(name == "club" ? 3 : 2) == 0);
        }

        Session = new NetworkSession(_network, Club, _time, _folder.Path);
        Application = new ClientApplication(Session, _time);
        Until(() => _network.Bank.DurableAccounts == Cy && _network[Club].IsReady);
        Until(() => _network.Clients.All(client => client.Process.Ledger.Accounts.Count == Cy));
        _history = new(MakeHistory());
        Play(_random.Next(2, _history.Count));
    }

    public NetworkSession Session { get; }

    public ClientApplication Application { get; }

    public ClubModel Model { get; } = new();

    public LedgerState Ledger => _network.Bank.Ledger;

    public long NowMs => _network.NowMs;

    public IReadOnlyCollection<Transfer> Held => Client.Process.Held;

    private TestClient Client => _network.Clients[Club - 1];

    public void Dispose() => _folder.Dispose();

    public void Enter(Situation situation)
    {
        int known = Client.Stored.Count;
        bool isVariant = _random.Next(3) == 0;
        switch (situation)
        {
            case Situation.Current:
                Play();
                break;
            case Situation.CutOff or Situation.OtherLedger or Situation.Diverged:
                // In the variant, the others act only once the request is waiting.
                Disconnect(Club);
                Play(isVariant ? 0 : int.MaxValue);
                Session.OtherBank = situation switch
                {
                    Situation.OtherLedger => NetworkSession.Describe(Client.Stored[0], OtherHash, 1_000, OtherHash),
                    Situation.Diverged => NetworkSession.Describe(Client.Stored[0], Ledger.LedgerId, known, OtherHash),
                    _ => null,
                };
                break;
            case Situation.Unaware:
                Client.IsOffline = _network.Paused.Add(Club);
                Play();
                _network.Paused.Clear();
                break;
            case Situation.Downloading:
                Play();
                StallDownload(known, isOffline: isVariant);
                break;
            case Situation.Restored:
                Restore(known, isClubBehind: !isVariant);
                break;
            case Situation.Forked:
                Disconnect(Club);
                Play();
                break;
            case Situation.OneShot:
                StartWithoutJoining();
                break;
        }
    }

    /// <summary>Stops the client on a fork, and may start it again without a network.</summary>
    public void Fork()
    {
        _network.Feed(Club, new ClientInput.FromBank(new FromBank.Durable(1, default)));
        Session.HasSeenFork = true;
        if (_random.Next(2) == 0)
        {
            _network.Restart(Club);
        }
    }

    /// <summary>Plays more of the history. The club does nothing while it is offline.</summary>
    public void Play(int steps = int.MaxValue)
    {
        while (steps-- > 0 && _history.TryDequeue(out Transfer? next))
        {
            if (next.Signer != Club || !Client.IsOffline)
            {
                Book(next);
            }
        }
    }

    public void Heal()
    {
        Session.OtherBank = null;
        Session.Join();
        Client.CanFetch = Session.BankReachable = true;
        for (int id = Club; id <= Cy; id++)
        {
            Reconnect(id);
        }
    }

    public void Settle() => Until(() => _network.Bank.IsReady && Client.Process is { IsReady: true, Pending.Count: 0 }
        && Client.Stored.Count == Ledger.Count);

    public void Until(Func<bool> isDone) => RunFor(120_000, isDone).Should().BeTrue("nothing takes two minutes");

    public bool RunFor(int ms, Func<bool> isDone)
    {
        for (; ms > 0 && !isDone(); ms -= StepMs)
        {
            _network.Tick(StepMs);
            _network.Run();
            Session.Publish();
            _time.Advance(TimeSpan.FromMilliseconds(StepMs));
        }

        return isDone();
    }

    // Each account's entries keep their order, and are interleaved with the others'.
    private IEnumerable<Transfer> MakeHistory()
    {
        Transfer[] invoice = [Pay(Club, Cy, 11_00, "big"), Pay(Cy, Club, 8_00) with { Id = Gift }];
        List<Queue<Transfer>> threads =
        [
            new(Dues(Ann)), new(Dues(Bob)), new([.. invoice, Pay(Club, Cy, 11_00, "big")]),
            new([Pay(Club, Cy, 1_00, "0017")]),
        ];
        while (threads.Count > 0)
        {
            yield return threads[_random.Next(threads.Count)].Dequeue();
            threads.RemoveAll(thread => thread.Count == 0);
        }
    }

    private IEnumerable<Transfer> Dues(int payer)
    {
        yield return Pay(payer, Club, 2_00, $"{ClubModel.Names[payer]}-may", new TransferTerms.Collection());
        yield return Pay(payer, Limits.Bank, 0, terms: new Setting.Allow(Club, new Money(5_00)));
        if (_random.GetItems([0, 1_00, 2_00, 2_00, 2_50], 1) is [> 0 and var byHand])
        {
            yield return Pay(payer, Club, byHand);
        }
    }

    private Transfer Pay(int from, int to, long minor, string key = "", TransferTerms? terms = null) =>
        new(new TransferId(++_ids), from, to, new Money(minor), "", 0, key) { Terms = terms };

    private void Book(params Transfer[] transfers)
    {
        (int signer, TransferId last) = (transfers[0].Signer, transfers[^1].Id);
        _network.Feed(signer, new ClientInput.SubmitAll(
        [
            .. transfers.Select(each => new ClientInput.Submit(each.Id, each.To, each.Amount, "", 0, each.PaymentKey)
            {
                Terms = each.Terms,
                From = each.From,
            }),
        ]));
        Until(() => _network[signer].Ledger.TryFind(last, out _, out _));
        Array.ForEach(transfers, each => Model.Apply(each));
    }

    private void StallDownload(int known, bool isOffline)
    {
        int more = _random.Next(3) == 0 ? 1 : Limits.PushedBlocks + 1;
        Book([.. Enumerable.Range(0, more).Select(_ => Pay(Cy, Ann, 99_00))]);
        _network.Kill(Club);
        Client.Stored.RemoveRange(known, Client.Stored.Count - known);
        (Client.Checkpoint, Client.CanFetch, Client.IsOffline) = (null, false, isOffline);
        Session.BankReachable = !isOffline;

        // The mark is written with the first page.
        Session.UnfinishedDownload = isOffline || _random.Next(2) == 0 ? new DownloadMark(0, Ledger.Count) : null;
        _network.Restart(Club);
        RunFor(500, () => false);
    }

    private void StartWithoutJoining()
    {
        Disconnect(Club);
        _network.Kill(Club);
        Play();
        Client.DefersJoin = true;
        _network.Restart(Club);

        // The ledger grows between the client's download and its answer, by a view change that moves no money.
        Session.AfterCatchUp = () =>
        {
            long count = Ledger.Count;
            _network.Kill(Cy);
            _network.Restart(Cy);
            _network.Feed(Cy, new ClientInput.Enroll());
            Until(() => Ledger.Count > count);
        };
    }

    private void Restore(int known, bool isClubBehind)
    {
        if (isClubBehind)
        {
            Disconnect(Club);
        }

        Play();
        Until(() => _network[Cy].Checkpoint?.Index == Ledger.Count - 1);
        Array.ForEach([Ann, Bob, Cy], Disconnect);
        _network.BankPolicy = BankPolicy.Default with { AwaitsAllAccounts = true };
        _network.RestartBank(keep: known);
        Reconnect(Club);
        RunFor(500, () => false);

        // HTTP can work before the link does.
        Session.BankReachable = _random.Next(3) > 0;
    }

    private void Disconnect(int id)
    {
        _network.Clients[id - 1].IsOffline = true;
        _network.Feed(Limits.Bank, new BankInput.Disconnected(id));
        _network.Feed(id, new ClientInput.BankDisconnected());
        Session.BankReachable &= id != Club;
    }

    private void Reconnect(int id)
    {
        if (_network.Clients[id - 1].IsOffline)
        {
            Disconnect(id);
            _network.Clients[id - 1].IsOffline = false;
            _network.ConnectBank(id);
            Session.BankReachable |= id == Club;
        }
    }
}
