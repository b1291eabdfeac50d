namespace Blockchain.Infrastructure.Http;

/// <summary>The address cannot be listened on.</summary>
public sealed class ListenFaultException(string message, Exception inner) : Exception(message, inner)
{
    /// <summary>Ends the message when another process has the address.</summary>
    public const string InUse = "is in use by another process. Stop that process, or choose another port with";
}
