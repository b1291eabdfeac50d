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
    private long _unreadableMinute;

    public void Did(string action) => WriteDid(Actor(), Characters.Plain(action));

    public static string Shorten(string text) => text.Length <= MaxText ? text : $"{text[..MaxText]}...";

    public void Denied()
    {
        if (IsFirstInMinute(ref _deniedMinute))
        {
            WriteDenied();
        }
    }

    public void Unreadable(string cause)
    {
        if (IsFirstInMinute(ref _unreadableMinute))
        {
            WriteUnreadable(Characters.Plain(Shorten(cause)));
        }
    }

    public void Failed(string cause) => WriteFailed(Actor(), Characters.Plain(Shorten(cause)));

    private bool IsFirstInMinute(ref long last)
    {
        long minute = time.GetUtcNow().ToUnixTimeSeconds() / 60;
        return Interlocked.Exchange(ref last, minute) != minute;
    }

    private string Actor() =>
        actor() is { } name and not TreasurerAccess.DefaultName ? $"treasurer {name}" : "treasurer";

    [LoggerMessage(Level = LogLevel.Information, Message = "The {Actor} {Action}")]
    private partial void WriteDid(string actor, string action);

    [LoggerMessage(Level = LogLevel.Information, Message = "One or more requests in this minute had no valid key")]
    private partial void WriteDenied();

    [LoggerMessage(Level = LogLevel.Warning, Message = "A treasurer is locked out until invited again: {Cause}")]
    private partial void WriteUnreadable(string cause);

    [LoggerMessage(Level = LogLevel.Warning, Message = "A request of the {Actor} failed: {Cause}")]
    private partial void WriteFailed(string actor, string cause);
}
