using Blockchain.Client.AccountPage;
using Blockchain.Client.Files;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Cli.Verbs;

/// <summary>Suggests a client on this machine for a <c>--name</c> that resembles it. It refuses nothing: both names
/// may be meant, and even those that differ only in case can be at two banks.</summary>
internal static class NameNotice
{
    private static readonly char[] Digits = [.. "0123456789"];

    public static void WarnIfMistyped(string data, string? name)
    {
        if (name is not null && FindMeant(data, name) is { } meant)
        {
            Console.Error.WriteLine($"warning: {name} has no account on this machine. Did you mean --name {meant}?");
        }
    }

    private static string? FindMeant(string data, string name)
    {
        string folder = ClientFolder.PathOf(data, name);
        if (Namesake.Of(folder) is { } namesake)
        {
            return namesake.Name;
        }

        try
        {
            // Numbered names, such as student1 and student2, are meant to be similar.
            return HasAccount(name) ? null : Suggestion.Nearest(
                name,
                LocalAccounts.In(data).Where(each => each.TrimEnd(Digits) != name.TrimEnd(Digits)).Where(HasAccount));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }

        bool HasAccount(string client) => LocalAccounts.Read(ClientFolder.PathOf(data, client)) is { Id: > 0 };
    }
}
