using System.Net.WebSockets;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Host.Http;

/// <summary>A <see cref="ProgramVersion"/> on the wire: <c>0.4.0; protocol=3; formats=1-2</c>.</summary>
public static class VersionText
{
    /// <summary>The header that carries it in both directions when a link opens.</summary>
    public const string Header = VersionHeader.Name;

    /// <summary>Formats a version.</summary>
    public static string Format(ProgramVersion version) => VersionHeader.Format(version);

    /// <summary>Parses a version, ignoring parameters that later releases append. Null is undeclared.</summary>
    /// <exception cref="FormatFaultException">The text is malformed.</exception>
    public static ProgramVersion Read(string? text) => VersionHeader.Read(text);

    /// <summary>Declares this program's version in the response and returns the caller's.</summary>
    public static ProgramVersion Exchange(HttpContext context)
    {
        context.Response.Headers[Header] = Format(ProgramVersion.Current);
        return VersionHeader.TryRead(context.Request.Headers[Header].ToString()) ?? ProgramVersion.Undeclared;
    }

    /// <summary>The version that the server declared when it accepted this connection.</summary>
    public static ProgramVersion OfServer(WebSocket socket) => VersionHeader.OfServer(socket);
}
