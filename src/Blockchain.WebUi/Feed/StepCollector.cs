using System.Collections.Concurrent;
using System.Text.Json;
using Blockchain.Core.Bytes;
using Blockchain.Core.Tracing;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Microsoft.Extensions.Hosting;

namespace Blockchain.WebUi.Feed;

/// <summary>
/// Follows the steps of a bank and of its members into a log. A process that ends is followed again when it is back, so
/// the log outlives all of them.
/// </summary>
/// <param name="bank">The bank.</param>
/// <param name="renew">Finds other credentials when the bank refuses these; null if there are none.</param>
/// <param name="log">Takes the steps.</param>
/// <param name="time">The clock.</param>
internal sealed class StepCollector(
    ReadAccess bank, Func<CancellationToken, Task<ReadAccess>>? renew, StepLog log, TimeProvider time)
    : BackgroundService
{
    /// <summary>The balances of at most so many members are shown.</summary>
    private const int MostBalances = 16;

    /// <summary>So many idle followers get a line in the diagram. The others are only counted.</summary>
    private const int MostFollowers = 8;

    /// <summary>The bank reports an order at once, but serves the new balances only once they are on disk.</summary>
    private const int BalancePollsPerOrder = 20;

    private static readonly TimeSpan LookAgain = TimeSpan.FromMilliseconds(500);

    private readonly Stroboscope _stroboscope = new(log.Add);
    private readonly RelayedClients _relayed = new(log);
    private readonly ConcurrentDictionary<Uri, Task> _followed = [];
    private readonly ConcurrentDictionary<int, TaskCompletionSource> _subscribed = [];
    private readonly Dictionary<int, PublicKey> _keys = [];
    private readonly ConcurrentQueue<ReadAccess> _renewed = [];
    private int[] _balancesOf = [];
    private string[] _balances = [];
    private double _balancesAt;
    private int _balancePollsLeft;
    private int[] _followers = [];
    private int _epoch;

    /// <summary>When the bank last ordered something whose balances are not yet told; 0 for never.</summary>
    private double _ordered;

    /// <summary>Raised for each line of the bank's trace, including those that are left out of the log.</summary>
    public event Action<StepLine>? BankStep;

    /// <summary>The bank, with the credentials in use.</summary>
    public ReadAccess Bank { get; private set; } = bank;

    /// <summary>Whether it has needed credentials, so that what it has read is not for every local user.</summary>
    public bool IsPrivate { get; private set; } = bank.HasCredentials;

    /// <summary>Where the members of the last view and the first followers listen, by number.</summary>
    public IReadOnlyDictionary<int, ReadAccess> Members { get; private set; } = new Dictionary<int, ReadAccess>();

    private double NowMs => (time.GetUtcNow() - DateTimeOffset.UnixEpoch).TotalMilliseconds;

    /// <summary>Completes at a process's first hello, after which all of its steps are received.</summary>
    public Task SubscribedAsync(int process) => Subscription(process).Task;

    /// <summary>Disposes of the keys that it has loaded. Until now, open streams may have used an earlier one.
    /// </summary>
    public override void Dispose()
    {
        base.Dispose();
        while (_renewed.TryDequeue(out ReadAccess? access))
        {
            access.Key!.Dispose();
        }
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken cancel)
    {
        while (!cancel.IsCancellationRequested)
        {
            await PollUntilRefusedAsync(cancel);
            await RenewAsync(cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await Task.WhenAll(_followed.Values);
    }

    private async Task PollUntilRefusedAsync(CancellationToken cancel)
    {
        using IBankApi api = Bank.Bank();
        for (bool isAdmitted = true; isAdmitted && !cancel.IsCancellationRequested;)
        {
            Follow(Bank, cancel);
            isAdmitted = await AskBankAsync(api, cancel);
            foreach (ReadAccess member in Members.Values)
            {
                Follow(member, cancel);
            }

            _stroboscope.Conclude(NowMs);
            await Task.Delay(LookAgain, time, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    // The invitation was replaced, or the account's key rotated. If this fails, the next refusal tries again.
    private async Task RenewAsync(CancellationToken cancel)
    {
        if (renew is not null && !cancel.IsCancellationRequested)
        {
            ReadAccess renewed = await renew(cancel);
            IsPrivate |= renewed.HasCredentials;
            Bank = renewed;
            if (Bank.Key is not null)
            {
                _renewed.Enqueue(Bank);
            }
        }
    }

    private TaskCompletionSource Subscription(int process) =>
        _subscribed.GetOrAdd(process, static _ => new(TaskCreationOptions.RunContinuationsAsynchronously));

    /// <returns>False if the bank refused the credentials.</returns>
    private async Task<bool> AskBankAsync(IBankApi api, CancellationToken cancel)
    {
        try
        {
            ViewDto view = await api.GetMembersAsync(cancel);
            TellFollowers([.. view.Followers?.Select(follower => follower.Id) ?? []]);
            IEnumerable<MemberDto> followers =
                view.Followers?.Where(follower => follower.Endpoint.Length > 0).Take(MostFollowers) ?? [];
            ViewDto shown = view with { Members = [.. view.Members.UnionBy(followers, client => client.Id)] };
            await LearnKeysAsync(api, shown, cancel);
            Members = shown.Members
                .Select(member => (member.Id, At: Bank.ToMember(member.Endpoint, _keys.GetValueOrDefault(member.Id))))
                .Where(member => member.At is not null)
                .ToDictionary(member => member.Id, member => member.At!);
            await TellBalancesAsync(api, cancel);
            await _relayed.PollAsync(api, view, NowMs, cancel);
            return true;
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException or OperationCanceledException)
        {
            // The bank is gone or only begins. Its members go on, and so does the picture of them.
            return !ReadAccess.IsRefusal(fault);
        }
    }

    private void TellFollowers(int[] followers)
    {
        // Repeated after transfers, because those push older lines out of the log.
        if (!followers.SequenceEqual(_followers) || (followers.Length > 0 && Volatile.Read(ref _ordered) > 0))
        {
            _followers = followers;
            log.Add(EventJson.Write(("event", "followers"), ("t", NowMs), ("accounts", followers)));
        }
    }

    /// <summary>Whoever serves https has to show the key of the account.</summary>
    private async Task LearnKeysAsync(IBankApi api, ViewDto view, CancellationToken cancel)
    {
        if (view.Epoch != _epoch)
        {
            // An owner may have another key since.
            _keys.Clear();
            _epoch = view.Epoch;
        }

        foreach (MemberDto member in view.Members.Where(member => !_keys.ContainsKey(member.Id)
            && member.Endpoint.StartsWith(Uri.UriSchemeHttps, StringComparison.Ordinal)))
        {
            AccountDto account = await api.GetAccountAsync(member.Id, cancel);
            _keys[member.Id] = PublicKey.TryParse(account.PublicKey, out PublicKey key) ? key : default;
        }
    }

    private async Task TellBalancesAsync(IBankApi api, CancellationToken cancel)
    {
        int[] accounts = [.. Members.Keys.Order().Take(MostBalances)];
        double ordered = Interlocked.Exchange(ref _ordered, 0);
        bool isNews = ordered > 0 || !accounts.SequenceEqual(_balancesOf);
        _balancePollsLeft = isNews ? BalancePollsPerOrder : Math.Max(0, _balancePollsLeft - 1);
        if (accounts.Length == 0 || _balancePollsLeft == 0)
        {
            return;
        }

        AccountDto[] found = await Task.WhenAll(accounts.Select(id => api.GetAccountAsync(id, cancel)));
        string[] balances = [.. found.Select(account => account.Balance)];
        if (!isNews && balances.SequenceEqual(_balances))
        {
            return;
        }

        // The page sorts by time, and must end with the latest reading.
        (_balancesOf, _balances) = (accounts, balances);
        _balancesAt = Math.Max(_balancesAt, ordered > 0 ? ordered : NowMs);
        log.Add(EventJson.Write(
            ("event", "balances"), ("t", _balancesAt), ("accounts", accounts),
            ("names", found.Select(account => account.Name)), ("balances", balances)));
    }

    private void Follow(ReadAccess process, CancellationToken cancel)
    {
        if (!_followed.TryGetValue(process.Address, out Task? following) || following.IsCompleted)
        {
            _followed[process.Address] = FollowAsync(process, cancel);
        }
    }

    private async Task FollowAsync(ReadAccess process, CancellationToken cancel)
    {
        int? number = null;
        double asked = NowMs;

        // No timeout: the stream lasts as long as the process.
        using HttpClient http =
            new(new DirectHandler(process.Address, process.Key) { CallsOwnBank = process.IsOwnBank });
        http.Timeout = Timeout.InfiniteTimeSpan;
        try
        {
            double ahead = 0;
            await using Stream stream = await http.GetStreamAsync(new Uri(process.Address, SharedRoutes.Steps), cancel);
            await foreach (StepLine line in StepLine.ReadAllAsync(stream, cancel))
            {
                if (line is { Event: "hello", Process: 0 } && process.Address != Bank.Address)
                {
                    // A client that does not know its number yet would be drawn as the bank. The next poll retries.
                    return;
                }

                _stroboscope.Add(line, line.TimeMs - ahead);
                if (process.Address == Bank.Address)
                {
                    BankStep?.Invoke(line);
                }

                if (line.Event == "hello")
                {
                    number = line.Process;
                    ahead = CompareClocks(line, asked);
                    Subscription(line.Process).TrySetResult();
                }
                else if (line.IsOrder)
                {
                    Interlocked.Exchange(ref _ordered, line.TimeMs - ahead);
                }
            }
        }
        catch (Exception fault)
            when (fault is HttpRequestException or IOException or JsonException or OperationCanceledException)
        {
            // It is not there, or not any more.
        }

        if (number is { } gone && !cancel.IsCancellationRequested)
        {
            log.Add(TraceJson.Write(new TraceEvent.Stopped(NowMs, gone, IsPaused: false)));
        }
    }

    /// <summary>The process has said what time it is. The page is told, so that it can put right what does not
    /// fit.</summary>
    /// <returns>How many milliseconds its clock is ahead of the one here, as far as that is certain.</returns>
    private double CompareClocks(StepLine hello, double asked)
    {
        double heard = NowMs;
        log.Add(EventJson.Write(
            ("event", "clock"), ("t", heard), ("p", hello.Process), ("asked", Math.Floor(asked)),
            ("told", hello.TimeMs), ("heard", Math.Ceiling(heard))));
        return hello.TimeMs < asked || hello.TimeMs > heard ? hello.TimeMs - ((asked + heard) / 2) : 0;
    }
}
