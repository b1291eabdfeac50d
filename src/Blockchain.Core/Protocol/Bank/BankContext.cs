using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>What all parts of a <see cref="BankProcess"/> share: the ledger, the time, and the outputs of the current
/// step.</summary>
internal sealed class BankContext(BankState state)
{
    public BankState State => state;

    public LedgerState Ledger => state.Ledger;

    public long NowMs { get; set; }

    public List<BankOutput> Outputs { get; } = [];

    public void Emit(BankOutput output) => Outputs.Add(output);

    public void Tell(BankEvent happened) => Emit(new BankOutput.Tell(happened));

    public void Send(int client, FromBank message) => Emit(new BankOutput.Send(client, message));

    public void Accept(BankInput.Join join, int id, ViewInfo view)
    {
        JoinRequest request = join.Request;
        Emit(join.Link is { } client
            ? new BankOutput.Send(client, new FromBank.Admitted(request.Incarnation, request.Attempt, view))
            : new BankOutput.AnswerJoin(
                join.Call,
                new JoinAccepted(request.Incarnation, id, Ledger.LedgerId, state.BankKey, state.LeaseMs, view)));
    }

    public void Refuse(BankInput.Join join, JoinRefusal reason) => Emit(join.Link is { } client
        ? new BankOutput.Send(client, new FromBank.Declined(join.Request.Incarnation, join.Request.Attempt))
        : new BankOutput.RefuseJoin(join.Call, reason));
}
