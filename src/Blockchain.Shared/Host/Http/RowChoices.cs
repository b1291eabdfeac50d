namespace Blockchain.Host.Http;

/// <summary>The accounts that a treasurer has chosen for the rows of a bank's download, whose own column names payers
/// in the bank's terms. Values are compared exactly.</summary>
/// <param name="Payers">The account of each payer.</param>
/// <param name="Rows">The account of single rows, by their IDs. It takes precedence.</param>
internal sealed record RowChoices(Dictionary<string, string> Payers, Dictionary<string, string> Rows)
{
    /// <summary>In place of an account: the row is not a deposit.</summary>
    public const string LeftOut = "";

    /// <returns>Null if nothing has been chosen.</returns>
    public string? Find(string row, string payer) => Rows.GetValueOrDefault(row) ?? Payers.GetValueOrDefault(payer);
}
