namespace Blockchain.Core.Protocol;

/// <summary>
/// The phrases in a view's cause that a client recognizes. Each follows a client's name. They are sent as text and
/// read by every release, so they are part of the wire format and must not be reworded.
/// </summary>
public static class ViewCauses
{
    /// <summary>Separates the causes of one view.</summary>
    public const string Separator = "; ";

    public const string OpenedAccount = "opened an account";
    public const string Restarted = "started again";
    public const string Disconnected = "has no link";
    public const string TimedOut = "silent for a lease";
}
