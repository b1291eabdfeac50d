using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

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
}
