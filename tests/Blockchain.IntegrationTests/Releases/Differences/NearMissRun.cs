using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Faults;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Releases.Differences;

/// <summary>Runs near misses as a shell would, each step in a process of its own.</summary>
internal sealed class NearMissRun(TrialBank bank)
{
    private string _printed = "";

    /// <returns>The highest exit code of the steps, and the changes of the members' balances.</returns>
    public async Task<(int ExitCode, string[] Changes)> RunAsync(NearMiss input)
    {
        Dictionary<string, decimal> before = await BalancesAsync();
        int exitCode = 0;
        foreach (string step in input.Steps)
        {
            exitCode = Math.Max(exitCode, await RunStepAsync(step));
        }

        IEnumerable<string> changes =
            from account in await BalancesAsync()
            where account.Value != before[account.Key]
            select FormattableString.Invariant($"{account.Key} {account.Value - before[account.Key]:0.00}");
        return (exitCode, [.. changes]);
    }

    private async Task<Dictionary<string, decimal>> BalancesAsync()
    {
        using HttpClient http = new();
        return (await http.ReadAsync(bank.Data, $"{new Uri(new Uri(bank.Address), "/accounts")}")).AsArray()
            .Where(account => $"{account!["name"]}" != "club")
            .ToDictionary(each => $"{each!["name"]}", each => (decimal)JsonNode.Parse($"{each!["balance"]}")!);
    }

    private async Task<int> RunStepAsync(string step)
    {
        (TempFolder data, string[] program) = (bank.Data, TestedProgram.Command);
        if (step.Split('\n', 2) is [var command, var list] && command.Contains("list.csv"))
        {
            await File.WriteAllTextAsync(data.Sub("list.csv"), $"{list}\n");
            step = command;
        }

        string[] client = ["client", "--name", "club"];
        string text = step.Split(' ', 2)[1];
        switch (step.Split(' ')[0])
        {
            case "-c":
                return await ExitCodeAsync(Start([.. client, "-c", text]));
            case "cy":
                string block = Regex.Match(_printed, @"block (\d+)").Groups[1].Value;
                return await ExitCodeAsync(Start("client", "--name", "cy", "-c", text.Replace("BLOCK", block)));
            case "tty":
                string line = string.Join(' ', program.Concat([.. client, "-c", text]).Select(word => $"'{word}'"));
                return await ExitCodeAsync(
                    ProcessRunner.StartFile("script", data, new Dictionary<string, string>(), "-qec", line), "n\n");
            case "pipe":
                return await ExitCodeAsync(Start(client), $"{text}\n");
            case "file":
                await File.WriteAllTextAsync(data.Sub("script"), $"{text}\n");
                string[] redirected = ["-c", "exec \"$@\" <script", "sh", .. program, .. client];
                return await ExitCodeAsync(
                    ProcessRunner.StartFile("sh", data, new Dictionary<string, string>(), redirected));
            default:
                string[] words = step.Split(' ', StringSplitOptions.RemoveEmptyEntries);
                return await ExitCodeAsync(Start([.. words.Select(word => word.Replace('_', ' '))]));
        }
    }

    private async Task<int> ExitCodeAsync(ProcessRunner started, string? input = null)
    {
        await using ProcessRunner process = started;
        await (input is null ? Task.CompletedTask : process.SendAsync(input));
        process.CloseInput();
        (int exitCode, _printed, _) = await process.WaitForExitAsync(FaultNetwork.Patience);
        return exitCode;
    }

    private ProcessRunner Start(params string[] arguments) => ProcessRunner.Start(bank.Data, arguments);
}
