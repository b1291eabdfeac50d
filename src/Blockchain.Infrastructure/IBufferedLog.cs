namespace Blockchain.Infrastructure;

/// <summary>A log that holds some lines back for a moment.</summary>
public interface IBufferedLog
{
    /// <summary>Writes them now, so that a reader of the file sees every event so far.</summary>
    void Flush();
}
