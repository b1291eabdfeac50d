using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;

namespace Blockchain.Host.Terminal;

/// <summary>Describes a view change at a prompt. Programs read the bank's own wording of the cause in events and logs,
/// so it is reworded only here.</summary>
public static class ViewNotice
{
    private const string Separator = "; ";

    /// <returns>Null if the view only opened accounts. Their owners join in the next one.</returns>
    public static string? Of(ViewInfo view, string cause)
    {
        string[] changes = [.. Wording.Plain(cause).Split(Separator).Select(Reword).OfType<string>()];
        string members = view.Members.Count == 1 ? "1 member" : $"{view.Members.Count} members";
        return changes.Length == 0 ? null : $"{string.Join(Separator, changes)}   (view {view.Epoch}, {members})";
    }

    private static string? Reword(string change) => change.Split(' ', 2) switch
    {
        [""] => "the membership changed",
        [_, "opened an account"] => null,
        [var name, "has no link"] => $"{name} disconnected",
        [var name, "silent for a lease"] => $"{name} timed out",
        [var name, "started again"] => $"{name} restarted",
        _ => change,
    };
}
