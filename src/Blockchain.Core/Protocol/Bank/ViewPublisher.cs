using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>Announces each view once it is durable, and answers the joins that were waiting for it.</summary>
internal sealed class ViewPublisher(BankContext context, Roster roster, CommitLog log, JoinCoalescer coalescer)
{
    private readonly List<BankInput.Join> _admitted = [];
    private string _cause = string.Empty;
    private int[] _pipelining = [];

    /// <summary>The view that was announced last; null before the first.</summary>
    public ViewInfo? View { get; private set; }

    /// <summary>The announced view, unless a later one is on its way to the disk.</summary>
    public ViewInfo? Current => View?.Epoch == Ledger.Epoch ? View : null;

    private LedgerState Ledger => context.Ledger;

    /// <summary>The ledger's last view, with the members' addresses.</summary>
    public ViewInfo Describe() => new(
        Ledger.Epoch, Ledger.ViewIndex, Ledger.HashAt(Ledger.ViewIndex), Ledger.ViewToken.Clock,
        [.. Ledger.Members.Select(id => new MemberInfo(id, roster[id].Endpoint))]);

    public void OnViewMade(string cause, IEnumerable<BankInput.Join> admitted)
    {
        _cause = cause;
        _admitted.AddRange(admitted);
        context.Tell(new BankEvent.ViewMade(Describe(), cause));
    }

    /// <returns>The members that the announced view has dropped.</returns>
    public int[] AnnounceIfDurable()
    {
        if (!log.IsViewDurable || Current is not null)
        {
            return [];
        }

        int[] dropped = [.. (View?.Members ?? []).Select(member => member.Id).Where(id => !Ledger.IsMember(id))];
        Announce();
        log.SignIfDue(isUrgent: true);
        foreach (BankInput.Join join in _admitted)
        {
            if (Ledger.FindOwner(join.Request.PublicKey) is not { Id: var id })
            {
                // Recovered blocks have replaced the key of a waiting follower.
                context.Refuse(join, JoinRefusal.InvalidKey);
                continue;
            }

            if (join.Request.Incarnation < roster[id].Incarnation)
            {
                context.Refuse(join, JoinRefusal.Superseded);
                continue;
            }

            if (!Ledger.IsMember(id) && !join.Request.Follows)
            {
                coalescer.Expect(id, context.NowMs);
            }

            Answer(join, id, View!);
        }

        _admitted.Clear();
        return dropped;
    }

    /// <summary>Answers a follower with the ledger's last view, as soon as that is durable.</summary>
    public void AnswerFollower(BankInput.Join join, int id)
    {
        if (log.IsViewDurable)
        {
            Answer(join, id, Describe());
        }
        else
        {
            _admitted.Add(join);
        }
    }

    public void OnAddressChanged(int client)
    {
        if (Current is not null && Ledger.IsMember(client))
        {
            Announce();
        }
    }

    public void Answer(BankInput.Join join, int id, ViewInfo view)
    {
        Invariant.Holds(view.Index < log.DurableCount, "a join is answered only with a durable view");
        context.Accept(join, id, view);
    }

    /// <summary>Sends the announced view, if there is one.</summary>
    public void Send(int client)
    {
        if (View is not { } view)
        {
            return;
        }

        if (_pipelining.Contains(client) && roster.HasConnected(client))
        {
            context.Send(client, new FromBank.Round(view.Epoch, _pipelining));
        }

        context.Send(client, new FromBank.NewView(view, Current is null ? string.Empty : _cause));
    }

    private void Announce()
    {
        Invariant.Holds(log.IsViewDurable, "a view is announced only when it is durable");
        Invariant.Holds(View is null || View.Epoch <= Ledger.Epoch, "announced epochs never decrease");
        View = Describe();
        _pipelining = [.. Ledger.Members.Where(id => roster[id].Standing.Seat is { Pipelines: true })];
        foreach (int client in roster.Active)
        {
            Send(client);
        }
    }
}
