using System.CommandLine;
using Blockchain.Cli.Demo;
using Blockchain.Cli.Ledgers;
using Blockchain.Client;
using Blockchain.Core.Protocol;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain client rejoin</c>: takes the bank's history after a fork.</summary>
internal static class RejoinVerb
{
    public static Command Create()
    {
        Setting<Uri> bank = ClientSettings.Bank();
        Setting<string> name = new("--name", "Name of the client, which must be stopped.", "NAME", null, Texts.Name);
        Setting<string> data = CommonSettings.Data();
        Option<bool> yes = new("--yes") { Description = "Accept the changes shown." };
        return Verb.Create(
            "client rejoin",
            "After a fork, keeps the client's chain as evidence and takes the bank's history.",
            "blockchain client rejoin --name alice",
            [bank.Option, name.Option, data.Option, yes],
            async context =>
            {
                Uri? address = context.Settings.ReadGiven(bank);
                string root = DataFolders.Find(context.Settings.Read(data)).Root;
                string? client = context.Settings.Read(name);
                bool isConfirmed = context.Settings.Read(yes);
                if (client is null)
                {
                    context.Settings.Fault("--name is missing. Specify the client that is to rejoin.");
                }

                context.Settings.ThrowIfFaulty();
                NameNotice.WarnIfMistyped(root, client);
                DownloadProgress.ShowForAccount();
                using Rejoin rejoin = await Rejoin.InspectAsync(root, client!, address, context.Stopping);
                Show(rejoin.Plan);
                await (isConfirmed ? Task.CompletedTask : RequireConsentAsync(context.Stopping));
                await rejoin.AcceptAsync(context.Stopping);
                Console.Out.WriteLine($"{client} now has the bank's history. Start the client as usual.");
                Console.Out.WriteLine($"The old chain is in {rejoin.Plan.Evidence}");
                return ExitCode.Done;
            });
    }

    private static void Show(RejoinPlan plan)
    {
        Console.Out.WriteLine($"The chain of {plan.Name} and the bank's ledger diverge at block {plan.Divergence}.");
        Show("Lost (only in this chain):", plan.Lost);
        Show("Gained (only at the bank):", plan.Gained);
        Show("Pending, to be held for review and not sent:", plan.Held);
        Console.Out.WriteLine($"balance {plan.BalanceBefore} -> {plan.BalanceAfter ?? "no account"}");
        foreach (string warning in plan.Warnings)
        {
            Console.Out.WriteParagraph($"warning: {warning}");
        }

        Console.Out.WriteLine();
        Console.Out.WriteParagraph(
            "A dishonest bank that wants to erase payments would ask for the same thing. Before you continue, check "
                + "with the operator and with other members that the bank was restored from a backup.");
    }

    private static void Show(string title, IReadOnlyList<RejoinEntry> entries)
    {
        Console.Out.WriteLine(entries.Count == 0 ? $"{title} nothing" : title);
        foreach (RejoinEntry entry in entries)
        {
            string memo = entry.Memo.Length == 0 ? string.Empty : $"   memo \"{Wording.Plain(entry.Memo)}\"";
            string key = entry.Key.Length == 0 ? string.Empty : $"   key {Wording.Plain(entry.Key)}";
            Console.Out.WriteLine($"  {entry.Text}{memo}{key}   {entry.Id}".TrimEnd());
        }
    }

    private static async Task RequireConsentAsync(CancellationToken cancel)
    {
        if (Console.IsInputRedirected)
        {
            throw new CliException(ExitCode.Failed, "nothing was changed. To take the bank's history, add --yes.");
        }

        if (!await YesNo.AskAsync("Take the bank's history?", Console.Out, cancel))
        {
            throw new CliException(ExitCode.Failed, "nothing was changed.");
        }
    }
}
