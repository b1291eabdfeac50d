using System.CommandLine;
using System.Net;
using Blockchain.Bank.Web;
using Blockchain.Commands.Settings;

namespace Blockchain.Cli.Verbs;

/// <summary>Reads <c>ui --join</c> and the options that go with it.</summary>
internal static class JoinSettings
{
    // Browsers store an account under its site's address and port, so the port must not change between runs.
    private const int DefaultPort = 8082;
    private const int ClassSize = 200;

    private static readonly Option<bool> Join = new("--join")
    {
        Description = "With --allow-remote, show a QR code with which a class joins from their browsers.",
    };

    private static readonly Setting<IPEndPoint> Listen = new(
        "--web", $"Where --join serves the browser client. By default, port {DefaultPort} of the --classroom address.",
        "ADDRESS", null, Texts.Endpoint);

    private static readonly Setting<Uri> Url = new(
        "--web-url", "The URL at which the class reaches --web, if not at this machine's main address.", "URL", null,
        WebListenerSettings.ParseOrigin);

    public static IReadOnlyList<Symbol> Symbols => [Join, Listen.Option, Url.Option];

    /// <summary>Whether an option is given that only applies to a bank that <c>ui</c> starts.</summary>
    public static bool ConfiguresBank(SettingsReader reader) => reader.IsGiven(Listen) || reader.IsGiven(Url);

    /// <param name="classroom">Null without <c>--allow-remote</c>.</param>
    /// <returns>The web listener for a bank that <c>ui</c> starts; null without <c>--join</c>.</returns>
    public static WebListenerOptions? Read(SettingsReader reader, IPEndPoint? classroom)
    {
        if (!reader.Read(Join))
        {
            if (ConfiguresBank(reader))
            {
                reader.Fault("--web and --web-url require --join.");
            }

            return null;
        }

        if (classroom is null)
        {
            reader.Fault("--join requires --allow-remote.");
            return null;
        }

        IPEndPoint listen = reader.Read(Listen) ?? new IPEndPoint(classroom.Address, DefaultPort);
        return new WebListenerOptions($"{listen}") { Url = reader.Read(Url), ClassSize = ClassSize };
    }
}
