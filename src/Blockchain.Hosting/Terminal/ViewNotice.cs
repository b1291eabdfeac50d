using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;

namespace Blockchain.Hosting.Terminal;

/// <summary>Describes a view change at a prompt. Programs read the bank's own wording of the cause in events and logs,
/// so it is reworded only here.</summary>
public static class ViewNotice
{
    /// <returns>Null if the view only opened accounts. Their owners join in the next one.</returns>
    public static string? Of(ViewInfo view, string cause)
    {
        string[] changes = [.. Wording.Plain(cause).Split(ViewCauses.Separator).Select(Reword).OfType<string>()];
        string members = view.Members.Count == 1 ? "1 member" : $"{view.Members.Count} members";
        return changes is [] ? null : $"{string.Join("; ", changes.Distinct())}   (view {view.Epoch}, {members})";
    }

    private static string? Reword(string change) => change.Split(' ', 2) switch
    {
        [""] => "the membership changed",
        [_, ViewCauses.OpenedAccount] => null,
        [var name, ViewCauses.Disconnected] => $"{name} disconnected",
        [var name, ViewCauses.TimedOut] => $"{name} timed out",
        [var name, ViewCauses.Restarted] => $"{name} restarted",

        // The deposit has its own line, and would seem to have been made twice.
        [_, var rest] when rest.StartsWith("receives a deposit ", StringComparison.Ordinal) =>
            "a deposit starts a new view",
        _ => change,
    };
}
