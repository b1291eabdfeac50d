using Blockchain.Cli.Demo;
using Blockchain.Client.Files;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Cli.Verbs;

/// <summary>Asks a person who has pasted an invitation which account to use. Accounts are permanent, so pasting it
/// again must not silently open another.</summary>
internal sealed class AccountChoice(string dataDirectory, Uri bank, CancellationToken cancellation)
{
    /// <returns>The name of an existing or a new account.</returns>
    /// <exception cref="CliException">The user quit, or chose an account that is running.</exception>
    public async Task<string> AskAsync()
    {
        string clients = ClientFolder.PathOf(dataDirectory, string.Empty);
        string[] folders = Directory.Exists(clients) ? Directory.GetDirectories(clients) : [];
        Dictionary<string, ClientIdentity?> local = folders.Order().ToDictionary(path => Path.GetFileName(path), Read);
        string[] known = [.. local.Where(each => IsOfThisBank(each.Value)).Select(each => each.Key)];
        if (known.Length > 0)
        {
            Say($"This machine already uses this bank as {string.Join(", ", known)}.");
        }

        if (known is [var only] && FolderLock.IsHeld(ClientFolder.PathOf(dataDirectory, only)))
        {
            Say($"{only} is already running here. Quit with q and use that client, or open another account.");
        }
        else if (known.Length == 1 && await ConfirmAsync($"Continue as {known[0]}?", usual: true))
        {
            return Resume(known[0]);
        }

        while (true)
        {
            string name = await ReadAsync(known.Length > 1 ? "Account to use, or a new name:" : "Name your account:");
            string? folder = local.ContainsKey(name)
                ? name
                : local.Keys.FirstOrDefault(each => each.Equals(name, StringComparison.OrdinalIgnoreCase));
            if (known.Contains(folder))
            {
                return Resume(folder!);
            }

            if (folder is not null && local[folder] is not { Id: 0 })
            {
                Say($"{folder} is in use on this machine, but not for this bank. Choose another name.");
            }
            else if (!ClientName.IsFree(name) || ClientName.IsBank(name))
            {
                Say(name.Length == 0 ? "Type a name, such as dana." : $"Invalid name: {ClientName.Rule}.");
            }
            else if (await IsTakenAsync(name))
            {
                Say($"{name} is taken. If that account is yours, quit with q and use the machine that has its key, "
                    + "or restore its backup here.");
            }
            else if (await ConfirmAsync($"Open a permanent account named {name}?", usual: known.Length <= 1))
            {
                return name;
            }
        }
    }

    private string Resume(string name) => FolderLock.IsHeld(ClientFolder.PathOf(dataDirectory, name))
        ? throw new CliException(ExitCode.Failed, $"{name} is already running here. Use that client, or stop it first.")
        : name;

    private async Task<bool> IsTakenAsync(string name) =>
        (await GeneratedNames.TakenAsync(bank, cancellation)).Contains(name, StringComparer.OrdinalIgnoreCase);

    private static ClientIdentity? Read(string folder)
    {
        try
        {
            return ClientFolder.FindIdentity(folder);
        }
        catch (StoreFaultException error)
        {
            Say($"warning: {error.Message}");
            return null;
        }
    }

    // The key identifies the bank even after its address or invitation has changed.
    private bool IsOfThisBank(ClientIdentity? client) =>
        client is not null && Pin.Of(bank) == (client.BankKey is { } key ? Pin.Of(key) : Pin.Of(new Uri(client.Bank)));

    private async Task<bool> ConfirmAsync(string question, bool usual) =>
        (await ReadAsync($"{question} {(usual ? "[Y/n]" : "[y/N]")}")).ToLowerInvariant() switch
        {
            "" => usual,
            "y" or "yes" => true,
            "n" or "no" => false,
            _ => await ConfirmAsync("Answer y or n, or q to quit.", usual),
        };

    private async Task<string> ReadAsync(string question)
    {
        Console.Out.Write($"{question} ");
        string? answer = null;
        try
        {
            answer = (await Task.Run(Console.ReadLine).WaitAsync(cancellation))?.Trim();
        }
        finally
        {
            // Ctrl-C and Ctrl-D leave the cursor after the question.
            Console.Out.Write(answer is null ? Environment.NewLine : string.Empty);
        }

        return answer?.ToLowerInvariant() is null or "q" or "quit" or "exit"
            ? throw new CliException(ExitCode.Failed, "no account was chosen.")
            : answer;
    }

    private static void Say(string text) => Console.Out.WriteParagraph(text);
}
