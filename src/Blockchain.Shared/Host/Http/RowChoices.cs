namespace Blockchain.Host.Http;

/// <summary>The accounts that a treasurer has chosen for the rows of a bank's download, whose own column names payers
/// in the bank's terms. Values are compared exactly.</summary>
/// <param name="Payers">The account of each payer.</param>
/// <param name="Lines">The account of single rows, which takes precedence.</param>
internal sealed record RowChoices(Dictionary<string, string> Payers, Dictionary<int, string> Lines)
{
    /// <summary>In place of an account: the row is not a deposit.</summary>
    public const string LeftOut = "";

    /// <returns>Null if nothing has been chosen.</returns>
    public string? Find(int line, string payer) => Lines.GetValueOrDefault(line) ?? Payers.GetValueOrDefault(payer);
}
