using System.Text;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Files;

/// <summary>A text file with one transfer ID per line.</summary>
internal static class IdFile
{
    public static void Write(string path, IEnumerable<TransferId> ids) =>
        DurableFile.Replace(path, Encoding.ASCII.GetBytes(string.Concat(ids.Select(id => $"{id}\n"))));

    /// <returns>None if the file does not exist; null if it cannot be read.</returns>
    public static HashSet<TransferId>? TryRead(string path)
    {
        try
        {
            HashSet<TransferId> ids = [];
            foreach (string line in File.Exists(path) ? File.ReadAllLines(path) : [])
            {
                if (!TransferId.TryParse(line, out TransferId id))
                {
                    return null;
                }

                ids.Add(id);
            }

            return ids;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
