using Blockchain.Core.Ledger;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>A well-formed row of a <see cref="MemberList"/>. The accounts that it names are not looked up yet.
/// </summary>
/// <param name="Balance">Negative for a debt.</param>
/// <param name="Threshold">How many of the guardians must approve; 0 if there are none.</param>
/// <param name="Allowance">Null for none.</param>
public sealed record MemberRow(
    int Line, string Name, string DisplayName, Money Balance, Money CreditLimit, int Threshold,
    IReadOnlyList<string> Guardians, (string Collector, Money Amount)? Allowance);
