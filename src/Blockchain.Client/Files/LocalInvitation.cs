using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client.Files;

/// <summary>Finds the invitation of the bank in a client's own data folder. Real books need one even on loopback.
/// </summary>
internal static class LocalInvitation
{
    /// <returns>The address with that bank's current invitation; unchanged if it is another bank's.</returns>
    public static Uri Complete(Uri address, string dataDirectory) =>
        address is { Scheme: "http", IsLoopback: true } && Read(dataDirectory) is { Scheme: "http" } own
        && Pin.RightOf(own) is not null && own.Port == address.Port
            ? new UriBuilder(address) { Fragment = own.Fragment }.Uri
            : address;

    private static Uri? Read(string dataDirectory)
    {
        string path = Path.Combine(dataDirectory, "bank", "invitation");
        try
        {
            return File.Exists(path) && Uri.TryCreate(File.ReadAllText(path).Trim(), UriKind.Absolute, out Uri? line)
                ? line
                : null;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // An account does not need it, and the bank tells anyone else to ask for it.
            return null;
        }
    }
}
