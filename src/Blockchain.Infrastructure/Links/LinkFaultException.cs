using System.Net.WebSockets;

namespace Blockchain.Infrastructure.Links;

/// <summary>A link ended otherwise than by being closed, or did not come about.</summary>
public sealed class LinkFaultException(string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>Whether the other side keeps another ledger.</summary>
    public bool IsOtherLedger { get; init; }

    /// <summary>Whether the other side does not know the number or the key of the caller.</summary>
    public bool IsUnknown { get; init; }

    /// <summary>Whether the connection merely ended, as when the other side stops or no longer wants the link.
    /// </summary>
    public bool IsLost { get; init; }

    internal static LinkFaultException Damaged(string sign) => new($"a message was damaged in transit: {sign}");

    /// <summary>Why a connection ended: a breach of RFC 6455 is named, everything else is a loss.</summary>
    internal static string Explain(Exception end, string lost) =>
        IsBreach(end) ? "the other side violated the WebSocket protocol: " + end.Message : lost;

    internal static bool IsBreach(Exception end) =>
        end is WebSocketException { WebSocketErrorCode: WebSocketError.Faulted };
}
