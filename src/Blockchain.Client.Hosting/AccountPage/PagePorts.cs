using System.Globalization;
using System.Text;
using Blockchain.Client.AccountPage;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Hosting.AccountPage;

/// <summary>Remembers the port of each account's page, in DATA/web/NAME.port. A browser keeps local storage per port,
/// so the page finds the idempotency keys of its unfinished payments only on the same one.</summary>
public sealed class PagePorts(string data)
{
    private const string Extension = ".port";
    private readonly string _folder = Path.Combine(data, "web");

    /// <summary>The ports to try, in order. The last is 0, for any free one.</summary>
    /// <param name="name">Null if no account is chosen yet.</param>
    public int[] Candidates(string? name, int usual)
    {
        string[] names = name is null ? LocalAccounts.In(data) : [name];
        return [.. names.Select(Read).OfType<int>().Append(usual).Distinct(), 0];
    }

    /// <summary>Records the port on which an account has been opened.</summary>
    /// <returns>Whether it was on another one before.</returns>
    public bool Remember(string name, int port)
    {
        int? previous = Read(name);
        if (previous == port)
        {
            return false;
        }

        try
        {
            FolderOwner.CreateFolder(_folder);
            DurableFile.Replace(PathOf(name), Encoding.ASCII.GetBytes(port.ToString(CultureInfo.InvariantCulture)));
        }
        catch (Exception fault) when (fault is StoreFaultException or IOException or UnauthorizedAccessException)
        {
            // The account still works. The next start tries the previous port again.
        }

        return previous is not null;
    }

    private string PathOf(string name) => Path.Combine(_folder, name + Extension);

    private int? Read(string name)
    {
        try
        {
            string text = File.ReadAllText(PathOf(name));
            return ushort.TryParse(text, CultureInfo.InvariantCulture, out ushort port) && port > 0 ? port : null;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
