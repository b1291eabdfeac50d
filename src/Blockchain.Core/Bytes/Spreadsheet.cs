namespace Blockchain.Core.Bytes;

/// <summary>Keeps a spreadsheet from evaluating what other people wrote.</summary>
public static class Spreadsheet
{
    /// <summary>A CSV cell with an apostrophe before everything that could start a formula. A spreadsheet that expects
    /// semicolons starts a new cell after each one, whatever the quotes say.</summary>
    public static string AsText(string cell) => string.Join(';', cell.Split(';').Select(
        part => part.TrimStart().TrimStart('"') is ['=' or '+' or '-' or '@', ..] ? $"'{part}" : part));
}
