using Blockchain.Core.Bytes;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>
/// Decides when a bank that started on a stored ledger may append to it (the lost-blocks rule). The ledger may lack
/// blocks that clients have settled, and the first new block would make that a fork.
/// </summary>
/// <remarks>The states and their transitions are in <see cref="Become"/>, and each wait's exit condition is in
/// <see cref="GateWait"/>.</remarks>
internal sealed class WriteGate
{
    private readonly bool _mayBeBackup;
    private readonly LedgerRecovery _recovery;
    private readonly CommitLog _log;
    private GateState _state;
    private GateWait _wait;
    private bool _isStarted;

    public WriteGate(BankState start, ClientReports reports, LedgerRecovery recovery, CommitLog log)
    {
        (_mayBeBackup, Reports, _recovery, _log) = (start.MayBeBackup, reports, recovery, log);
        Policy = start.Policy with { Deposit = start.Deposit };
        _wait = ChooseWait();
        _state = start.Ledger.Count == 0 ? GateState.NewLedger : _wait.State;
        SetPolicy(Policy);
    }

    public BankPolicy Policy { get; private set; }

    public ClientReports Reports { get; }

    /// <summary>A wait that has nobody to wait for and no reason to end is reported as idle.</summary>
    public GateState State =>
        IsWaiting && _isStarted && !_wait.HasDemand && !_wait.Awaited.Any() ? GateState.Idle : _state;

    public BankPhase Phase => _state switch
    {
        GateState.Serving => BankPhase.Serving,
        GateState.Alarm => BankPhase.Alarmed,
        GateState.Recovering => BankPhase.Restoring,
        _ => BankPhase.Gathering,
    };

    /// <summary>Whether the bank may append blocks of its own.</summary>
    public bool MayWrite => _state == GateState.Serving;

    /// <summary>Whether it may append a view change. Only one at a time is on its way to the disk.</summary>
    public bool MayChangeView => MayWrite && _log.IsViewDurable;

    /// <summary>Whether the bank has appended nothing of its own, so missing blocks can still be recovered.</summary>
    public bool CanRecover => _state is not (GateState.Serving or GateState.Alarm);

    /// <summary>Whether the gate has been open since the start. It is then too late to recover any block.</summary>
    public bool HasServed { get; private set; }

    /// <summary>Whether it writes, or will as soon as a client or an order needs it to.</summary>
    public bool IsReady => State is GateState.Serving or GateState.Idle;

    /// <inheritdoc cref="GateWait.Awaited"/>
    public IReadOnlyList<int> Awaited => HasServed ? [] : [.. _wait.Awaited];

    private bool IsWaiting => IsWait(_state);

    private bool IsWaitOver => _wait.HasDemand && _wait.HasEnoughReports;

    /// <inheritdoc cref="GateWait.InsistsOn"/>
    public bool InsistsOn(int account) => _wait.InsistsOn(account);

    /// <summary>Releasing every account turns an explicit restore into one of the other waits. The alarm lasts as long
    /// as the policy has a fork.</summary>
    public void SetPolicy(BankPolicy policy)
    {
        Policy = policy;
        _wait = ChooseWait();
        if (policy.Fork is not null && _state != GateState.Alarm)
        {
            Become(GateState.Alarm);
        }
        else if (policy.Fork is null && _state == GateState.Alarm)
        {
            Become(HasServed ? GateState.Serving : _wait.State);
            Reports.Start();
        }
        else if (IsWaiting)
        {
            Become(_wait.State);
        }
    }

    /// <summary>Records in the policy who has reported, so that a restart does not ask them again.</summary>
    public void RememberReports()
    {
        if (Policy.Hold is not { } hold || _state == GateState.Alarm)
        {
            return;
        }

        // An account is dropped at once, but added only when the blocks that it has supplied are durable.
        bool isDurable = _log.DurableCount == _log.Count;
        int[] reported = [.. Reports.Complete.Where(id => isDurable || hold.Reported.Contains(id))];
        if (!reported.SequenceEqual(hold.Reported))
        {
            SetPolicy(Policy with { Hold = hold with { Reported = reported } });
        }
    }

    /// <summary>Opens the gate of an empty ledger, or else starts waiting for the members of the last view. Recovered
    /// blocks may name more members, so it is called again after them.</summary>
    public void Start()
    {
        _isStarted = true;
        Reports.Start();
        if (_state == GateState.NewLedger)
        {
            Become(GateState.Serving);
        }

        TryRecover();
    }

    /// <summary>Starts or continues fetching missing blocks.</summary>
    /// <returns>False if none are known to be missing.</returns>
    public bool TryRecover()
    {
        if (CanRecover)
        {
            Become(_recovery.TryStart(IsWaitOver) ? GateState.Recovering : _wait.State);
        }

        return _state == GateState.Recovering;
    }

    /// <returns>Whether this call opened the gate.</returns>
    public bool TryOpen()
    {
        // A recovered view must be durable before the next is made.
        if (!IsWaiting || !IsWaitOver || TryRecover() || !_log.IsViewDurable || _wait.Awaited.Any())
        {
            return false;
        }

        Become(GateState.Serving);
        return true;
    }

    private static bool IsWait(GateState state) =>
        state is GateState.Restart or GateState.PossibleCopy or GateState.ExplicitRestore;

    private GateWait ChooseWait()
    {
        if (Policy.AwaitsAllAccounts)
        {
            return new GateWait.ExplicitRestore(Reports, Policy);
        }

        return _mayBeBackup ? new GateWait.PossibleCopy(Reports) : new GateWait.Restart(Reports);
    }

    private void Become(GateState next)
    {
        bool isAllowed = _state switch
        {
            GateState.NewLedger => next == GateState.Serving,
            _ when IsWaiting => IsWait(next) || next is GateState.Recovering or GateState.Serving or GateState.Alarm,
            GateState.Recovering => IsWait(next) || next is GateState.Recovering or GateState.Alarm,
            GateState.Serving => next == GateState.Alarm,
            _ => HasServed ? next == GateState.Serving : IsWait(next),
        };
        Invariant.Holds(isAllowed, $"the write gate does not go from {_state} to {next}");
        _state = next;
        HasServed |= MayWrite;
    }
}
