using System.CommandLine;
using System.Net;
using Blockchain.Bank.Web;
using Blockchain.Hosting.Commands.Settings;

namespace Blockchain.Cli.Verbs;

/// <summary>Reads <c>ui --join</c> and the options that go with it.</summary>
internal static class JoinSettings
{
    // Browsers store an account under its site's address and port, so the port must not change between runs.
    private const int DefaultPort = 8082;

    private static readonly Option<bool> Join = new("--join")
    {
        Description = "With --allow-remote, --web-url or --bank, run a class that joins from its browsers.",
    };

    private static readonly Setting<IPEndPoint> Listen = new(
        "--web",
        $"Where --join serves the browser client. By default, port {DefaultPort} of --classroom, or of 127.0.0.1.",
        "ADDRESS", null, Texts.Endpoint);

    private static readonly Setting<Uri> Url = new(
        "--web-url", "The URL at which the class reaches --web, if not at this machine's main address.", "URL", null,
        WebListenerSettings.ParseOrigin);

    private static readonly Setting<IPAddress[]> Proxies = WebListenerSettings.Proxies();

    private static readonly Setting<int> Size = new(
        "--web-class",
        "How many students may attend with --join. With --bank, this option is required to run a class.",
        "N", $"{WebListenerOptions.MaxClassSize}", Texts.Number(1, WebListenerOptions.MaxClassSize));

    public static IReadOnlyList<Symbol> Symbols => [Join, Listen.Option, Url.Option, Proxies.Option, Size.Option];

    /// <summary>Whether an option is given that only applies to a bank that <c>ui</c> starts.</summary>
    public static bool ConfiguresBank(SettingsReader reader) =>
        reader.IsGiven(Listen) || reader.IsGiven(Url) || reader.IsGiven(Proxies);

    /// <summary>A running bank may have real money, so its tabs form a class only if a size is given.</summary>
    public static int? ClassSizeOfRunningBank(SettingsReader reader) => reader.IsGiven(Size) ? reader.Read(Size) : null;

    /// <param name="classroom">Null without <c>--allow-remote</c>.</param>
    /// <param name="hasBank">Whether <c>--bank</c> names a running bank, which has its own web listener.</param>
    /// <returns>The web listener for a bank that <c>ui</c> starts; null without <c>--join</c>.</returns>
    public static WebListenerOptions? Read(SettingsReader reader, IPEndPoint? classroom, bool hasBank)
    {
        if (!reader.Read(Join))
        {
            if (ConfiguresBank(reader) || reader.IsGiven(Size))
            {
                reader.Fault("--web, --web-url, --web-proxy and --web-class require --join.");
            }

            return null;
        }

        IPEndPoint listen = reader.Read(Listen) ?? new(classroom?.Address ?? IPAddress.Loopback, DefaultPort);
        if (!hasBank && classroom is null && !(reader.IsGiven(Url) && IPAddress.IsLoopback(listen.Address)))
        {
            reader.Fault("--join requires --allow-remote, or --web-url for a proxy on this machine.");
            return null;
        }

        return new WebListenerOptions($"{listen}")
        {
            Url = reader.Read(Url),
            Proxies = reader.Read(Proxies) ?? [],
            ClassSize = reader.Read(Size),
        };
    }
}
