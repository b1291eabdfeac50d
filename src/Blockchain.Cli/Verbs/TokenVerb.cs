using System.CommandLine;
using Blockchain.Bank.Store;
using Blockchain.Client.Files;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain token</c>: prints a bearer token for the HTTP API.</summary>
internal static class TokenVerb
{
    public static Command Create()
    {
        Setting<Uri> invitation = new(
            "--invitation", "Print the token of the invitation in this file.", "FILE", null, Texts.Invitation);
        Setting<string> name = new(
            "--name", "Print this client's token, which can make transfers.", "NAME", null, Texts.Name);
        Option<bool> admin = new("--admin") { Description = "Print the admin token of the bank's latest start." };
        Setting<string> data = CommonSettings.Data();
        return Verb.Create(
            "token",
            "Prints a bearer token for the HTTP API: by default, the one in the local bank's invitation.",
            "blockchain token\nblockchain token --invitation invitation.txt\nblockchain token --name alice",
            [invitation.Option, name.Option, admin, data.Option],
            context =>
            {
                SettingsReader settings = context.Settings;
                DataFolders folders = DataFolders.Find(settings.Read(data));
                var choice = (settings.Read(invitation), settings.Read(name), settings.Read(admin));
                settings.ThrowIfFaulty();
                NameNotice.WarnIfMistyped(folders.Root, settings.Read(name));
                LedgerFolder bank = new(folders.Bank);
                Console.Out.WriteLine(choice switch
                {
                    (null, null, false) => TokenIn(new Invitation(bank).Find()) ?? throw Missing(
                        $"there is no invitation in {bank.Path}. Play money without TLS needs no token for reading; "
                            + "for a remote bank, use --invitation FILE."),
                    ({ } address, null, false) => TokenIn(address) ?? throw Missing(
                        "the address in the file has no token. Save the output of 'blockchain invite' in it."),
                    (null, { } client, false) => ClientToken(folders.Root, client) ?? throw Missing(
                        $"client {client} has no token in {folders.Clients}. Check --name and --data, or start it."),
                    (null, null, true) => TokenIn(AdminCredential.Find(bank)) ?? throw Missing(
                        $"there is no admin token in {bank.Path}. Start the bank, or check --data."),
                    _ => throw new CliException(ExitCode.Usage, "use only one of --invitation, --name and --admin."),
                });
                return Task.FromResult(ExitCode.Done);
            });
    }

    private static string? TokenIn(Uri? address) => address is null ? null : Pin.RightOf(address);

    private static string? ClientToken(string root, string name)
    {
        string path = Path.Combine(ClientFolder.PathOf(root, name), ClientFolder.TokenName);
        return File.Exists(path) && File.ReadAllText(path).Trim() is { Length: > 0 } token ? token : null;
    }

    private static CliException Missing(string message) => new(ExitCode.Failed, message);
}
