namespace Blockchain.Client.Application;

/// <summary>Marks an answer that comes from the client's chain, when the bank has not confirmed that it is current.
/// </summary>
internal static class LocalCopy
{
    public const string Warning =
        "this answer comes from the client's local copy of the ledger, which may be behind the bank's.";
}
