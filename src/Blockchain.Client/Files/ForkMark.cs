using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Files;

/// <summary>An empty file in the folder of a client that has stopped on a fork, until a bank accepts its chain again.
/// After a restart, it keeps the client from reporting payments that the fork may have lost.</summary>
public sealed class ForkMark(string folder)
{
    private const string FileName = "forked";

    private volatile bool _isSet = File.Exists(Path.Combine(folder, FileName));

    public bool IsSet => _isSet;

    public void Update(bool isSet)
    {
        if (isSet == _isSet)
        {
            return;
        }

        _isSet = isSet;
        string path = Path.Combine(folder, FileName);
        try
        {
            if (isSet)
            {
                DurableFile.Replace(path, []);
            }
            else
            {
                FolderOwner.Delete(path);
            }
        }
        catch (Exception error) when (error is StoreFaultException or IOException or UnauthorizedAccessException)
        {
            // A failing disk must not hide the alarm itself.
        }
    }
}
