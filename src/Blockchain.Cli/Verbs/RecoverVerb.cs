using Blockchain.Cli.Demo;
using Blockchain.Client;
using Blockchain.Client.Files;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Command = System.CommandLine.Command;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain client recover</c>: a new key for an account whose key is lost.</summary>
internal static class RecoverVerb
{
    public static Command Create()
    {
        Setting<Uri> bank = ClientSettings.Bank();
        Setting<string> name = new("--name", "Name of the account to recover.", "NAME", null, Texts.Name);
        Setting<string> data = CommonSettings.Data();
        return Verb.Create(
            "client recover",
            "Makes a new key for an account whose key is lost, for its guardians to approve.",
            "blockchain client recover --name alice --bank \"INVITATION\"",
            [bank.Option, name.Option, data.Option],
            async context =>
            {
                Uri? address = context.Settings.ReadGiven(bank);
                string root = DataFolders.Find(context.Settings.Read(data)).Root;
                string? client = context.Settings.Read(name);
                if (client is null)
                {
                    context.Settings.Fault("--name is missing. Specify the account to recover.");
                }

                context.Settings.ThrowIfFaulty();
                NameNotice.WarnIfMistyped(root, client);
                RecoveryStatus status = await KeyRecovery.StartAsync(root, client!, address, context.Stopping);
                Namesake? other = Namesake.Of(ClientFolder.PathOf(root, client!));
                Print(status, other?.PublicKey == status.PublicKey ? other.Name : client!);
                return ExitCode.Done;
            });
    }

    private static void Print(RecoveryStatus status, string client)
    {
        if (status.IsDone)
        {
            Console.Out.WriteLine($"The key of {status.Name} is on this machine. To use the account, run:");
            Console.Out.WriteLine(Invocation.Here($"blockchain client --name {client}"));
            return;
        }

        string approvers = status.Approvers is [] ? string.Empty : $" ({string.Join(' ', status.Approvers)})";
        Console.Out.WriteParagraph(
            $"{status.Name} has {status.Approvers.Length} of {status.Threshold} approvals{approvers}. Ask the "
                + $"guardians ({string.Join(' ', status.Guardians)}) to run this in their clients:");
        Console.Out.WriteLine($"approve key {status.Name} {status.PublicKey}");
        Console.Out.WriteLine("Repeat this command to see their progress.");
    }
}
