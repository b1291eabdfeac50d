using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>The options of a command, for both parsing and Tab completion.</summary>
public sealed record OptionSet(string[] Valued, params string[] Flags)
{
    public OptionSet With(string flag) => new(Valued, [.. Flags, flag]);

    public Arguments Read(string command, CommandWords words) => new(command, words, Valued, Flags);
}
