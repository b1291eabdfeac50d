using System.CommandLine;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;

namespace Blockchain.Cli.Verbs;

/// <summary>The <c>--tz</c> option.</summary>
internal sealed class ZoneSetting
{
    private readonly Setting<string> _name = new(
        "--tz", "Time zone of dates, such as America/Los_Angeles.", "ZONE", "UTC", text => text);

    public Option Option => _name.Option;

    /// <summary>The zone. An invalid one is reported in the same words as at a prompt.</summary>
    public Zone Read(SettingsReader settings)
    {
        try
        {
            return Zone.Parse(settings.Read(_name));
        }
        catch (FormatException error)
        {
            throw new CliException(ExitCode.Usage, error.Message, error);
        }
    }
}
