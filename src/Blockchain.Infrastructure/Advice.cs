namespace Blockchain.Infrastructure;

/// <summary>What to do about an error. The account page has its own words for the codes, in words.js.</summary>
/// <param name="Code">The stable <c>advice</c> of a problem response.</param>
/// <param name="Text">The words for the command line.</param>
public sealed record Advice(string Code, string Text)
{
    public static readonly Advice ListAccounts = new("list-accounts", "'balance all' shows the clients.");
    public static readonly Advice ListTransfers = new("list-transfers", "'history' lists them.");
    public static readonly Advice ListDeposits = new("list-deposits", "'history NAME' lists them.");
    public static readonly Advice Withdraw = new("withdraw", "An opening balance is lowered with 'withdraw AMOUNT'.");
    public static readonly Advice CheckNameAndBank = new("check-name-and-bank", "Check --name and --bank.");
    public static readonly Advice ClaimAgain = new("claim-again", "Run the same command again on this machine.");

    public static readonly Advice CopyKeyAgain =
        new("copy-key-again", "Paste the whole line that 'client recover' printed.");

    public static readonly Advice RecoverAgain =
        new("recover-again", "Run 'client recover' again with --bank and an empty --data folder to make another.");

    public static Advice StartClient(string name) => new(
        "start-client",
        $"Start {name} as usual, and keep it open, so that the bank can recover what it lacks. If it stops with an "
            + "ALARM, rejoin once the bank is serving.");
}
