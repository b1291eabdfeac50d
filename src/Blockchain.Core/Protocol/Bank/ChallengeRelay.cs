using Blockchain.Core.Messages;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>The bank's part in <see cref="CrossCheck"/>: passes each client's challenges to the other connected clients
/// in turn, and their answers back.</summary>
internal sealed class ChallengeRelay(BankContext context, Roster roster, WriteGate gate)
{
    // Each challenge costs another client a signature.
    private const long MinPeriodMs = 1_000;

    private readonly Dictionary<int, (int Witness, long AtMs)> _last = [];

    public void OnChallenge(int client, Challenge challenge)
    {
        (int witness, long atMs) = _last.GetValueOrDefault(client, (client, context.NowMs - MinPeriodMs));

        // During a restore or an alarm, clients are known to differ, and the operator is already dealing with it.
        if (!gate.IsReady || context.NowMs - atMs < MinPeriodMs)
        {
            return;
        }

        int[] witnesses =
        [
            .. roster.Connected.Where(id => id != client && context.Ledger.Find(id) is { IsManaged: false }).Order(),
        ];
        if (witnesses.Length > 0)
        {
            witness = witnesses.FirstOrDefault(id => id > witness, witnesses[0]);
            _last[client] = (witness, context.NowMs);
            context.Send(witness, new FromBank.Challenged(client, challenge));
        }
    }

    public void OnAttest(int witness, ToBank.Attest attest)
    {
        if (roster.HasConnected(attest.To))
        {
            context.Send(attest.To, new FromBank.Attested(witness, attest.Attestation));
        }
    }
}
