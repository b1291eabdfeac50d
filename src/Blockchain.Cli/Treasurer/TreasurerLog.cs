using Microsoft.Extensions.Logging;

namespace Blockchain.Cli.Treasurer;

/// <summary>The bank's log does not say whether the operator or the treasurer has acted, so this one does. It never
/// gets a link, a key or a payer.</summary>
internal sealed partial class TreasurerLog(ILogger logger)
{
    [LoggerMessage(Level = LogLevel.Information, Message = "The treasurer {Action}")]
    public partial void Did(string action);

    [LoggerMessage(Level = LogLevel.Information, Message = "A request had no valid key")]
    public partial void Denied();

    [LoggerMessage(Level = LogLevel.Warning, Message = "A request of the treasurer failed: {Cause}")]
    public partial void Failed(string cause);
}
