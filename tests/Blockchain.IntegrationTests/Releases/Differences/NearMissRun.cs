using System.Net.ServerSentEvents;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Faults;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Releases.Differences;

/// <summary>Runs near misses with one version of the program, and records what a script and a subscriber see.</summary>
internal sealed class NearMissRun(string[] program, TempFolder data)
{
    private const string Marker = "marker";

    // Clocks, hashes, and what an earlier difference changes for all later input.
    private static readonly string[] Incomparable =
        ["clock", "hash", "txid", "txids", "index", "epoch", "balance", "balanceBefore"];

    private string _printed = "";

    /// <returns>For each input, its exit codes and changes of balances, and the events of the club's client.</returns>
    public static async Task<Dictionary<NearMiss, (string Result, string Events)>> RecordAsync(
        string[] program, IEnumerable<NearMiss> inputs)
    {
        using TempFolder data = new();
        return await new NearMissRun(program, data).RecordAsync(inputs);
    }

    private static async Task<Dictionary<string, decimal>> BalancesAsync(HttpClient http, string bank) =>
        JsonNode.Parse(await http.GetStringAsync(new Uri(new Uri(bank), "/accounts")))!.AsArray()
            .Where(account => $"{account!["name"]}" is not ("club" or Marker))
            .ToDictionary(each => $"{each!["name"]}", each => (decimal)JsonNode.Parse($"{each!["balance"]}")!);

    // A transfer to the marker's account ends the events of an input.
    private static async Task<string> ReadEventsAsync(ProcessRunner club, IAsyncEnumerator<SseItem<string>> events)
    {
        await club.SendLineAsync($"t {Marker} 0.01");
        List<string> seen = [];
        while (await events.MoveNextAsync().AsTask().WaitAsync(FaultNetwork.Patience))
        {
            JsonObject fields = JsonNode.Parse(events.Current.Data)!.AsObject();
            Array.ForEach(Incomparable, name => fields.Remove(name));
            seen.Add($"{events.Current.EventType} {fields.ToJsonString()}");
            if (events.Current.EventType == "settled" && $"{fields["amount"]}" == "0.01")
            {
                // A transfer is accepted once it is on disk, which races with the request for the lock.
                return string.Join('\n', seen.OrderBy(line => line.StartsWith("accepted", StringComparison.Ordinal)));
            }
        }

        throw new EndOfStreamException("The client's events have ended.");
    }

    private async Task<Dictionary<NearMiss, (string, string)>> RecordAsync(IEnumerable<NearMiss> inputs)
    {
        await using ProcessRunner bank = Start("bank", "--json", "--listen", "127.0.0.1:0", "--deposit", "1000");
        string address = $"{JsonNode.Parse(await bank.WaitForOutputAsync("listening"))!["address"]}";
        await OpenAccountsAsync(address);
        await using ProcessRunner club = Start("client", "--name", "club", "--bank", address);
        await club.SendLineAsync($"t {Marker} 0.02");
        await club.WaitForOutputAsync("SUCCESS", FaultNetwork.Patience);

        using HttpClient http = new();
        JsonNode running = JsonNode.Parse(await File.ReadAllTextAsync(data.Sub("clients/club/running.json")))!;
        await using Stream stream = await http.GetStreamAsync(new Uri(new Uri($"{running["address"]}"), "/events"));
        await using IAsyncEnumerator<SseItem<string>> events =
            SseParser.Create(stream).EnumerateAsync().GetAsyncEnumerator();
        (await events.MoveNextAsync() ? events.Current.EventType : null).Should().Be("listening");
        await ReadEventsAsync(club, events);

        Dictionary<NearMiss, (string, string)> results = [];
        foreach (NearMiss input in inputs)
        {
            Dictionary<string, decimal> before = await BalancesAsync(http, address);
            List<string> parts = [];
            foreach (string step in input.Steps)
            {
                parts.Add($"{await RunStepAsync(step)}");
            }

            parts.AddRange(
                from account in await BalancesAsync(http, address)
                where account.Value != before[account.Key]
                select FormattableString.Invariant($"{account.Key} {account.Value - before[account.Key]:0.00}"));
            results[input] = (string.Join(' ', parts), await ReadEventsAsync(club, events));
        }

        return results;
    }

    private async Task OpenAccountsAsync(string bank)
    {
        await ScriptAsync("club", "balance");
        await ScriptAsync("cy", "allow club 0");
        (await RunStepAsync($"admin import list.csv --yes\nname,balance,allowance\nann,99,club 99\nbo,0,\n{Marker},0,"))
            .Should().Be(0);
        await ScriptAsync("club", string.Join("; ", NearMiss.Retries.Select(retry => retry.Steps[0]["-c ".Length..])));
        await ScriptAsync("cy", "t club 12 shirt; allow club 1000");

        Task<int> ScriptAsync(string name, string commands) =>
            ExitCodeAsync(Start("client", "--name", name, "--bank", bank, "--keep-going", "-c", commands));
    }

    private async Task<int> RunStepAsync(string step)
    {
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

    private ProcessRunner Start(params string[] arguments) =>
        ProcessRunner.StartFile(program[0], data, new Dictionary<string, string>(), [.. program[1..], .. arguments]);
}
