using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Client;

/// <summary>What all parts of a <see cref="ClientProcess"/> share: who the client is, the time, and the outputs of the
/// current step.</summary>
internal sealed class ClientContext(ClientState state, ProtocolRules rules)
{
    public ClientState State => state;

    public LedgerState Ledger => state.Ledger;

    /// <summary>The account number, which until the chain has it is only the bank's word; 0 before the first join.
    /// </summary>
    public int Id { get; set; } = state.Ledger.FindOwner(state.PublicKey)?.Id ?? 0;

    /// <summary>That account, once the settled blocks have given it this client's key and name.</summary>
    public Account? Account => field ??=
        Ledger.FindOwnerEver(state.PublicKey) is { } own && own.Id == Id && state.AcceptsNameOf(own) ? own : null;

    public long NowMs { get; set; }

    /// <summary>Whether the user has asked the client to stop.</summary>
    public bool IsQuitting { get; set; }

    /// <summary>Whether the host holds the lock on purpose, or shows each step to somebody.</summary>
    public bool TakesStrictTurns { get; set; }

    /// <summary>Whether it also sends the replies that its own request makes redundant.</summary>
    public bool AlwaysReplies { get => field || state.AlwaysReplies; set; }

    public ProtocolRules Rules => rules;

    public List<ClientOutput> Outputs { get; } = [];

    public void Emit(ClientOutput output) => Outputs.Add(output);

    public void Tell(ClientEvent happened) => Emit(new ClientOutput.Tell(happened));

    public void SendToBank(ToBank message) => Emit(new ClientOutput.ToBank(message));
}
