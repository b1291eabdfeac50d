using System.CommandLine;
using Blockchain.Bank.Store;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain invite</c>: the line that lets others join the bank of this machine.</summary>
public static class InviteVerb
{
    /// <summary>Where the line is, for those who must not print it.</summary>
    public const string Hint = "'blockchain invite' prints the command that others use to join.";

    /// <summary>Goes with the line, for those who have only unpacked an archive.</summary>
    internal const string PathHint =
        @"If blockchain is not on their PATH, they type ./blockchain (on Windows, .\blockchain) in its folder.";

    // The command itself lacks the option: scripts run it, and a class wants every client in the lock group.
    internal const string FollowHint = "Except in a class, they add --follow, so that an idle client delays nobody.";

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        Setting<string> data = CommonSettings.Data();
        Option<bool> isNew = new("--new")
        {
            Description = "Replace the invitation and revoke earlier ones. Existing accounts are not affected.",
        };
        Option<bool> web = new("--web") { Description = "Print only the link for browsers, for a bank with --web." };
        return Verb.Create(
            "invite",
            "Prints the command that other machines use to join the local bank.",
            "blockchain invite\nblockchain invite --new",
            [isNew, web, data.Option],
            context =>
            {
                DataFolders folders = DataFolders.Find(context.Settings.Read(data));
                bool replace = context.Settings.Read(isNew);
                bool onlyLink = context.Settings.Read(web);
                context.Settings.ThrowIfFaulty();
                Run(new LedgerFolder(folders.Bank), replace, onlyLink);
                return Task.FromResult(ExitCode.Done);
            });
    }

    /// <summary>What to do with an invitation: a line to paste on another machine.</summary>
    public static string Explain(Uri invitation) => $"blockchain client --bank \"{invitation}\"";

    /// <summary>Shows the link and its QR code at a terminal.</summary>
    internal static void ShowLink(Uri link)
    {
        if (link.IsLoopback)
        {
            Console.Out.WriteLine("This link works only on this machine. See --web and --web-url in 'bank --help'.");
        }
        else if (link.Scheme == Uri.UriSchemeHttp)
        {
            Console.Out.WriteLine("This link uses plain HTTP, so others on the network can read and change the page.");
        }

        Console.Out.WriteLine($"To join in a browser, open the link or scan the code:{Environment.NewLine}{link}");
        QrCode.Print(link);
    }

    private static void Run(LedgerFolder folder, bool replace, bool onlyLink)
    {
        Invitation invitation = new(folder);
        bool hasLink = invitation.FindWebLink() is not null;
        if (onlyLink && !hasLink)
        {
            string kept = replace ? " The invitation was not replaced. To replace it now, omit --web." : string.Empty;
            throw new CliException(
                ExitCode.Failed, $"no bank in {folder.Path} serves browsers. Start it with --web ADDRESS.{kept}");
        }

        if (invitation.Find() is not { } line)
        {
            throw new CliException(
                ExitCode.Failed,
                $"no bank in {folder.Path} can be reached from other machines. Start it with --listen "
                    + "0.0.0.0:8000 --allow-remote, or with --web ADDRESS for browsers.");
        }

        line = replace ? invitation.Replace(line) : line;
        Uri? link = invitation.FindWebLink();
        if (Console.IsOutputRedirected)
        {
            // 'client --invitation' reads this output, and accepts only one address.
            Console.Out.WriteLine(onlyLink ? $"{link}" : Explain(line));
            return;
        }

        if (!onlyLink && line.Scheme == Uri.UriSchemeHttps)
        {
            Console.Out.WriteLine(Explain(line));
            Console.Error.WriteLine(PathHint);
            Console.Error.WriteLine(FollowHint);
        }

        if (link is not null)
        {
            ShowLink(link);
        }
        else if (line.Scheme != Uri.UriSchemeHttps)
        {
            Console.Out.WriteLine(Explain(line));
            Console.Error.WriteLine("This works only on this machine. See --listen and --web in 'bank --help'.");
        }
    }
}
