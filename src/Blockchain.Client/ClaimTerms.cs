using Blockchain.Client.Application;
using Blockchain.Core.Ledger;

namespace Blockchain.Client;

/// <summary>What a member takes over by claiming an account.</summary>
/// <param name="Threshold">How many of the guardians must approve; 0 if there are none.</param>
/// <param name="Risk">Who could take it over once it is claimed.</param>
public sealed record ClaimTerms(
    Party Owner, Money Balance, Money CreditLimit, int Threshold, IReadOnlyList<Party> Guardians,
    IReadOnlyList<(Party Collector, Money Remaining)> Allowances, TakeoverRisk Risk)
{
    /// <summary>Whether the treasurer can take the account back through its guardians.</summary>
    public bool IsRecoverableByTreasurer => Risk.IsOpenToTreasurer;

    /// <summary>Set before a claim, if this device has an account of the same name in another ledger.</summary>
    public SuccessionNotice? Succession { get; init; }

    public static ClaimTerms Of(Account account, LedgerState ledger)
    {
        Mandate mandate = account.Mandate;
        return new(
            PartyOf(account.Id), account.Balance, account.CreditLimit, mandate.Guardians.Threshold,
            [.. mandate.Guardians.Members.Select(PartyOf)],
            [.. mandate.Allowances.Select(each => (PartyOf(each.Key), each.Value.Remaining))],
            new GuardianGraph(ledger, account.Id, mandate.Guardians).Assess()[account.Id - 1]);

        Party PartyOf(int id) => ledger.Find(id) is { } found
            ? Party.Of(found)
            : throw new Core.Bytes.InvariantException("a mandate names only accounts");
    }
}
