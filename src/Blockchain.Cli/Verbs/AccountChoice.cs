using Blockchain.Client.Files;
using Blockchain.Core.Ledger;
using Blockchain.Host;
using Blockchain.Host.Files;
using Blockchain.Host.Keys;
using Blockchain.Host.Terminal;

namespace Blockchain.Cli.Verbs;

/// <summary>Asks a person who has pasted an invitation which account to use. Accounts are permanent, so pasting it
/// again must not silently open another.</summary>
/// <param name="readLine">Returns null at the end of the input.</param>
internal sealed class AccountChoice(string dataDirectory, Uri bank, Func<Task<string?>> readLine, TextWriter output)
{
    private const int Columns = 80;

    /// <returns>The name of an existing or a new account.</returns>
    /// <exception cref="CliException">The input ended first.</exception>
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

        if (known is [var only] && await ConfirmAsync($"Continue as {only}?", usual: true))
        {
            return only;
        }

        while (true)
        {
            string name = await ReadAsync(known.Length > 1 ? "Account to use, or a new name:" : "Name your account:");
            string? folder = local.ContainsKey(name)
                ? name
                : local.Keys.FirstOrDefault(each => each.Equals(name, StringComparison.OrdinalIgnoreCase));
            if (known.Contains(folder))
            {
                return folder!;
            }

            if (folder is not null && local[folder] is not { Id: 0 })
            {
                Say($"{folder} is in use on this machine, but not for this bank. Choose another name.");
            }
            else if (!ClientName.IsFree(name))
            {
                Say($"Invalid name: {ClientName.Rule}.");
            }
            else if (known.Length <= 1 || await ConfirmAsync($"Open a new account named {name}?", usual: false))
            {
                return name;
            }
        }
    }

    private ClientIdentity? Read(string folder)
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
            _ => await ConfirmAsync(question, usual),
        };

    private async Task<string> ReadAsync(string question)
    {
        await output.WriteAsync($"{question} ");
        await output.FlushAsync();
        return (await readLine())?.Trim()
            ?? throw new CliException(ExitCode.Usage, "no account was chosen. Name one with --name.");
    }

    private void Say(string text) => output.WriteLine(string.Join(output.NewLine, TextWrap.Lines(text, Columns)));
}
