namespace Blockchain.Core.Ledger;

/// <summary>A change that a block makes to one balance.</summary>
/// <param name="Amount">Positive for a credit, negative for a debit.</param>
/// <param name="Counterparty">The other account, or <see cref="Limits.Bank"/> for money that enters or leaves the
/// ledger.</param>
public readonly record struct Posting(int Account, Money Amount, int Counterparty);
