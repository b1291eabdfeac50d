using System.Net;
using Blockchain.Hosting.Http;

namespace Blockchain.Bank.Web;

/// <summary>The settings of <c>bank --web</c>.</summary>
/// <param name="Listen">Address and port; port 0 takes a free one.</param>
public sealed record WebListenerOptions(string Listen)
{
    public const int MaxClassSize = 1_000;

    /// <summary>The folder with the static site.</summary>
    public string Files { get; init; } = BrowserFiles.DefaultFolder;

    /// <summary>The origin at which a proxy or tunnel offers the listener; null for its own address.</summary>
    public Uri? Url { get; init; }

    /// <summary>Another origin that hosts the site. It may call the listener, and links lead there.</summary>
    public Uri? Origin { get; init; }

    /// <summary>The addresses whose X-Forwarded-For header is believed.</summary>
    public IReadOnlyList<IPAddress> Proxies { get; init; } = [];

    /// <summary>How many people may join from one address at once; 0 keeps the usual limits.</summary>
    public int ClassSize { get; init; }

    /// <summary>Whether <c>ui --join</c> has started the bank. Tabs then form a class even before its first plan.
    /// </summary>
    public bool IsLecture { get; init; }

    /// <summary>Whether browsers on other machines reach the listener or the site over plain HTTP.</summary>
    public bool IsUnencrypted => Origin is { Scheme: "http", IsLoopback: false }
        || Url is { Scheme: "http", IsLoopback: false }
        || (Url is not { Scheme: "https" } && !IPAddress.IsLoopback(WebListening.Parse(Listen).Address));

    public IEnumerable<string> Faults(bool allowRemote) =>
        new[] { WebListening.FaultOf(Listen, allowRemote), BrowserFiles.FaultOf(Files) }.OfType<string>();
}
