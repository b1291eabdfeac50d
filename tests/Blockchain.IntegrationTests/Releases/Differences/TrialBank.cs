using System.Globalization;
using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Faults;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Releases.Differences;

/// <summary>Runs inputs with one version of the program on a new bank, and reads from its ledger what they booked.
/// </summary>
internal sealed class TrialBank(string[] program, TempFolder data)
{
    private const string Funds = "100000000";

    public static string[] Members { get; } = ["ann", "bo"];

    /// <returns>The bookings by <see cref="Input.Id"/>.</returns>
    public static async Task<ILookup<string, Booking>> BookAsync(string[] program, Input[] inputs)
    {
        using TempFolder data = new();
        foreach (Input input in inputs.Where(input => input.Csv is not null))
        {
            await File.WriteAllTextAsync(data.Sub(input.Words[^1]), input.Csv);
        }

        string[] export = await new TrialBank(program, data).RunAndExportAsync(inputs);
        return Bookings([.. export.Select(line => JsonNode.Parse(line)!)]).ToLookup(one => one.Key.Split('-')[0]);
    }

    private static IEnumerable<Booking> Bookings(JsonNode[] blocks)
    {
        Dictionary<int, JsonNode> openings =
            blocks.Where(block => $"{block["kind"]}" == "OPEN").ToDictionary(block => (int)block["account"]!);
        foreach (JsonNode block in blocks.Where(block => block["setting"] is null))
        {
            string to = Name(block["to"] ?? block["account"]);
            if ($"{block["kind"]}" == "IMPORT")
            {
                // Its amount is the opening debt.
                yield return new Booking(to, "", to, Amount(openings[(int)block["account"]!]) - Amount(block));
            }
            else if ($"{block["kind"]}" == "DEPOSIT" || $"{block["status"]}" == "SUCCESS")
            {
                yield return new Booking(
                    $"{block["paymentKey"]}", Name(block["from"]), to, Amount(block), $"{block["memo"]}",
                    $"{block["valueDate"]}");
            }
        }

        string Name(JsonNode? account) => $"{openings.GetValueOrDefault((int?)account ?? 0)?["name"]}";

        static decimal Amount(JsonNode block) => decimal.Parse($"{block["amount"]}", CultureInfo.InvariantCulture);
    }

    private async Task<string[]> RunAndExportAsync(Input[] inputs)
    {
        await using ProcessRunner bank = Start("bank", "--json", "--listen", "127.0.0.1:0", "--deposit", Funds);
        string address = $"{JsonNode.Parse(await bank.WaitForOutputAsync("listening"))!["address"]}";
        await ScriptAsync("club", []);
        bool collects = inputs.Any(input => input.Kind == InputKind.Collection);
        foreach (string member in Members)
        {
            await ScriptAsync(member, collects ? [$"allow club {Funds}"] : []);
        }

        foreach (Input input in inputs.Where(input => input.IsForAdmin))
        {
            await RunAsync("", ["admin", .. input.Words]);
        }

        await ScriptAsync("club", inputs.Where(one => !one.IsForAdmin).Select(one => string.Join(' ', one.Words)));
        RunResult export = await RunAsync("", "export", address);
        export.ExitCode.Should().Be(0, export.Errors);
        return export.Lines;

        async Task ScriptAsync(string name, IEnumerable<string> commands)
        {
            RunResult result = await RunAsync(
                string.Join('\n', commands.Append("balance\n")),
                "client", "--name", name, "--bank", address, "--keep-going", "--json");
            result.Lines.LastOrDefault().Should().Contain("\"command\":\"balance\"", result.Errors);
        }
    }

    private async Task<RunResult> RunAsync(string input, params string[] arguments)
    {
        await using ProcessRunner process = Start(arguments);
        await process.SendAsync(input);
        process.CloseInput();
        RunResult result = await process.WaitForExitAsync(FaultNetwork.Patience);
        result.ExitCode.Should().BeInRange(0, 2, $"input is accepted or refused: {result.Errors}");
        return result;
    }

    private ProcessRunner Start(params string[] arguments) =>
        ProcessRunner.StartFile(program[0], data, new Dictionary<string, string>(), [.. program[1..], .. arguments]);
}
