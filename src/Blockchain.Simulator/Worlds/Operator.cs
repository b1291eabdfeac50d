using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;

namespace Blockchain.Simulator.Worlds;

/// <summary>The bank's operator, who sees only what <c>admin status</c> shows. They suspend and revoke accounts,
/// close admission, confirm the date, finalize periods, release a restore that takes too long, and resolve forks.
/// </summary>
public sealed class Operator(World world)
{
    private const int PollMs = 500;
    private const int StalledMs = 25_000;

    private readonly List<string> _suspended = [];
    private bool _isAdmissionOpen = true;
    private int _releasePerMille;
    private (long Blocks, long SinceMs) _progress;

    /// <summary>Whether a client may have been refused by the operator's order.</summary>
    public bool HasRestricted { get; private set; }

    /// <summary>The names of the accounts that were ever revoked. A rollback may have undone that.</summary>
    public HashSet<string> Revoked { get; } = [];

    /// <summary>Whether a suspension or closed admission is in force, or about to be.</summary>
    public bool IsRestricting => !_isAdmissionOpen || _suspended.Count > 0;

    private Prng Random => world.Random;

    public void Begin()
    {
        if (world.Plan.Chosen != Fault.None)
        {
            _releasePerMille = Random.Pick([0, 50, 500]);
            Poll();
        }
    }

    /// <summary>A policy with the suspensions and admission that the operator now wants.</summary>
    public BankPolicy WithOrders(BankPolicy policy) =>
        policy with { Suspended = [.. _suspended], IsAdmissionOpen = _isAdmissionOpen };

    /// <summary>Suspends an account or closes admission for a while.</summary>
    public void Restrict()
    {
        HasRestricted = true;
        int forMs = Random.Between(500, 5_000);
        if (Random.PerMille(300))
        {
            _isAdmissionOpen = false;
            world.Schedule.After(forMs, () => _isAdmissionOpen = true);
            return;
        }

        SimulatedClient client = Random.Pick(world.Clients);
        world.Coverage.Count(Happening.Suspension);
        _suspended.Add(client.Name);
        world.Schedule.After(forMs, () => _suspended.Remove(client.Name));
    }

    private void Poll() => world.Schedule.After(Random.Between(1, PollMs), () =>
    {
        if (world.Bank is { Process: { } bank, Paused: false } && !world.Checks.IsBankDishonest)
        {
            Attend(bank);
        }

        Poll();
    });

    private void Attend(BankProcess bank)
    {
        BankPolicy policy = bank.Policy;
        if (!bank.IsOutdated || !world.Plan.Over || world.Clients.Any(client => client.Away)
            || bank.Ledger.Count != _progress.Blocks)
        {
            _progress = (bank.Ledger.Count, world.Schedule.Now);
        }

        if (policy.IsAdmissionOpen != _isAdmissionOpen || !policy.Suspended.SequenceEqual(_suspended))
        {
            world.Bank.SetPolicy(WithOrders(policy));
        }
        else if (policy.Fork is { } fork && Random.PerMille(300))
        {
            world.Note(null, "(the operator resolves the fork)");
            world.Coverage.Count(Happening.ResolvedFork);
            world.Checks.Recovery.OnResolved(fork);
            world.Bank.SetPolicy(policy.WithForkResolved());
        }
        else if (bank.IsOutdated && policy.Fork is null)
        {
            AttendRestore(bank);
        }
        else if (world.Plan.Has(Fault.Books))
        {
            AttendBooks(bank);
        }
    }

    private void AttendBooks(BankProcess bank)
    {
        Account? closed = bank.Ledger.Accounts.FirstOrDefault(each => each.IsClosed && !bank.Policy.IsRevoked(each));
        if (closed is not null && Random.PerMille(100))
        {
            world.Note(null, $"(the operator revokes {closed.Name})");
            world.Coverage.Count(Happening.Revocation);
            Revoked.Add(closed.Name);
            world.Bank.SetPolicy(bank.Policy with { Revoked = [.. bank.Policy.Revoked, closed.Name] });
        }
        else if ((bank.IsClockUnconfirmed || bank.BookingMs < bank.WallMs) && Random.PerMille(300))
        {
            world.Coverage.Count(Happening.ConfirmedDate);
            world.Bank.Submit(new BankInput.ConfirmClock(world.UnixMs));
        }
        else if (Random.PerMille(30))
        {
            world.Bank.RecordTime();
        }
    }

    private void AttendRestore(BankProcess bank)
    {
        if (bank is { Policy.Hold: not null, Gate: GateState.ExplicitRestore }
            && bank.Awaited.All(id => bank.IsConnected(id) || bank.UnrecoveredBlocks(id) > 0))
        {
            Release(bank, name: null);
        }
        else if (world.Schedule.Now - _progress.SinceMs > StalledMs)
        {
            world.Checks.Recovery.OnStalled();
            _progress.SinceMs = world.Schedule.Now;
            Release(bank, name: null);
        }
        else if (world.Plan.Over)
        {
            // A clock that is behind makes the bank refuse recent blocks.
            world.Bank.WallClockErrorMs = Math.Max(0, world.Bank.WallClockErrorMs);
        }
        else if (Random.PerMille(_releasePerMille))
        {
            string[] named =
            [
                .. bank.Awaited.Select(id => bank.Ledger.Find(id)!.Name),
                .. bank.Policy.Missing.Select(each => each.Holder),
            ];
            Release(bank, named.Length > 0 && Random.PerMille(600) ? Random.Pick<string>(named) : null);
        }
    }

    private void Release(BankProcess bank, string? name)
    {
        int? account = bank.Ledger.FindNamed(name ?? string.Empty)?.Id;
        world.Note(null, $"(the operator releases {name ?? "everyone"})");
        world.Coverage.Count(Happening.Release);
        world.Checks.Recovery.OnReleased(name);
        world.Bank.SetPolicy(name is null ? bank.Policy.WithAllReleased() : bank.Policy.WithReleased(name, account));
    }
}
