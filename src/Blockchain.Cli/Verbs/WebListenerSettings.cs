using System.CommandLine;
using System.Net;
using Blockchain.Bank.Web;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Hosting.Http;

namespace Blockchain.Cli.Verbs;

/// <summary>Reads <c>bank --web</c> and the options that go with it.</summary>
internal sealed class WebListenerSettings
{
    private readonly Setting<IPEndPoint> _listen = new(
        "--web", "Also serve the browser client here, over plain HTTP. Beyond loopback, it needs --allow-remote.",
        "ADDRESS", null, Texts.Endpoint);

    private readonly Setting<string> _title = new(
        "--web-title", "The group's name on the account page, in its window and on its home-screen icon.", "TEXT", null,
        ParseTitle);

    private readonly Setting<Uri> _url = new(
        "--web-url", "Public URL of --web behind a proxy or tunnel, such as https://bank.example.org.", "URL", null,
        ParseOrigin);

    private readonly Setting<IPAddress[]> _proxies = Proxies();

    private readonly Setting<Uri> _origin = new(
        "--web-origin", "Another site that hosts the browser client. It may call --web, and links lead there.", "URL",
        null, ParseOrigin);

    private readonly Setting<int> _class = new(
        "--web-class", "Raise the rate and connection limits so that this many people can join at once.", "N",
        null, Texts.Number(1, WebListenerOptions.MaxClassSize));

    private readonly Option<bool> _lecture = new("--web-lecture")
    {
        Description = "For 'ui --join': open every tab on the class screen.",
        Hidden = true,
    };

    public IReadOnlyList<Symbol> Symbols =>
        [_listen.Option, _title.Option, _url.Option, _proxies.Option, _origin.Option, _class.Option, _lecture];

    public static Setting<IPAddress[]> Proxies() => new(
        "--web-proxy", "IP addresses of proxies whose X-Forwarded-For header is believed, separated by commas.", "IPS",
        null, static text => [.. text.Split(',', StringSplitOptions.TrimEntries).Select(ParseProxy)]);

    /// <summary>An origin, with its host in the ASCII form that browsers send.</summary>
    public static Uri ParseOrigin(string text) => Uri.TryCreate(text, UriKind.Absolute, out Uri? url)
        && url is { Scheme: "http" or "https", UserInfo: "", PathAndQuery: "/", Fragment: "" }
        ? new UriBuilder(url) { Host = url.IdnHost }.Uri
        : throw new FormatException("expected an http or https URL without a path, such as https://bank.example.org");

    /// <summary>It does not need <c>--web</c>, because <c>client --web</c> shows the title too.</summary>
    public string? ReadTitle(SettingsReader reader) => reader.Read(_title);

    /// <returns>Null without <c>--web</c>.</returns>
    public WebListenerOptions? Read(SettingsReader reader)
    {
        if (!reader.IsGiven(_listen))
        {
            if (reader.IsGiven(_url) || reader.IsGiven(_proxies) || reader.IsGiven(_origin) || reader.IsGiven(_class))
            {
                reader.Fault("--web-url, --web-proxy, --web-origin and --web-class need --web.");
            }

            return null;
        }

        return new WebListenerOptions($"{reader.Read(_listen)}")
        {
            Url = reader.Read(_url),
            Origin = reader.Read(_origin),
            Proxies = reader.Read(_proxies) ?? [],
            ClassSize = reader.Read(_class),
            IsLecture = reader.Read(_lecture),
        };
    }

    private static string ParseTitle(string text)
    {
        if (WebTitle.FaultOf(text) is { } fault)
        {
            throw new FormatException(fault);
        }

        return text;
    }

    // IPAddress alone would read "8080" and "10.1" as IPv4 addresses, and drop the port of "[::1]:80".
    private static IPAddress ParseProxy(string text) => IPAddress.TryParse(text, out IPAddress? address)
        && (text.Contains(':') ? !text.Contains("]:", StringComparison.Ordinal) : text == $"{address}")
        ? address
        : throw new FormatException("expected IP addresses without ports, such as 127.0.0.1");
}
