using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Bank.Forks;

/// <summary>Describes a block for a comparison of two histories. A transfer has the same text in both if its parties
/// and outcome are the same, wherever it is.</summary>
public static class EntryText
{
    public static string Of(Block block, Wording names) => block.Movement is var (t, outcome)
        ? $"{t.Id}  {names.Of(t)}: {Wording.Of(outcome)}  {Wording.Plain(t.Memo)}".TrimEnd()
            + (t.PaymentKey.Length == 0 ? string.Empty : $"  key {Wording.Plain(t.PaymentKey)}")
        : names.Of(block);
}
