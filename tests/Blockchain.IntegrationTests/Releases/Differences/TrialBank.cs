using System.Globalization;
using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Releases.Differences;

/// <summary>Runs inputs as scripts on a new bank, and reads from its ledger what they booked.</summary>
internal sealed class TrialBank : IAsyncDisposable
{
    /// <summary>The member who allows no collection until it has sent the club <see cref="Sent"/>.</summary>
    public const string Debtor = "cy";

    public const int Sent = 12;
    private const string Funds = "100000000";

    private ProcessRunner? _bank;
    private ProcessRunner? _club;

    public static string[] Members { get; } = ["ann", "bo"];

    public TempFolder Data { get; } = new();

    public string Address { get; private set; } = null!;

    /// <summary>Opens the accounts, and leaves the club's client running.</summary>
    /// <param name="retried">The club's commands that fail before the debtor sends money.</param>
    public async Task StartAsync(IEnumerable<Input> retried)
    {
        _bank = ProcessRunner.Start(Data, "bank", "--json", "--listen", "127.0.0.1:0", "--deposit", Funds);
        Address = $"{JsonNode.Parse(await _bank.WaitForOutputAsync("listening"))!["address"]}";
        _club = ProcessRunner.Start(Data, "client", "--name", "club", "--bank", Address, "--stay", "--json");
        await _club.WaitForOutputAsync("\"members\":[1]");
        foreach (string member in Members)
        {
            await ScriptAsync(member, $"allow club {Funds}");
        }

        await ScriptAsync(Debtor, "balance");
        foreach (Input input in retried)
        {
            (await RunAsync(input)).ToString().Should().Match("exit 1*ABORT*");
        }

        await ScriptAsync(Debtor, $"t club {Sent} shirt; allow club {Funds}");

        async Task ScriptAsync(string name, string commands) =>
            (await RunAsync("client", "--name", name, "--bank", Address, "-c", commands)).ToString()
                .Should().StartWith("exit 0");
    }

    public async Task<RunResult> RunAsync(Input input)
    {
        string[] words = input.Words;
        if (input.Csv is not null)
        {
            string path = Data.Sub(words[^1]).Replace('\\', '/');
            await File.WriteAllTextAsync(path, input.Csv);
            words = [.. words[..^1], input.IsForAdmin ? path : $"\"{path}\""];
        }

        return input.IsForAdmin
            ? await RunAsync(["admin", .. words])
            : await RunAsync("client", "--name", "club", "-c", string.Join(' ', words));
    }

    /// <returns>All bookings of the ledger that have a key, by <see cref="Input.Id"/>.</returns>
    public async Task<ILookup<string, Booking>> ReadAsync()
    {
        RunResult export = await ProcessRunner.RunAsync(Data, "export", Address);
        export.ExitCode.Should().Be(0, export.Errors);
        return Bookings([.. export.Lines.Select(line => JsonNode.Parse(line)!)]).Where(one => one.Key.Length > 0)
            .ToLookup(one => one.Key.Split('-')[0]);
    }

    public async ValueTask DisposeAsync()
    {
        await (_club?.DisposeAsync() ?? ValueTask.CompletedTask);
        await (_bank?.DisposeAsync() ?? ValueTask.CompletedTask);
        Data.Dispose();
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

    // With --json, nothing asks, even if the tests run at a terminal.
    private Task<RunResult> RunAsync(params string[] arguments) =>
        InProcess.RunHereAsync([.. arguments, "--json", "--data", Data.Path]);
}
