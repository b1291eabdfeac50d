using Blockchain.Core.Bytes;
using Microsoft.Extensions.Logging;

namespace Blockchain.Bank.Treasurer;

/// <summary>The bank's log does not say whether the operator or the treasurer has acted, so this one does. It never
/// gets a link, a key or a payer. What a caller controls is bounded, so that it cannot push older entries out.
/// </summary>
/// <param name="actor">The name of the treasurer who has sent the current request.</param>
internal sealed partial class TreasurerLog(ILogger logger, TimeProvider time, Func<string?> actor)
{
    private const int MaxText = 500;

    private long _deniedMinute;

    public void Did(string action) => WriteDid(Actor(), Characters.Plain(action));

    public static string Shorten(string text) => text.Length <= MaxText ? text : $"{text[..MaxText]}...";

    public void Denied()
    {
        long minute = time.GetUtcNow().ToUnixTimeSeconds() / 60;
        if (Interlocked.Exchange(ref _deniedMinute, minute) != minute)
        {
            WriteDenied();
        }
    }

    public void Failed(string cause) => WriteFailed(Actor(), Characters.Plain(Shorten(cause)));

    private string Actor() =>
        actor() is { } name and not TreasurerAccess.DefaultName ? $"treasurer {name}" : "treasurer";

    [LoggerMessage(Level = LogLevel.Information, Message = "The {Actor} {Action}")]
    private partial void WriteDid(string actor, string action);

    [LoggerMessage(Level = LogLevel.Information, Message = "One or more requests in this minute had no valid key")]
    private partial void WriteDenied();

    [LoggerMessage(Level = LogLevel.Warning, Message = "A request of the {Actor} failed: {Cause}")]
    private partial void WriteFailed(string actor, string cause);
}
