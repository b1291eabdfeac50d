using System.CommandLine;
using System.Text.Json.Nodes;
using Blockchain.Client;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain client new-key</c>: another key for the account of a client.</summary>
public static class NewKeyVerb
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        Setting<Uri> bank = ClientSettings.Bank();
        Setting<string> name = new("--name", "Name of the client, which must be stopped.", "NAME", null, Texts.Name);
        Setting<string> data = CommonSettings.Data();
        Option<bool> json = CommonSettings.Json();
        return Verb.Create(
            "client new-key",
            "Rotates the key of a client's account, for example after it was exposed.",
            "blockchain client new-key --name alice",
            [bank.Option, name.Option, data.Option, json],
            async context =>
            {
                Uri? address = context.Settings.ReadGiven(bank);
                string root = DataFolders.Find(context.Settings.Read(data)).Root;
                string? client = context.Settings.Read(name);
                bool asJson = context.Settings.Read(json);
                if (client is null)
                {
                    context.Settings.Fault("--name is missing. Specify the client whose key to rotate.");
                }

                context.Settings.ThrowIfFaulty();
                NameNotice.WarnIfMistyped(root, client);
                context.Attempt.Advice = "Repeat the command to finish the rotation.";
                await KeyReplacement.RunAsync(root, client!, address, context.Attempt, context.Stopping);
                context.Output.WriteLine(asJson
                    ? new JsonObject { ["command"] = "new-key", ["name"] = client }.ToJsonString()
                    : $"{client} has a new key. The old key is no longer valid.{Environment.NewLine}"
                        + "Earlier backups and recovery texts no longer work. Save a new backup now.");
                return ExitCode.Done;
            }).Writes();
    }
}
