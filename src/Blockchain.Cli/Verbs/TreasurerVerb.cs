using System.CommandLine;
using System.Net;
using Blockchain.Bank.Store;
using Blockchain.Bank.Treasurer;
using Blockchain.Cli.Ledgers;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Pages;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain treasurer</c>: serves the treasurer's page, and gives and takes access to it.</summary>
internal static class TreasurerVerb
{
    private const string Examples = """
        blockchain treasurer
        blockchain treasurer --web-url https://treasurer.example.org
        """;

    public static Command Create()
    {
        Setting<IPEndPoint> listen = new(
            "--web", "Loopback address of the page.", "ADDRESS", "127.0.0.1:8090", ParseLoopback);
        Setting<Uri> url = new(
            "--web-url", "Public URL of --web behind a proxy. Then only 'treasurer invite' gives access.", "URL", null,
            ParseUrl);
        Option<bool> noBrowser = Browser.Option();
        Setting<string> data = CommonSettings.Data();
        Command command = Verb.Create(
            "treasurer", "Serves a web page for deposits and members, for the bank that runs on this machine.",
            Examples, [listen.Option, url.Option, noBrowser, data.Option],
            context =>
            {
                SettingsReader settings = context.Settings;
                TreasurerOptions options =
                    new(DataFolders.Find(settings.Read(data)), settings.Read(listen)!, settings.Read(url));
                bool opensBrowser = !settings.Read(noBrowser);
                settings.ThrowIfFaulty();
                return RunAsync(options, opensBrowser, context);
            });
        command.Subcommands.Add(Subcommand(
            "invite", "Prints a link that signs a treasurer in, and ends their earlier access.",
            $"The treasurer, as the log names them. Without it, they are called '{TreasurerAccess.DefaultName}'.",
            Invite));
        command.Subcommands.Add(Subcommand(
            "revoke", "Ends the access that 'treasurer invite' has given.",
            "End only this treasurer's access, and not everyone's.", Revoke));
        return command;
    }

    private static Command Subcommand(
        string name, string description, string whom, Action<TreasurerAccess, string?> run)
    {
        Setting<string> data = CommonSettings.Data();
        Setting<string> treasurer = new("--name", whom, "NAME", null, text => Texts.Name(text).ToLowerInvariant());
        return Verb.Create(
            $"treasurer {name}", description, $"blockchain treasurer {name}", [treasurer.Option, data.Option],
            context =>
            {
                DataFolders folders = DataFolders.Find(context.Settings.Read(data));

                // A configured name would keep a plain 'revoke' from signing everyone out.
                bool isTyped = context.Parsed.GetResult(treasurer.Option) is { Implicit: false };
                string? named = isTyped ? context.Settings.Read(treasurer) : null;
                context.Settings.ThrowIfFaulty();
                if (!Directory.Exists(folders.Treasurer))
                {
                    throw new CliException(
                        ExitCode.Failed,
                        $"the treasurer's page has never run in {folders.Root}. Check --data, or start it with "
                            + "'blockchain treasurer --web-url URL'.");
                }

                run(new TreasurerAccess(folders.Treasurer, TimeProvider.System), named);
                return Task.FromResult(ExitCode.Done);
            });
    }

    private static void Invite(TreasurerAccess access, string? named)
    {
        string name = named ?? TreasurerAccess.DefaultName;
        Console.Out.WriteLine(access.Invite(name));
        Console.Error.WriteLine(
            "Send this link privately: whoever opens it first can book deposits. It is valid for "
                + $"{TreasurerAccess.InvitationDays} days. Any earlier link or sign-in of '{name}' no longer works.");
        if (access.Names().Except([name]).ToArray() is [_, ..] others)
        {
            Console.Error.WriteLine($"These keep their access: {string.Join(", ", others)}.");
        }
    }

