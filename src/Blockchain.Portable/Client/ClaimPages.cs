using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Host.Files;
using Blockchain.Host.Http;

namespace Blockchain.Client;

/// <summary>The pages that a claim has verified, kept until its account has a folder, so that an interrupted claim
/// resumes. They need no checksum, because the bank must sign the hash that they lead to.</summary>
internal sealed class ClaimPages(string folder)
{
    public bool Exist => Directory.Exists(folder);

    /// <exception cref="StoreFaultException">It cannot be written.</exception>
    public void Keep(long from, IReadOnlyList<Block> page)
    {
        Directory.CreateDirectory(folder);
        DurableFile.Replace(PathOf(from), BlockStream.Write(page));
    }

    /// <summary>Reads up to the first page that is missing or unreadable.</summary>
    public IEnumerable<IReadOnlyList<Block>> Read()
    {
        for (long from = 0; Find(from) is { Count: > 0 } page; from += page.Count)
        {
            yield return page;
        }
    }

    public void Delete()
    {
        if (Exist)
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private IReadOnlyList<Block>? Find(long from)
    {
        try
        {
            return File.Exists(PathOf(from)) ? BlockStream.Read(File.ReadAllBytes(PathOf(from))) : null;
        }
        catch (Exception fault) when (fault is FormatFaultException or InvariantException or IOException)
        {
            return null;
        }
    }

    private string PathOf(long from) => Path.Combine(folder, FormattableString.Invariant($"{from}.page"));
}
