using System.Globalization;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Faults;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Releases.Differences;

/// <summary>Runs inputs with one version of the program on a new bank, and reads from its ledger what they booked.
/// </summary>
internal sealed class TrialBank(string[] program, TempFolder data)
{
    /// <summary>The member who allows no collection until it has sent the club <see cref="Sent"/>.</summary>
    public const string Debtor = "cy";

    public const int Sent = 12;
    private const string Funds = "100000000";

    public static string[] Members { get; } = ["ann", "bo"];

    /// <summary>The JSON replies of the admin commands and of the club's script.</summary>
    public List<string> Replies { get; } = [];

    public static async Task<ILookup<string, Booking>> BookAsync(string[] program, Input[] inputs)
    {
        using TempFolder data = new();
        return await new TrialBank(program, data).BookAsync(inputs);
    }

    /// <returns>All bookings of the ledger that have a key, by <see cref="Input.Id"/>.</returns>
    public async Task<ILookup<string, Booking>> BookAsync(Input[] inputs)
    {
        foreach (Input input in inputs.Where(input => input.Csv is not null))
        {
            await File.WriteAllTextAsync(data.Sub(input.Words[^1]), input.Csv);
        }

        string[] export = await RunAndExportAsync(inputs);
        return Bookings([.. export.Select(line => JsonNode.Parse(line)!)]).Where(one => one.Key.Length > 0)
            .ToLookup(one => one.Key.Split('-')[0]);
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
        bool collects = inputs.Any(input => input.Kind is InputKind.Collection or InputKind.CollectList);
        foreach (string member in Members)
        {
            await ScriptAsync(member, collects ? [$"allow club {Funds}"] : []);
        }

        if (inputs.Any(input => input.IsRetried))
        {
            await ScriptAsync(Debtor, []);
            await ScriptAsync("club", Commands(inputs.Where(input => input.IsRetried)));
            await ScriptAsync(Debtor, [$"t club {Sent} shirt", $"allow club {Funds}"]);
        }

        foreach (Input input in inputs.Where(input => input is { IsForAdmin: true, UsesHttp: false }))
        {
            Replies.Add((await RunAsync("", ["admin", .. input.Words, "--json"])).Output);
        }

        Replies.AddRange(await ScriptAsync("club", Commands(inputs.Where(input => !input.IsForAdmin))));
        await PostAsync(address, [.. inputs.Where(input => input is { IsForAdmin: true, UsesHttp: true })]);
        RunResult export = await RunAsync("", "export", address);
        export.ExitCode.Should().Be(0, export.Errors);
        return export.Lines;

        static IEnumerable<string> Commands(IEnumerable<Input> some) => some.Select(one => string.Join(' ', one.Words));

        async Task<string[]> ScriptAsync(string name, IEnumerable<string> commands)
        {
            RunResult result = await RunAsync(
                string.Join('\n', commands.Append("balance\n")),
                "client", "--name", name, "--bank", address, "--keep-going", "--json");
            result.Lines.LastOrDefault().Should().Contain("\"command\":\"balance\"", result.Errors);
            return result.Lines[..^1];
        }
    }

    // It does what the admin commands do without --yes.
    private async Task PostAsync(string address, Input[] lists)
    {
        if (lists is [])
        {
            return;
        }

        using HttpClient http = new() { BaseAddress = new Uri(address) };
        http.DefaultRequestHeaders.Authorization = new("Bearer", (await RunAsync("", "token", "--admin")).Output);
        foreach (Input list in lists)
        {
            string route = list.Kind == InputKind.Import ? "/admin/import" : "/admin/check-deposits";
            using HttpResponseMessage answer =
                await http.PostAsJsonAsync(route, new { file = Encoding.UTF8.GetBytes(list.Csv!) });
            JsonNode plan = JsonNode.Parse(await answer.Content.ReadAsStringAsync())!;
            ((int)answer.StatusCode).Should().BeOneOf([200, 409], $"{plan}");
            bool isAccepted = list.Kind == InputKind.DepositList && plan["warnings"] is JsonArray { Count: 0 };
            foreach (JsonNode? row in isAccepted ? plan["rows"]!.AsArray() : [])
            {
                var body = new { account = row!["name"], amount = row["amount"], memo = row["memo"], key = row["key"] };
                (await http.PostAsJsonAsync("/admin/deposit", body)).EnsureSuccessStatusCode();
            }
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
