using Blockchain.Bookkeeping.Lists;

namespace Blockchain.Bank.Treasurer.Downloads;

/// <summary>The account of each remembered payer, in whichever case or spacing a bank writes it.</summary>
internal sealed class Payers(Dictionary<string, string> accounts)
{
    /// <summary>In place of an account: each of the payer's rows needs a decision.</summary>
    public const string Ask = "*";

    /// <summary>In place of an account: the rows are not deposits.</summary>
    public const string LeftOut = "";

    private readonly ILookup<string, string> _byForm = accounts.ToLookup(each => FormOf(each.Key), each => each.Value);

    public static string FormOf(string payer) => ListHeader.Fold(payer).Replace(" ", null);

    /// <returns>Null for a new payer, or a new spelling of one whose spellings have different accounts.</returns>
    public string? Find(string payer) => payer is "" ? Ask
        : accounts.GetValueOrDefault(payer)
            ?? (_byForm[FormOf(payer)].Distinct().ToArray() is [var only] ? only : null);
}
