namespace Blockchain.Client.Application;

/// <summary>The connection that an operation waits for. Only the last two make a client join the view.</summary>
public enum Needs
{
    Nothing,

    /// <summary>The client's chain, brought up to date if the bank is reachable.</summary>
    Chain,

    /// <summary>An up-to-date chain and an answer from the bank.</summary>
    Bank,

    /// <summary>Membership of the view, or following it, if the bank is reachable.</summary>
    View,

    /// <summary>Membership of the view.</summary>
    Membership,
}