    private static void Revoke(TreasurerAccess access, string? named)
    {
        string[] invited = access.Names();
        if (named is not null && !invited.Contains(named))
        {
            throw new CliException(
                ExitCode.Failed,
                $"no treasurer is called {named}, so nothing was revoked. Invited: "
                    + $"{(invited.Length > 0 ? string.Join(", ", invited) : "nobody")}.");
        }

        string[] chosen = named is null ? invited : [named];
        string[] faults = [.. chosen.Select(name => TryRevoke(access, name)).OfType<string>()];
        string[] kept = faults.Length == 0 ? [] : [.. chosen.Intersect(access.Names())];
        string[] revoked = [.. chosen.Except(kept)];
        Console.Out.WriteLine(revoked switch
        {
            [] => kept.Length == 0 ? "Nobody has been invited." : "Nothing was revoked.",
            [TreasurerAccess.DefaultName] => "The treasurer's link and sign-in no longer work.",
            _ => $"The links and sign-ins of {string.Join(", ", revoked)} no longer work.",
        });
        if (access.FindSite() is null)
        {
            Console.Error.WriteLine(
                "warning: the page was started without --web-url, so its printed address works until you stop it.");
        }

        if (faults.Length > 0)
        {
            string rest = kept.Length == 0 ? "" : $" These keep their access: {string.Join(", ", kept)}.";
            throw new CliException(ExitCode.Failed, $"not every file was deleted. {string.Join(' ', faults)}{rest}");
        }
    }

    /// <returns>Why it failed; null if it did not.</returns>
    private static string? TryRevoke(TreasurerAccess access, string name)
    {
        try
        {
            access.Revoke(name);
            return null;
        }
        catch (Exception fault)
            when (fault is IOException or UnauthorizedAccessException or StoreFaultException or CliException)
        {
            return $"{fault.Message.TrimEnd('.')}.";
        }
    }

    private static async Task<int> RunAsync(TreasurerOptions options, bool opensBrowser, VerbContext context)
    {
        LedgerFolder bank = new(options.Data.Bank);
        if (options.Url is not null && options.Url == new Invitation(bank).FindWebSite())
        {
            throw new CliException(
                ExitCode.Usage,
                "--web-url is the address of the members' page, whose scripts could then read the treasurer's key. "
                    + "Give the treasurer's page a port or a host name of its own.");
        }

        if (!File.Exists(AdminCredential.PathIn(bank)))
        {
            Console.Error.WriteLine($"warning: no bank has run in {bank.Path} yet. Start it, or check --data.");
        }

        using FolderLock held = FolderLock.Take(options.Data.Treasurer);
        using Logs logs = new(context.LogLevel, interactive: false);
        await using TreasurerServer server =
            await TreasurerServer.StartAsync(options, new LeaverStatement().ReadAsync, logs, context.Stopping);
        Console.Out.WriteLine($"The treasurer's page: {server.Address}");
        Console.Out.WriteLine(options.Url is null
            ? "That address is a password: it can book deposits. Press Ctrl-C to stop."
            : Invocation.Here("'blockchain treasurer invite' prints a link that signs the treasurer in."));
        if (options.Url is null && opensBrowser && Browser.HasDesktop)
        {
            Browser.Open(PageKey.WithTicket(server.Address, TimeProvider.System));
        }

        await Task.Delay(Timeout.Infinite, context.Stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return context.Interruption.ExitCode;
    }

    private static IPEndPoint ParseLoopback(string text)
    {
        IPEndPoint endPoint = Texts.Endpoint(text);
        if (!IPAddress.IsLoopback(endPoint.Address))
        {
            throw new FormatException("expected a loopback address. For other machines, use a proxy and --web-url");
        }

        return endPoint;
    }

    private static Uri ParseUrl(string text)
    {
        Uri url = WebListenerSettings.ParseOrigin(text);
        if (url.Scheme != Uri.UriSchemeHttps && !url.IsLoopback)
        {
            throw new FormatException("expected an https URL, because every request carries the treasurer's key");
        }

        return url;
    }
}
