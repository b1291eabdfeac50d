using System.CommandLine;
using Blockchain.Hosting.Commands;
using Blockchain.Infrastructure.Text;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Verbs;

/// <summary>The idempotency key. It is read only from the command line, because a configured key would turn every
/// command into a repeat.</summary>
internal sealed class KeyOption
{
    private const int MaxLength = 128;

    public Option<string?> Option { get; } = new("--key")
    {
        Description = "Idempotency key. Repeating the command with the same key, wallet and data folder resubmits "
            + "the same transaction.",
        HelpName = "KEY",
    };

    public string? Read(VerbContext context)
    {
        if (context.Parsed.GetResult(Option) is null)
        {
            return null;
        }

        // An unset shell variable leaves the key empty, or makes the next option the key.
        string key = (context.Parsed.GetValue(Option) ?? string.Empty).Trim();
        if (key is "" or ['-', '-', ..] or { Length: > MaxLength } || key.Any(char.IsControl)
            || PlainText.IsDamaged(key))
        {
            context.Settings.Fault($"--key must be 1 to {MaxLength} printable characters, and not begin with --");
        }

        return VotingNames.Of(key);
    }
}
